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
	objects = lists.Map(objects, manifest.BuiltByKustomize) // helm-controller always adds its labels with kustomize.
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

// postRender applies the patches and images of one post-renderer. Like helm-controller, it builds an
// in-memory kustomization whose only resource is the chart's output.
func postRender(r *render.Recipe, objects []*model.Object, spec model.Value) ([]*model.Object, *manifest.Error) {
	if len(objects) == 0 {
		return nil, nil
	}
	chartOutput, err := marshalWithTemplateNames(objects)
	if err != nil {
		return nil, err
	}

	files := revision.FromFiles(map[string][]byte{"chart.yaml": chartOutput})
	var overlay kustomization.Overlay
	overlay.Extend("resources", []*yaml.Node{manifest.StringNode("chart.yaml")})
	addPatches(&overlay, withApplicablePatches(r, spec), files, ".")
	built, buildErr := kustomize.Load(files, &manifest.Store{Parse: r.Graph.Parse}, ".", overlay.Value()).YAML()

	fallbackTemplate := objects[0].Origin.Template // a patch may have removed the annotation
	var out []*model.Object
	for _, o := range parseGeneratedText(r, "", built) {
		out = append(out, restoreTemplateOrigin(o, fallbackTemplate))
	}
	return out, buildErr
}

// parseGeneratedText returns the objects of the kinds that rules read. It drops all others.
func parseGeneratedText(r *render.Recipe, name string, text []byte) []*model.Object {
	return r.Graph.Parse(name, text, manifest.WithoutPositions).Objects
}

// marshalWithTemplateNames writes the objects as a YAML stream, each with the annotation templateKey.
func marshalWithTemplateNames(objects []*model.Object) ([]byte, *manifest.Error) {
	var text []byte
	for _, o := range objects {
		marked := model.EditedCopy(o, func(root *yaml.Node) { manifest.SetAt(root, templateKey, manifest.StringNode(o.Origin.Template)) })
		document, err := yaml.Marshal(marked.Node())
		if err != nil {
			return nil, &manifest.Error{Problem: "the chart's output cannot be written as YAML", Err: err}
		}
		text = append(append(text, "---\n"...), document...)
	}
	return text, nil
}

// withApplicablePatches removes the patches for kinds that were dropped from the chart's output when it was
// parsed. Kustomize would fail to find their targets.
func withApplicablePatches(r *render.Recipe, spec model.Value) model.Value {
	applicable := kustomization.Overlay{Base: spec}
	for _, field := range []string{"patches", "patchesStrategicMerge"} {
		patches := lists.Filter(spec.Find(field).Items(), func(patch model.Value) bool { return mayMatch(r, patch) })
		applicable.SetList(field, lists.Map(patches, model.Value.Node))
	}
	return applicable.Value()
}

// mayMatch takes an entry of patches, or of patchesStrategicMerge, where the whole entry is the patch.
func mayMatch(r *render.Recipe, patch model.Value) bool {
	if patch.Find("target").Exists() {
		return true // a selector is allowed to match nothing
	}
	whole, _ := manifest.ToJSON(patch) // a patch that cannot be read matches nothing
	text := cmp.Or(patch.Find("patch").Text(), string(whole))
	return len(parseGeneratedText(r, "patch.yaml", []byte(text))) > 0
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
	return model.EditedCopy(o, func(root *yaml.Node) { manifest.SetAt(root, removedPath, nil) })
}
