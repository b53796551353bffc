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
	r.Immediate = true // The steps are so cheap that they always run.
	r.Unwrapped = true

	// The embedded objects take their sources and values from the cluster that they are sent to. A preflight
	// Job can read only its own.
	if r.Graph.Live != nil { // The check runs in a preflight Job.
		return
	}
	for _, v := range embedded {
		r.RecordInput(manifest.Canonical(v))
		position := def.At(v) // Moving the manifest is no change, but cached objects would have the old lines.
		r.RecordInCacheKey(fmt.Sprint(position))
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

	// Parsing the JSON makes the manifest a document of its own. That text is in no file.
	pathPrefix := v.Path() + "." // such as "spec.workload.manifests[0]."
	for _, o := range r.Graph.Parse("manifest.json", text, manifest.WithoutPositions).Objects {
		pointAtWrapperFiles(o, def, v)
		for _, variable := range def.Placeholders {
			if field, inside := strings.CutPrefix(variable.Field, pathPrefix); inside {
				variable.Field = field
				o.Placeholders = append(o.Placeholders, variable)
			}
		}
		out.Objects = append(out.Objects, &render.Object{Object: o, Secrets: def.Secrets, Opaque: inheritedUnknownFields(o, def, pathPrefix)})
	}
}

// pointAtWrapperFiles makes findings about o point at the place where the wrapper embeds it. If the wrapper was
// itself built, as by kustomize, its Sources are the manifests and patches that went into it.
func pointAtWrapperFiles(o *model.Object, wrapper *render.Object, embedded model.Value) {
	o.Origin.File, o.Origin.Template = wrapper.Origin.File, wrapper.Origin.Template
	if len(wrapper.Sources) == 0 {
		o.Sources = []model.Source{{File: wrapper.Origin.File, Value: embedded}}
		return
	}
	for _, source := range wrapper.Sources {
		o.Sources = append(o.Sources, model.Source{File: source.File, Value: source.Value.Follow(embedded.Path())})
	}
}

// inheritedUnknownFields returns the wrapper's fields of unknown value that lie within o, with paths relative
// to o. It skips those that their text gives away, such as ciphertext, because every output is searched for them.
func inheritedUnknownFields(o *model.Object, wrapper *render.Object, pathPrefix string) []render.Opaque {
	var inherited []render.Opaque
	for _, unknown := range wrapper.Opaque {
		if field, inside := strings.CutPrefix(unknown.Field, pathPrefix); inside && !render.IsHidden(o.Follow(field).Text()) {
			unknown.Field = field
			inherited = append(inherited, unknown)
		}
	}
	return inherited
}
