package gaps

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A traced add-on can render a pool's Namespace or ConfigMap in a form that hides the effect of a change:
//
//	name: {{ .Values.team }}-pools    If team is hidden, no pool seems to use the object.
//	{{ if .Values.create }}           If create is hidden, the object seems to stay.

// addHiddenDependency adds a gap if u, a release of the base, may lose or change such an object.
func (f *finder) addHiddenDependency(u *target.Unit) {
	if !u.IsControllerManaged() || !u.Changed() || u.Chart == "" {
		return
	}
	atRisk := f.dependenciesOfEditedHiddenValues(u)
	for _, o := range u.Objects {
		if f.mayChangeHiddenDependency(u, o) {
			atRisk = append(atRisk, o.Link())
		}
	}
	if len(atRisk) == 0 || f.isKnownToDeliverPools(u) { // A release with pools is no add-on, and its pools get verdicts.
		return
	}
	gap := render.ReviewGap("hidden values decide the name or the existence of a " + atRisk[0].Kind + " in its chart")
	gap.Position, gap.Extent, gap.Excluded = u.Position(), render.OnlyFields, u.Excluded
	describe := func(gap render.Gap) string {
		return u.String() + " may change or delete an object that a pool uses: " + gap.Reason
	}
	f.add(Gap{Gap: gap, Unit: u, Changed: true, InBase: true, ApprovalDigest: BaseApprovalDigest(u)}, describe)
}

// dependenciesOfEditedHiddenValues lists the objects of pools that an edit of a wholly encrypted values file may
// switch off or rename. Both revisions are rendered without that file, so their objects and marks are equal.
func (f *finder) dependenciesOfEditedHiddenValues(base *target.Unit) []kinds.Link {
	head := base.HeadVersion()
	if head == nil || base.FromCluster || !render.HiddenInputsDiffer(base.Unit, head.Unit) {
		return nil
	}

	var optional []kinds.Link
	for _, o := range slices.Concat(base.Objects, head.Objects) {
		// The gap of the file itself lists the rendered ConfigMaps.
		if manifest.IsNamespace(o.GroupKind()) && identityDigest(o) != "" {
			optional = append(optional, kinds.Link{Kind: manifest.Namespace.Kind, Name: o.Name})
		}
	}
	for _, gap := range base.Gaps {
		// A gap that changes is judged by itself.
		if head.HasEqualGap(gap) {
			optional = append(optional, gap.Listed...)
		}
	}
	return lists.Filter(optional, func(link kinds.Link) bool { return link.Name != "" && f.neededObjects().includes(link) })
}

func (f *finder) mayChangeHiddenDependency(u *target.Unit, o *render.Object) bool {
	if gk := o.GroupKind(); gk != manifest.Namespace && gk != manifest.ConfigMap || identityDigest(o) == "" {
		return false
	}
	var after *render.Object
	if head := u.HeadVersion(); head != nil {
		for _, other := range head.Objects {
			if other.Reference() != o.Reference() {
				continue
			}
			if identityDigest(other) == identityDigest(o) && dataDigest(other) == dataDigest(o) {
				return false
			}
			after = other
		}
	}

	if f.neededObjects().has(o) {
		// The rules see the removal of the object and the edits of a ConfigMap, but not a Namespace that may go.
		return o.GroupKind() == manifest.Namespace && after != nil && identityDigest(after) != ""
	}
	return slices.ContainsFunc(o.Opaque, isComputedName) && f.neededObjects().mayBeUndelivered(o, u.Target)
}

func isComputedName(field render.Opaque) bool {
	return field.Computed && field.Field == "metadata.name"
}

// identityDigest covers the hidden inputs of an object's name and existence. It is "" if there are none.
func identityDigest(o *render.Object) (digest string) {
	for _, field := range o.Opaque {
		if field.Guard || isComputedName(field) {
			digest += field.Token + field.Layout
		}
	}
	return digest
}

// dataDigest covers the data of a ConfigMap, with its hidden inputs. It is "" for a Namespace.
func dataDigest(o *render.Object) string {
	if o.GroupKind() != manifest.ConfigMap {
		return ""
	}
	return manifest.Hash(manifest.Canonical(o.Find("data")), o.Tokens())
}
