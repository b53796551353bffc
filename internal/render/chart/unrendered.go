package chart

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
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
// summary has the digests of d, and the unknown inputs (Causes) that d depends on.
func (u *unknownMarker) addUnrenderedGap(template string, d partial.Document, summary partial.Field) {
	gap := render.Gap{
		Reason:  path.Base(template) + " may produce " + describeKind(d) + " that was not rendered, because the template " + u.reason(summary.Causes).String(),
		Advice:  u.advice(summary.Causes),
		Cause:   render.MattersIfChanged,
		Digests: render.GapDigests{Inputs: u.unrenderedDigest(summary)},
	}
	if limit := u.rendered.Failures.WithAllAPIs; limit != "" && isMachineNeedingAPIs(d) {
		gap.Reason += " (with all APIs served, " + limit + ")"
		gap.Advice = render.Advice{Remedy: model.AdviseReview().FollowedBy("; if the cluster lacks those APIs, list its own with --api-versions instead")}
	}
	if u.rel.Source != nil { // The chart is in git.
		gap.Position = model.Position{File: template, Line: 1}
	}

	documentImpact := impactOf(d)
	if documentImpact == impactUnknownType {
		documentImpact, gap.Assumption = u.impactOfUnknownType(d)
	}

	isUnpredictable := summary.Causes.Has(unpredictable) // a `lookup`, or a branch on an encrypted value
	switch documentImpact {
	case noImpact:
		return
	case impactIfReferenced:
		gap.Extent, gap.Listed = render.OnlyListed, linksOf(d)
		if u.mayReachOtherManager(template, d) {
			gap.Listed = append(gap.Listed, render.OtherManagersLink)
		}
		// The user's settings may declare that a custom kind makes machines. Any edit of the release counts then.
		if isUnpredictable && slices.ContainsFunc(kindsOf(d), render.IsUnknownCustomKind) {
			gap.Digests.Inputs = u.recipe.StepState.ChangeDigest()
		}
	case impactOnMachines:
		if isUnpredictable {
			u.risks.addUnpredictableObject(summary) // it also counts as a rollout risk of the whole release
		}
	case impactIfEdited, impactUnknownType:
		// A machine template, for example, rolls nothing until it is edited, and that changes the gap's digest.
	}
	u.addObjectGap(gap)
}

// mayReachOtherManager reports whether a document may be another node manager's object, or its template may embed one.
func (u *unknownMarker) mayReachOtherManager(template string, d partial.Document) bool {
	set := u.recipe.Graph.Kinds
	isOther := func(link kinds.Link) bool {
		_, found := set.OtherManagerKind(link.Group, link.Kind)
		return found
	}
	return slices.ContainsFunc(linksOf(d), isOther) || len(set.OtherManifestsIn(u.templates()[template])) > 0
}

func describeKind(d partial.Document) string {
	if len(d.Kinds) == 0 || d.Kinds[0].Computed {
		return "an object"
	}
	return "a " + d.Kinds[0].Text
}

// unrenderedDigest returns the digest of an unrendered document. It covers the text, and the layout:
// indentation and the places where branches begin and end.
func (u *unknownMarker) unrenderedDigest(summary partial.Field) string {
	const anythingButCapabilities = ^partial.Capability
	textDigest, layoutDigest := summary.Token, summary.Layout
	isStandaloneChart := u.recipe.Definition() == nil // no HelmRelease or Application installs it
	dependsOnlyOnCapabilities := !summary.Causes.Has(anythingButCapabilities)

	switch {
	case layoutDigest == "":
		return textDigest
	case isStandaloneChart && dependsOnlyOnCapabilities:
		return textDigest // adding the layout would invalidate the approvals that users have stored
	}
	return manifest.Hash(textDigest, layoutDigest)
}

// impactOfUnknownType rates a document whose apiVersion or kind is computed, such as an item of
// `extraObjects`. assumption, if set, is what the report must say that it relies on.
func (u *unknownMarker) impactOfUnknownType(d partial.Document) (_ impact, assumption string) {
	causes := typeCauses(d)
	if causes.Has(partial.Encrypted | partial.Lookup) {
		return impactOnMachines, "" // it can be anything
	}
	possibleOutput := u.bounds() // from a search of the chart and its readable values
	if possibleOutput.mayMakeMachines {
		return impactOnMachines, ""
	}

	// Nothing readable names a machine kind, so only an unreadable values file could supply one.
	const overridable = partial.Assumed // a value that such a file may override
	mayBeOverridden := causes.Has(overridable) || d.Guard.Causes.Has(overridable)
	hasKindField := len(d.Kinds) > 0
	if hasKindField && !mayBeOverridden {
		return impactIfReferenced, ""
	}
	// A chart that makes pods is taken for an add-on, whose values are unlikely to hold a pool.
	if u.rel.hasUnreadableSource() && possibleOutput.hasWorkloads {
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
