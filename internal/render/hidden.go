package render

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// HiddenInput records an input whose effect the output does not show. For example, a HelmRelease has
//
//	valuesFrom: [{kind: Secret, name: credentials}]
//
// and SOPS has encrypted that Secret's values.yaml. The chart is rendered without those values, so an edit
// of them could roll pools unseen. The output therefore gets a Gap, which needs an approval when
// fingerprint changes.
func (r *Recipe) HiddenInput(reason, fingerprint string) {
	r.hiddenInputWithRemedy(reason, fingerprint, model.AdviseReview())
}

func (r *Recipe) hiddenInputWithRemedy(reason, fingerprint string, remedy model.Advice) {
	r.AddStep(func(out *Output) {
		out.hiddenInputsDigest = manifest.Hash(out.hiddenInputsDigest, fingerprint)
		gap := ReviewGap(reason)
		gap.Advice.Remedy = remedy
		gap.Detail = r.Unreadable()
		gap.Digests.Inputs = manifest.Hash(fingerprint)
		if r.hiddenValuesMayReachMachines(out) {
			gap.Extent = OnlyFields // They may change any field of the rendered objects.
			out.Gaps = append(out.Gaps, gap)
			return
		}

		// The unit is an add-on, so it matters only through objects that a pool may refer to, such as a Secret.
		gap.Extent, gap.Listed = OnlyListed, out.linksToTemplatedObjects(r.Graph.Kinds)
		// That may rest on an assumption, such as that the hidden values hold no pool. The report must state it.
		for _, other := range out.Gaps {
			gap.Assumption = cmp.Or(gap.Assumption, other.Assumption)
		}
		if len(gap.Listed) > 0 || gap.Assumption != "" {
			out.Gaps = append(out.Gaps, gap)
		}
	})
}

// HiddenInputsDiffer reports whether a change adds, edits or removes an input of a rendered unit that was
// given to HiddenInput, such as a wholly encrypted values file.
func HiddenInputsDiffer(base, head *Unit) bool {
	return base.hiddenInputsDigest != head.hiddenInputsDigest
}

func (r *Recipe) hiddenValuesMayReachMachines(out *Output) bool {
	content := out.Content()
	if !r.Remote && !r.rendersOnlyAnAddOn(out) {
		content |= r.Content // The files also show the kinds that other values may switch on.
	}
	const fluxOrArgoObjects = manifest.Definitions
	valuesMayAddMachines := out.Unbounded
	return valuesMayAddMachines || content.Has(manifest.Clusters|manifest.Machines|fluxOrArgoObjects)
}

// NoteUnreadable records the name of a file or object with values that cannot be read.
func (r *Recipe) NoteUnreadable(name string) {
	if strings.Contains(name, "://") {
		name = URLTitle(name)
	}
	r.unreadable = append(r.unreadable, name)
}

// URLTitle is the last element of a URL's path, which holds no credentials.
func URLTitle(url string) string {
	address, _, _ := strings.Cut(url, "?")
	name := path.Base(address)
	return name[strings.LastIndexByte(name, '@')+1:]
}

// Unreadable names the first few files or objects with unreadable values, for Gap.Detail.
func (r *Recipe) Unreadable() string {
	return lists.JoinAtMost(lists.Distinct(r.unreadable), 2)
}

// linksToTemplatedObjects lists the objects of an add-on through which hidden values could affect machines:
// ConfigMaps and Secrets, which a pool may refer to, custom kinds, which the user's setting machineKinds may
// name, and those of other node managers. It includes those that an unrendered part may contain.
func (out *Output) linksToTemplatedObjects(set kinds.Set) []kinds.Link {
	var links []kinds.Link
	for _, o := range out.Objects {
		switch gk := o.GroupKind(); {
		case o.Origin.Template == "":
			continue // It comes from no Helm template, so values cannot change it.
		case manifest.ContentOf(gk) == manifest.ConfigMapsAndSecrets:
			links = append(links, o.Link())
			if o.hasHiddenName() {
				links = append(links, kinds.Link{Kind: o.Link().Kind, Name: ComputedName})
			}
		case IsUnknownCustomKind(gk):
			links = append(links, kinds.Link{Group: gk.Group, Kind: gk.Kind, Name: o.Name})
		}
	}
	if slices.ContainsFunc(out.Objects, func(o *Object) bool { return o.Origin.Template != "" && set.ReachesOtherManager(o.Object) }) {
		links = append(links, OtherManagersLink)
	}
	for _, unrendered := range out.Gaps {
		if unrendered.IsUntracedAddOn() {
			continue // That gap changes with the hidden values too.
		}
		for _, link := range unrendered.Listed {
			if link.Group != "" || link.Name == ComputedName { // A link with a group is to a custom kind.
				links = append(links, link)
			}
		}
	}
	return links
}

// hasHiddenName reports whether a value that cannot be seen is a part of the name.
func (o *Object) hasHiddenName() bool {
	return slices.ContainsFunc(o.Opaque, func(unknown Opaque) bool {
		hasProbableValue := unknown.Assumed
		return unknown.Field == "metadata.name" && !hasProbableValue
	})
}

// ComputedName is a wildcard for a name that depends on hidden values. No real object has this name.
const ComputedName = "?"
