package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A listing is a kustomization that nothing applies, and that only repeats what Flux or Argo CD delivers from its subfolders:
//
//	sites/north/kustomization.yaml   is applied by the Flux Kustomization north
//	sites/south/kustomization.yaml   is applied by the Flux Kustomization south
//	sites/kustomization.yaml         has resources: [north, south], for local builds
//
// It defines each pool a second time, and so gets a target of its own, although it stands for no management
// cluster. It keeps that target, because stored approvals name the targets that result. But its entries are marked
// as copies, which are not reported.

// markListings finds the kustomizations that are listings in both revisions, and links their entries to the originals.
func (c *Comparison) markListings() {
	if !slices.ContainsFunc(c.Head, mayBeListing) && !slices.ContainsFunc(c.Base, mayBeListing) {
		return
	}
	originals := findOriginals(c.Head, c.Base)
	if len(originals) == 0 {
		return
	}

	entryOf := map[DeliveredObject]*Entry{}
	for _, e := range c.Entries {
		for _, o := range slices.Concat(e.RenderedInHead, e.RenderedInBase) {
			entryOf[o] = e
		}
	}
	for _, e := range c.Entries {
		objects := slices.Concat(e.RenderedInHead, e.RenderedInBase)
		ofOriginals := lists.Distinct(lists.Map(objects, func(o DeliveredObject) *Entry { return entryOf[originals[o]] }))
		if len(ofOriginals) == 1 {
			e.CopyOf = ofOriginals[0]
		}
	}
}

// findOriginals maps each object of a listing, and of the releases below it, to the one that is really delivered.
// It sets IsListing.
func findOriginals(head, base []*Unit) map[DeliveredObject]DeliveredObject {
	// Two kustomizations may each define the Flux objects that deliver the other's. The second round disregards
	// what the listings of the first deliver, so that they are not both left out.
	var inHead, inBase deliveries
	for range 2 {
		inHead, inBase = deliveriesOf(head), deliveriesOf(base)
		for _, u := range head {
			u.IsListing = inHead.cover(u) && (u.OtherSide == nil || inBase.cover(u.OtherSide))
		}
		for _, u := range base {
			if u.OtherSide != nil {
				u.IsListing = u.OtherSide.IsListing
			} else {
				u.IsListing = inBase.cover(u)
			}
		}
	}

	originals := map[DeliveredObject]DeliveredObject{}
	link := func(units []*Unit, delivered deliveries) {
		for o := range objectsOf(lists.Filter(units, (*Unit).isWithinListing)) {
			if original, found := delivered.originalOf(o); found {
				originals[o] = original
			}
		}
	}
	link(head, inHead)
	link(base, inBase)
	return originals
}

// mayBeListing is true for a kustomization with pools or templates that is rendered in full, and that no Flux or
// Argo CD object applies.
func mayBeListing(u *Unit) bool {
	if u.Definition != nil || u.Kind != string(discover.Kustomize) || u.Undelivered || len(u.Gaps) > 0 {
		return false
	}
	return HoldsPools(u.Unit, func(o *model.Object) bool { return kinds.DescribesMachines(o.GroupKind()) })
}

// deliveries are the objects that Flux or Argo CD applies in one revision, and that the run reports on.
type deliveries map[model.Reference][]DeliveredObject

func deliveriesOf(units []*Unit) deliveries {
	found := deliveries{}
	for o := range objectsOf(lists.Filter(units, func(u *Unit) bool { return canDeliverOriginals(u) && !u.isWithinListing() })) {
		found[o.Reference()] = append(found[o.Reference()], o)
	}
	return found
}

func canDeliverOriginals(u *Unit) bool {
	return u.Definition != nil && u.Selected && !u.Excluded && !u.Undelivered
}

// cover reports whether u only repeats these deliveries.
func (d deliveries) cover(u *Unit) bool {
	if len(d) == 0 || !mayBeListing(u) {
		return false
	}
	files := filesOf(u)
	// A folder elsewhere, such as clusters/standby, may apply the same pools to a second management cluster.
	isFromSubfolder := func(other DeliveredObject) bool {
		return render.ReadsFolderOf(other.Unit.Unit, u.Unit) && files.includeFolderOf(other.Unit)
	}
	for o := range objectsOf([]*Unit{u}) {
		if !slices.ContainsFunc(d.equalTo(o), isFromSubfolder) {
			return false
		}
	}
	return true
}

// originalOf returns the delivery that an object of a listing repeats. If several are equal, it must come from a
// folder that the listing includes, since other clusters may get equal objects.
func (d deliveries) originalOf(o DeliveredObject) (DeliveredObject, bool) {
	equal := d.equalTo(o)
	if len(equal) > 1 {
		files := filesOf(o.Unit)
		equal = lists.Filter(equal, func(other DeliveredObject) bool { return files.includeFolderOf(other.Unit) })
	}
	if len(equal) == 0 {
		return DeliveredObject{}, false
	}
	return equal[0], true
}

// equalTo lists the delivered objects that equal o. It omits what the Flux and Argo CD objects of o's own
// kustomization deliver.
func (d deliveries) equalTo(o DeliveredObject) []DeliveredObject {
	return lists.Filter(d[o.Reference()], func(other DeliveredObject) bool {
		return other.Unit.topUnit() != o.Unit.topUnit() && manifest.Equal(other.Object.Object, o.Object.Object)
	})
}

func (u *Unit) isWithinListing() bool { return u.topUnit().IsListing }

// topUnit returns the unit above u that has no parent, or else u.
func (u *Unit) topUnit() *Unit {
	for u.ParentUnit != nil {
		u = u.ParentUnit
	}
	return u
}

type fileSet map[string]bool

func filesOf(units ...*Unit) fileSet {
	files := fileSet{}
	for _, u := range units {
		for _, name := range u.InputFiles {
			files[name] = true
		}
	}
	return files
}

// includeFolderOf reports whether the files include the folder that a Flux or Argo CD object applies. An overlay
// that only shares a base with that folder does not. Somebody may apply it to another management cluster.
func (files fileSet) includeFolderOf(u *Unit) bool {
	isIncluded := func(name string) bool { return files[name] }
	isOtherKustomization := func(name string) bool { return kustomize.IsFile(name) && !files[name] }
	return slices.ContainsFunc(u.InputFiles, isIncluded) && !slices.ContainsFunc(u.InputFiles, isOtherKustomization)
}

// UnitsRepeatedByListings lists the Flux and Argo CD objects whose output shows whether a kustomization is a listing.
func UnitsRepeatedByListings(units []*Unit) []*Unit {
	files := filesOf(lists.Filter(units, mayBeListing)...)
	if len(files) == 0 {
		return nil
	}
	return lists.Filter(units, func(u *Unit) bool { return canDeliverOriginals(u) && files.includeFolderOf(u) })
}

// WithoutListings returns the units that are neither a listing nor below one.
func WithoutListings(units []*Unit) []*Unit {
	return lists.Filter(units, func(u *Unit) bool { return !u.isWithinListing() })
}
