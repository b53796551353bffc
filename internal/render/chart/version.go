package chart

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// markVersion marks the fields that depend on the suffix that Flux adds to a chart's version. It finds
// them by rendering again with another suffix. undetermined is helm.Output.Undetermined of that render.
func markVersion(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release, out *render.Output) (undetermined string, err error) {
	if rel.VersionSuffix == nil {
		return "", nil
	}
	mark, changes := rel.VersionSuffix(c)
	if !changes || !surveyOf(r.Graph, c).usesVersion {
		return "", nil
	}
	options.Version, _, _ = strings.Cut(c.Version(), "+")
	options.Version += "+0123456789ab"
	// Only the text is compared. The runs that TextOnly saves can add just two things: answers of `lookup`,
	// which are inputs of the release, and a reason to drop a document that does not parse.
	options.TextOnly = shortcut.Allowed() && !rel.answers.hasKnown()
	others, undetermined, err := renderObjects(r, rel, c, options)
	if options.TextOnly && !helm.IsLimit(err) && (err != nil || rel.answers.hasKnown()) {
		options.TextOnly = false
		others, undetermined, err = renderObjects(r, rel, c, options)
	}
	if err != nil {
		return "", err
	}
	out.MarkDifferences(others, mark)
	if mark.Random {
		return undetermined, nil
	}
	// A field that differs without the suffix also differs with it, so the rules may still compare it.
	for _, o := range out.Objects {
		o.Opaque = slices.DeleteFunc(o.Opaque, func(field render.Opaque) bool {
			return field.Token == mark.Token && !render.AffectsMachines(manifest.SplitPath(field.Field))
		})
		for i := range o.Opaque {
			o.Opaque[i].Masked = o.Opaque[i].Masked && o.Opaque[i].Token != mark.Token
		}
	}
	return undetermined, nil
}

func renderObjects(r *render.Recipe, rel *Release, c *helm.Chart, options helm.Release) (objects []*model.Object, undetermined string, err error) {
	rendered, err := render.ChartCache(r.Graph).Render(r.Graph.Context(), c, options)
	if err != nil {
		return nil, "", err
	}
	dropUnparsed(r.Graph, rendered)
	objects, err = parseRelease(r, rel, rendered, func(m helm.Manifest) []byte { return m.Text })
	return objects, rendered.Undetermined, err
}
