package render

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// wrapper plans an object such as a ManifestWork. Its output is the units that it carries, with
// their sources and values, so that they are rendered like any others.
func (r *recipe) wrapper() {
	def := r.node.def
	carried, ok := manifest.Unwrap(def.Object)
	if !ok {
		r.foreign()
		return
	}
	r.immediate, r.unwrapped = true, true
	if r.graph.Live != nil {
		return // a hook cannot read the sources and values of another cluster
	}
	for _, v := range carried {
		r.dependSecretly(manifest.Canonical(v))
		r.exact = append(r.exact, fmt.Sprint(def.At(v)))
		r.step(func(out *output) { r.unwrap(v, out) })
	}
}

// unwrap adds a manifest inside the definition, with what is known of its positions and variables.
func (r *recipe) unwrap(v checks.Value, out *output) {
	def := r.node.def
	text, err := manifest.JSON(v)
	if err != nil {
		out.gaps = append(out.gaps, broken(manifest.Errorf(def.At(v), "a manifest in the %s cannot be read as JSON", def.Kind)))
		return
	}
	prefix := v.Path() + "."
	for _, o := range r.graph.Parse("manifest.json", text, 0).Objects {
		o.Origin.File, o.Origin.Template = def.Origin.File, def.Origin.Template
		for _, source := range def.Sources {
			o.Sources = append(o.Sources, checks.Source{File: source.File, Value: source.Value.Follow(v.Path())})
		}
		if len(def.Sources) == 0 {
			o.Sources = []checks.Source{{File: def.Origin.File, Value: v}}
		}
		for _, p := range def.Placeholders {
			if field, inside := strings.CutPrefix(p.Field, prefix); inside {
				p.Field = field
				o.Placeholders = append(o.Placeholders, p)
			}
		}
		object := &Object{Object: o, secrets: def.secrets}
		for _, opaque := range def.Opaque {
			// Ciphertext is found again in the output.
			if field, inside := strings.CutPrefix(opaque.Field, prefix); inside && whyHidden(o.Follow(field).Text()) == "" {
				opaque.Field = field
				object.Opaque = append(object.Opaque, opaque)
			}
		}
		out.objects = append(out.objects, object)
	}
}
