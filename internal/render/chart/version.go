package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markVersion finds the fields that depend on what Flux adds to the version of a chart.
func markVersion(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, out *render.Output) error {
	if rel.VersionMark == nil {
		return nil
	}
	mark, changes := rel.VersionMark(c)
	if !changes || !surveyOf(r.Graph, c).usesVersion {
		return nil
	}
	options.Version, _, _ = strings.Cut(c.Version(), "+")
	options.Version += "+0123456789ab"
	rendered, err := c.Render(r.Graph.Context(), options)
	if err != nil {
		return err
	}
	dropUnparsed(r.Graph, rendered)
	others, err := parseRelease(r, rel, rendered, func(m helm.Manifest) []byte { return m.Text })
	if err != nil {
		return err
	}
	out.MarkDifferences(others, mark)
	if mark.Random {
		return nil
	}
	// A field that differs without the addition differs with it, so the rules may compare it.
	for _, o := range out.Objects {
		o.Opaque = slices.DeleteFunc(o.Opaque, func(field render.Opaque) bool {
			return field.Token == mark.Token && !render.AffectsMachines(manifest.Keys(field.Field))
		})
		for i := range o.Opaque {
			o.Opaque[i].Masked = o.Opaque[i].Masked && o.Opaque[i].Token != mark.Token
		}
	}
	return nil
}
