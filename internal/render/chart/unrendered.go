package chart

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// addUnrenderedGap reports a document that the real values may produce, or produce with another kind:
//
//	{{ if .Values.gpu }}    # false by default, but an encrypted values file may set it
//	kind: MachinePool
//	...
//	{{ end }}
//
// No rule sees this pool. So it becomes a gap, which needs an approval when its digest changes. A
// Service in its place gets none, and a ConfigMap one that counts only if a pool refers to it.
// spec supplies the digests and the causes; see specSummary.
func (u *unknownMarker) addUnrenderedGap(template string, d partial.Document, spec partial.Field) {
	gap := render.Gap{
		Reason:  path.Base(template) + " may produce " + describeKind(d) + " that was not rendered, because the template " + u.reason(spec.Causes).String(),
		Advice:  u.advice(spec.Causes),
		Cause:   render.MattersIfChanged,
		Digests: render.GapDigests{Inputs: u.unrenderedDigest(spec)},
	}
	if isInGit := u.rel.Source != nil; isInGit {
		gap.Position = model.Position{File: template, Line: 1}
	}

	documentImpact := impactOf(d)
	if documentImpact == impactUnknownType {
		documentImpact, gap.Assumption = u.impactOfUnknownType(d)
	}

	isUnpredictable := spec.Causes.Has(unpredictable) // a `lookup`, or a branch on an encrypted value
	switch documentImpact {
	case noImpact:
		return
	case impactIfReferenced:
		gap.Extent, gap.Listed = render.OnlyListed, linksOf(d)
		// The user's settings may declare that a custom kind makes machines. Any edit of the release counts then.
		if isUnpredictable && slices.ContainsFunc(kindsOf(d), render.IsUnknownCustomKind) {
			gap.Digests.Inputs = u.recipe.StepState.ChangeDigest()
		}
	case impactOnMachines:
		if isUnpredictable {
			u.risks.addUnpredictableObject(spec)
		}
	case impactIfEdited, impactUnknownType: // the gap alone covers it
	}
	u.addObjectGap(gap)
}

func describeKind(d partial.Document) string {
	if len(d.Kinds) == 0 || d.Kinds[0].Computed {
		return "an object"
	}
	return "a " + d.Kinds[0].Text
}

// unrenderedDigest combines the digest of a document's text (Token) with that of its indentation and
// branches (Layout). In one case users' approvals store the former alone, so it must stay that way.
func (u *unknownMarker) unrenderedDigest(spec partial.Field) string {
	isStandaloneChart := u.recipe.Definition() == nil
	onlyCapabilitiesAreUnknown := !spec.Causes.Has(^partial.Capability)
	if spec.Layout == "" || isStandaloneChart && onlyCapabilitiesAreUnknown {
		return spec.Token
	}
	return manifest.Hash(spec.Token, spec.Layout)
}

// impactOfUnknownType rates a document whose apiVersion or kind is computed, such as an item of
// `extraObjects`. assumption, if set, is what the report must say that it relies on.
func (u *unknownMarker) impactOfUnknownType(d partial.Document) (_ impact, assumption string) {
	causes := typeCauses(d)
	mayBeOverridden := causes.Has(partial.Assumed) || d.Guard.Causes.Has(partial.Assumed)
	switch {
	case causes.Has(partial.Encrypted | partial.Lookup): // it can be anything
		return impactOnMachines, ""
	case u.bounds().unbounded: // the chart or its values name machine kinds
		return impactOnMachines, ""
	case !mayBeOverridden && len(d.Kinds) > 0: // only that harmless text gives its type
		return impactIfReferenced, ""
	case u.rel.hasUnreadableSource() && u.bounds().hasWorkloads: // it is an add-on
		return impactIfReferenced, noPoolInValues
	}
	return impactOnMachines, ""
}

// specSummary sums up a document as one field. Its causes and its two digests, Token and Layout, combine
// those of the conditions around the document (Guard) and of all fields that can replace machines.
func specSummary(d partial.Document) partial.Field {
	all := d.Guard
	tokens := []string{d.Guard.Token}
	layouts := d.Guard.Layout
	for _, field := range d.Fields {
		if render.AffectsSpec(field.Path) {
			tokens = append(tokens, field.Token)
			all.Causes = all.Causes.With(field.Causes)
			layouts += field.Layout
		}
	}
	all.Token, all.Layout = manifest.Hash(tokens...), layouts
	return all
}

// isRendered is false for a document that only other values produce.
func isRendered(d partial.Document) bool { return d.Text != "" }

// mayHaveOtherKind reports whether other values may change what kind of object a document is.
func mayHaveOtherKind(d partial.Document) bool {
	return len(lists.Distinct(kindsOf(d))) > 1 || impactOf(d) == impactUnknownType
}
