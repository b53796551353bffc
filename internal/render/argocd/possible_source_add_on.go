package argocd

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// addOnKey lets two revisions share the result for a possible source that is the same in both.
type addOnKey string

// boundsAsAddOn returns the bounds of a possible source's chart, if that is an add-on. digest covers its inputs.
func (p possibleSource) boundsAsAddOn(digest string) (_ render.Bounds, isAddOn bool) {
	build := p.build
	if !build.UnitInfo.MaySkipTracing() {
		return render.Bounds{}, false
	}

	// The render merges all files that values/{{name}}.yaml may name, so that one can override another.
	otherValues := slices.Concat(build.valuesFiles, templateTexts(p.setSpec))
	key := addOnKey(manifest.Hash(append([]string{digest, p.application}, otherValues...)...))
	bounds := render.OncePerRenderer(build.Graph, key, func() render.Bounds {
		return chart.AddOnBounds(build.Recipe, build.lastRelease, otherValues)
	})
	return bounds, bounds.Extent == render.OnlyListed
}

// templateTexts lists the strings of an ApplicationSet that have an action. The possible source has only a placeholder
// for a block such as {{ if .gpu }}...{{ end }}, although the text inside may add a pool to the values.
func templateTexts(spec model.Value) (texts []string) {
	manifest.VisitScalars(spec, func(v model.Value) {
		if strings.Contains(v.Text(), "{{") {
			texts = append(texts, v.Text())
		}
	})
	return texts
}
