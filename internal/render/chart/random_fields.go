package chart

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

// markRandomFields marks the fields that depend on random functions or the clock as unknown. Their
// token is the unit's digest, so they count as changed whenever its inputs do.
func markRandomFields(r *render.Recipe, rel *Release, rendered *helm.Output, out *render.Output) {
	mark := render.Opaque{Token: r.StepState.ChangeDigest(), Reason: dependsOnChance, Random: true}
	if slices.ContainsFunc(rendered.Manifests, func(m helm.Manifest) bool { return m.RandomVariant != nil }) {
		// If the variant does not parse, others is empty, and every object is marked.
		others, _ := parseRelease(r, rel, rendered, func(m helm.Manifest) []byte {
			if m.RandomVariant != nil {
				return m.RandomVariant
			}
			return m.Text
		})
		out.MarkDifferences(others, mark)
	}
	if limit := rendered.Failures.WithOtherRandomValues; limit != "" {
		mark.Reason = wording.New(mark.Reason.Key(), "may depend on a random value or the clock ("+limit+")")
	}
	for _, m := range rendered.Manifests {
		for _, o := range out.Objects {
			if m.Uncertain && o.Origin.Template == m.Template {
				o.Opaque = append(o.Opaque, render.Opaque{Field: "spec", Token: mark.Token, Reason: mark.Reason})
			}
		}
	}
}
