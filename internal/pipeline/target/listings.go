package target

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A listing is a kustomization that nothing applies, and that only repeats what others deliver from its folder:
//
//	sites/north/kustomization.yaml   is applied by the Flux Kustomization north
//	sites/south/kustomization.yaml   is applied by the Flux Kustomization south
//	sites/kustomization.yaml         has resources: [north, south], for local builds
//
// It defines each pool a second time, and so gets a target of its own, although it stands for no management
// cluster. It keeps that target, because stored approvals name the targets that result. But its entries and units are
// marked as copies, which are not reported.
//
// The files show who may deliver the originals; see listing_readers.go. Each object must then be the same in both, apart
// from the values of variables. So a patch or a namespace that only one of them applies rules out a listing.

// markListings finds the kustomizations that are listings in both revisions, and links their entries to the originals.
func (c *Comparison) markListings() {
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

// originals maps the objects of a listing, or of a unit below it, to those that are really delivered.
type originals map[DeliveredObject]DeliveredObject

// findOriginals returns the originals of all listings. It sets IsListing and CopyOf of the units.
func findOriginals(head, base []*Unit) originals {
	readers := slices.Concat(readersOfPossibleListings(head), readersOfPossibleListings(base))
	if len(readers) == 0 {
		return nil
	}

	// Two kustomizations may each define the Flux objects that deliver the other's. The second round disregards
	// what the listings of the first deliver, so that they are not both left out.
	var repeated map[*Unit]originals
	for range 2 {
		repeated = map[*Unit]originals{}
		for _, r := range readers {
			repeated[r.kustomization] = originalsOfListing(r.kustomization, WithoutListings(r.readers))
		}
		for _, r := range readers {
			u := r.kustomization
			u.IsListing = repeated[u] != nil && (u.OtherSide == nil || repeated[u.OtherSide] != nil)
		}
		for _, u := range base {
			if u.IsListing && u.OtherSide != nil && dropsObjectOfUnappliedReader(u.OtherSide, repeated[u]) {
				u.IsListing, u.OtherSide.IsListing = false, false
			}
		}
	}

	all := originals{}
	for _, r := range readers {
		if u := r.kustomization; u.IsListing {
			all.add(u, repeated[u], WithoutListings(r.readers))
		}
	}
	return all
}

// originalsOfListing returns nil unless the kustomization is a listing in its revision.
func originalsOfListing(u *Unit, readers []*Unit) originals {
	if found := originalsIn(readers, u); len(found) == len(u.Objects) && len(u.Gaps) == 0 && !isRootWithOwnFile(u, readers) {
		return found
	}
	if hasPoolsAtOrBelow(u) {
		return nil
	}
	// A list of add-ons inside a cluster's folder may have a further one, or an encrypted Secret. Those have no
	// originals, so they are still reported.
	ofSameCluster := lists.Filter(readers, func(r *Unit) bool { return render.HasRootAbove(r.Unit, u.Unit) })
	if found := originalsIn(ofSameCluster, u); len(found) > 0 {
		return found
	}
	return nil
}

func hasPoolsAtOrBelow(u *Unit) bool {
	return HoldsPools(u.Unit, OwnsMachines) || u.ReachesOtherManager() || slices.ContainsFunc(u.Children, hasPoolsAtOrBelow)
}

// dropsObjectOfUnappliedReader reports whether a kustomization stops listing an object that the one above it keeps, while
// no Flux or Argo CD object applies that one either. The upper one may be the spare, and the object may be pruned.
func dropsObjectOfUnappliedReader(inHead *Unit, inBase originals) bool {
	references := map[*Unit]map[model.Reference]bool{}
	has := func(u *Unit, o DeliveredObject) bool {
		if references[u] == nil {
			references[u] = map[model.Reference]bool{}
			for _, object := range u.Objects {
				references[u][object.Reference()] = true
			}
		}
		return references[u][o.Reference()]
	}
	for o, original := range inBase {
		if reader := original.Unit; !reader.IsControllerManaged() && reader.OtherSide != nil && has(reader.OtherSide, original) && !has(inHead, o) {
			return true
		}
	}
	return false
}

// add records the originals of a unit's objects, and does the same for the units that it defines. deliverers are the
// units that have the originals.
func (all originals) add(u *Unit, own originals, deliverers []*Unit) {
	maps.Copy(all, own)
	if len(u.Children) == 0 {
		return
	}

	definitions := objectsByText{}
	for _, child := range lists.Filter(lists.FlatMap(deliverers, func(d *Unit) []*Unit { return d.Children }), canDeliverOriginals) {
		definitions.add(DeliveredObject{child.Definition, child})
	}
	for _, child := range u.Children {
		if child.Definition == nil {
			continue
		}
		if original, found := definitions.find(DeliveredObject{child.Definition, child}); found {
			child.CopyOf = original.Unit
			all.add(child, originalsIn([]*Unit{original.Unit}, child), []*Unit{original.Unit})
		}
	}
}

// originalsIn returns those objects of u that the deliverers have too.
func originalsIn(deliverers []*Unit, u *Unit) originals {
	delivered := objectsByText{}
	for o := range objectsOf(deliverers) {
		delivered.add(o)
	}
	found := originals{}
	for o := range objectsOf([]*Unit{u}) {
		if original, isDelivered := delivered.find(o); isDelivered {
			found[o] = original
		}
	}
	return found
}

// objectsByText indexes objects by their text before substitution, because only Flux knows the values of its variables.
type objectsByText map[string][]DeliveredObject

func (index objectsByText) add(o DeliveredObject) {
	if o.Object != nil {
		text := o.AsWritten()
		index[text] = append(index[text], o)
	}
}

func (index objectsByText) find(o DeliveredObject) (DeliveredObject, bool) {
	namespaceIsVariable := slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Field == "metadata.namespace" })
	for _, other := range index[o.AsWritten()] {
		if other.Namespace == o.Namespace || namespaceIsVariable { // A default namespace is not in the text.
			return other, true
		}
	}
	return DeliveredObject{}, false
}

// topUnit returns the unit above u that has no parent, or else u.
func (u *Unit) topUnit() *Unit {
	for u.ParentUnit != nil {
		u = u.ParentUnit
	}
	return u
}

// UnitsRepeatedByListings lists the units whose output shows whether a kustomization is a listing, or whether the
// objects below one are copies.
func UnitsRepeatedByListings(units []*Unit) []*Unit {
	readers := lists.FlatMap(readersOfPossibleListings(units), func(r sharedFiles) []*Unit { return r.readers })
	ofCopies := lists.FilterMap(units, func(u *Unit) (*Unit, bool) { return u.CopyOf, u.CopyOf != nil && !u.Pending })
	return lists.Distinct(slices.Concat(readers, ofCopies))
}

// WithoutListings returns the units that are neither a listing nor below one.
func WithoutListings(units []*Unit) []*Unit {
	return lists.Filter(units, func(u *Unit) bool { return !u.topUnit().IsListing })
}
