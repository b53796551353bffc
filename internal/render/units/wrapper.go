package units

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// planWrapper plans an object such as a ManifestWork. Its output is the Flux or Argo CD objects that it
// embeds, with their sources and values, so that they are rendered like any others.
func planWrapper(r *render.Recipe) {
	def := r.Definition()
	embedded, ok := manifest.Unwrap(def.Object)
	if !ok {
		planUnsupported(r)
		return
	}
	r.Immediate, r.Unwrapped = true, true // it is cheap to run, and outputs only embedded objects
	if r.Graph.Live != nil {
		return // a preflight cannot read the sources and values of another cluster
	}
	for _, v := range embedded {
		r.RecordInput(manifest.Canonical(v))
		r.RecordInCacheKey(fmt.Sprint(def.At(v)))
		r.AddStep(func(out *render.Output) { unwrap(r, v, out) })
	}
}

// unwrap outputs the embedded manifest v, with the wrapper's positions, variables and unknown fields.
func unwrap(r *render.Recipe, v model.Value, out *render.Output) {
	def := r.Definition()
	text, err := manifest.ToJSON(v)
	if err != nil {
		out.Gaps = append(out.Gaps, render.BrokenGap(manifest.Errorf(def.At(v), "a manifest in the %s cannot be read as JSON", def.Kind)))
		return
	}
	prefix := v.Path() + "."
	for _, o := range r.Graph.Parse("manifest.json", text, 0).Objects {
		o.Origin.File, o.Origin.Template = def.Origin.File, def.Origin.Template
		for _, source := range def.Sources {
			o.Sources = append(o.Sources, model.Source{File: source.File, Value: source.Value.Follow(v.Path())})
		}
		if len(def.Sources) == 0 {
			o.Sources = []model.Source{{File: def.Origin.File, Value: v}}
		}
		for _, p := range def.Placeholders {
			if field, inside := strings.CutPrefix(p.Field, prefix); inside {
				p.Field = field
				o.Placeholders = append(o.Placeholders, p)
			}
		}
		object := &render.Object{Object: o, Secrets: def.Secrets}
		for _, opaque := range def.Opaque {
			// Ciphertext is found again in the output.
			if field, inside := strings.CutPrefix(opaque.Field, prefix); inside && !render.IsHidden(o.Follow(field).Text()) {
				opaque.Field = field
				object.Opaque = append(object.Opaque, opaque)
			}
		}
		out.Objects = append(out.Objects, object)
	}
}
