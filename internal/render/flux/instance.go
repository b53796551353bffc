package flux

import (
	"cmp"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Instance says how to plan a FluxInstance of the Flux Operator.
var Instance = render.Kind{Plan: planInstance}

// planInstance fills in the recipe of a FluxInstance: the inputs that show whether it changes, and a step that
// renders it later. The output is what the Flux Operator generates from spec.sync: a source and a
// Kustomization, after its patches. The controllers are left out.
func planInstance(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	r.NoteUnmodeled(def, spec, fluxInstanceFields) // rendering ignores any other field, so an edit of one is reported
	syncSpec := spec.Find("sync")
	if !syncSpec.Exists() {
		return
	}
	r.Content = manifest.Definitions // the output has only Flux objects
	ignoredFields := []string{"interval", "pullSecret", "provider"}
	r.RecordField(syncSpec, ignoredFields...)
	r.RecordField(spec.Find("kustomize"))

	// The synced folder, such as clusters/prod, tells this management cluster from the repository's others.
	syncPath := syncSpec.Find("path").Text()
	if root, found := r.RootOf(syncPath); found {
		thisRepository := &render.Source{Root: root, Own: true}
		r.ClaimFolder(thisRepository, thisRepository.Path(syncPath))
	}

	r.AddStep(func(out *render.Output) {
		objects := syncObjects(def)
		if patches := lists.Filter(spec.Find("kustomize", "patches").Items(), patchesSync); len(patches) > 0 {
			var options kustomization.Overlay
			options.Extend("patches", lists.Map(patches, model.Value.Node))
			var err *manifest.Error
			objects, err = postRender(r, objects, options.Value())
			if err != nil {
				err.Position = def.At(spec.Find("kustomize"))
				out.Gaps = append(out.Gaps, render.BrokenGap(err))
				return
			}
		}

		// The objects are in no file, so findings about them point to spec.sync.
		at := def.At(syncSpec)
		for _, o := range objects {
			o = model.EditedCopy(o, func(root *yaml.Node) { manifest.SetPosition(root, at.Line, at.Column) })
			o.Origin = model.Origin{File: at.File}
			out.Objects = append(out.Objects, &render.Object{Object: o})
		}
	})
}

// patchesSync reports whether a patch may apply to the source or the Kustomization.
func patchesSync(patch model.Value) bool {
	return patch.Find("target").Exists() || strings.Contains(patch.Find("patch").Text(), ".toolkit.fluxcd.io/v")
}

// syncObjects makes the source and the Kustomization that the operator generates from spec.sync.
func syncObjects(instance *render.Object) []*model.Object {
	syncSpec := instance.Find("spec", "sync")
	name := cmp.Or(syncSpec.Find("name").Text(), instance.Namespace)
	sourceKind := cmp.Or(syncSpec.Find("kind").Text(), "GitRepository")

	urlField, refField := "spec.url", "spec.ref.name"
	switch sourceKind {
	case "OCIRepository":
		refField = "spec.ref.tag"
	case "Bucket":
		urlField, refField = "spec.endpoint", "spec.bucketName"
	}
	source := newManifest(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: sourceKind}, instance.Namespace, name)
	setText(source, "spec.interval", "1m0s")
	setText(source, urlField, syncSpec.Find("url").Text())
	setText(source, refField, syncSpec.Find("ref").Text())

	k := newManifest(manifest.Kustomization, instance.Namespace, name)
	setText(k, "spec.interval", "10m0s")
	setText(k, "spec.path", syncSpec.Find("path").Text())
	setText(k, "spec.sourceRef.kind", sourceKind)
	setText(k, "spec.sourceRef.name", name)
	k.Set(&yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true"}, "spec", "prune")

	return []*model.Object{model.NewObject(source.Node(), model.Origin{}), model.NewObject(k.Node(), model.Origin{})}
}

func newManifest(kind model.GroupKind, namespace, name string) *kustomization.Overlay {
	document := new(kustomization.Overlay)
	setText(document, "apiVersion", kind.Group+"/v1")
	setText(document, "kind", kind.Kind)
	setText(document, "metadata.name", name)
	setText(document, "metadata.namespace", namespace)
	return document
}

func setText(document *kustomization.Overlay, fieldPath, text string) {
	document.Set(manifest.StringNode(text), strings.Split(fieldPath, ".")...)
}
