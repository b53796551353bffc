package flux

import (
	"cmp"
	"maps"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// templateKey is a temporary annotation that keeps the name of an object's template through a post-renderer.
var templateKey = []string{"metadata", "annotations", "rollout-pin.dev/template"}

// postRenderAll runs the post-renderers of a HelmRelease.
func postRenderAll(r *render.Recipe, objects []*model.Object, renderers []model.Value) ([]*model.Object, error) {
	for _, renderer := range renderers {
		var err *manifest.Error
		objects, err = postRender(r, objects, renderer.Find("kustomize"))
		if err != nil {
			err.Position = r.Definition().At(renderer)
			return nil, err
		}
	}
	return objects, nil
}

// postRender applies the patches and images of one post-renderer.
func postRender(r *render.Recipe, objects []*model.Object, spec model.Value) ([]*model.Object, *manifest.Error) {
	if len(objects) == 0 {
		return nil, nil
	}
	var text []byte
	for _, o := range objects {
		marked := manifest.EditedCopy(o, func(root *yaml.Node) { manifest.SetAt(root, templateKey, manifest.StringNode(o.Origin.Template)) })
		document, err := yaml.Marshal(marked.Node())
		if err != nil {
			return nil, &manifest.Error{Problem: "the chart's output cannot be written as YAML", Err: err}
		}
		text = append(append(text, "---\n"...), document...)
	}
	applicable := kustomization.Overlay{Base: spec}
	for _, field := range []string{"patches", "patchesStrategicMerge"} {
		patches := lists.Filter(spec.Find(field).Items(), func(patch model.Value) bool { return mayMatch(r, patch) })
		applicable.SetList(field, lists.Map(patches, model.Value.Node))
	}
	t := revision.FromFiles(map[string][]byte{"chart.yaml": text})
	var k kustomization.Overlay
	k.Extend("resources", []*yaml.Node{manifest.StringNode("chart.yaml")})
	addPatches(&k, applicable.Value(), t, ".")
	built, err := kustomize.Load(t, &manifest.Store{Parse: r.Graph.Parse}, ".", k.Value()).YAML()
	var out []*model.Object
	for _, o := range r.Graph.Parse("", built, 0).Objects {
		out = append(out, restoreTemplateOrigin(o, objects[0].Origin.Template))
	}
	return out, err
}

// mayMatch is false for a patch of a kind that our parser drops, whose target kustomize would not find.
func mayMatch(r *render.Recipe, patch model.Value) bool {
	if patch.Find("target").Exists() {
		return true
	}
	whole, _ := manifest.ToJSON(patch) // a patch that cannot be read matches nothing
	text := cmp.Or(patch.Find("patch").Text(), string(whole))
	return len(r.Graph.Parse("patch.yaml", []byte(text), 0).Objects) > 0
}

// restoreTemplateOrigin moves templateKey back into the origin of an object.
func restoreTemplateOrigin(o *model.Object, fallback string) *model.Object {
	template := cmp.Or(o.Find(templateKey...).Text(), fallback)
	annotationsPath, removedPath := templateKey[:2], templateKey
	isOnlyAnnotation := len(maps.Collect(o.Find(annotationsPath...).Fields())) == 1 && o.Find(templateKey...).Exists()
	if isOnlyAnnotation {
		removedPath = annotationsPath
	}
	o.Origin = model.Origin{File: template, Template: template}
	return manifest.EditedCopy(o, func(root *yaml.Node) { manifest.SetAt(root, removedPath, nil) })
}
