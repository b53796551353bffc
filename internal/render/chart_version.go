package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// versionMark says how Flux changes the build metadata of a chart's version, if it does.
func (r *recipe) versionMark(rel *release, c *helm.Chart) (mark Opaque, changes bool) {
	def := r.node.def
	if def == nil || def.GroupKind() != manifest.HelmRelease {
		return Opaque{}, false
	}
	ref := def.Find("spec", "chartRef")
	switch {
	case rel.Version != "":
		return Opaque{}, false // the cluster shows it
	case rel.perRevision:
		return Opaque{Token: r.digest, Random: true, Reason: "depends on the chart version, which reconcileStrategy: Revision changes with every commit"}, true
	case ref.Find("kind").Text() == "OCIRepository":
		return Opaque{Token: manifest.Hash("digest", c.Digest()), Reason: "depends on the chart version, to which Flux adds the digest of the OCIRepository"}, true
	case len(rel.defaults) > 0 && (r.graph.Live == nil || rel.origin != nil): // a hook gets a published chart from Flux
		return Opaque{Token: manifest.Hash("generation", rel.helmChartSpec, c.Version()), Reason: "depends on the chart version, to which valuesFiles adds the generation of the HelmChart"}, true
	}
	return Opaque{}, false
}

// markVersion finds the fields that depend on what Flux adds to the version of a chart.
func (r *recipe) markVersion(rel *release, c *helm.Chart, options helm.Release, out *output) error {
	mark, changes := r.versionMark(rel, c)
	if !changes || !r.graph.survey(c).usesVersion {
		return nil
	}
	options.Version, _, _ = strings.Cut(c.Version(), "+")
	options.Version += "+0123456789ab"
	rendered, err := c.Render(r.graph.ctx, options)
	if err != nil {
		return err
	}
	r.dropUnparsed(rendered)
	others, err := r.parseRelease(rel, rendered, func(m helm.Manifest) []byte { return m.Text })
	if err != nil {
		return err
	}
	if out.markDifferences(others, mark); mark.Random {
		return nil
	}
	// A field that differs without the addition differs with it, so the rules may compare it.
	for _, o := range out.objects {
		o.Opaque = slices.DeleteFunc(o.Opaque, func(field Opaque) bool {
			return field.Token == mark.Token && !AffectsMachines(manifest.Keys(field.Field))
		})
		for i := range o.Opaque {
			o.Opaque[i].Masked = o.Opaque[i].Masked && o.Opaque[i].Token != mark.Token
		}
	}
	return nil
}
