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

// planInstance adds the step that outputs what the Flux Operator generates from spec.sync of a
// FluxInstance: a source and a Kustomization, after its patches. The controllers are left out.
func planInstance(r *render.Recipe) {
	def := r.Definition()
	spec := def.Find("spec")
	r.NoteUnmodeled(def, spec, fluxInstanceFields)
	sync := spec.Find("sync")
	if !sync.Exists() {
		return
	}
	r.Content = manifest.Definitions
	r.RecordField(sync, "interval", "pullSecret", "provider")
	r.RecordField(spec.Find("kustomize"))
	// Claim the synced folder for this unit, since it distinguishes the management clusters of a repository.
	if root, found := r.Graph.RootOf(sync.Find("path").Text()); found {
		s := &render.Source{Root: root, Own: true}
		r.ClaimFolder(s, s.Path(sync.Find("path").Text()))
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
		at := def.At(sync)
		for _, o := range objects {
			o = manifest.EditedCopy(o, func(root *yaml.Node) { setPosition(root, at) })
			o.Origin = model.Origin{File: at.File}
			out.Objects = append(out.Objects, &render.Object{Object: o})
		}
	})
}

// patchesSync reports whether a patch may apply to the source or the Kustomization.
func patchesSync(patch model.Value) bool {
	return patch.Find("target").Exists() || strings.Contains(patch.Find("patch").Text(), ".toolkit.fluxcd.io/v")
}

// syncObjects makes the objects that the operator generates from spec.sync.
func syncObjects(instance *render.Object) []*model.Object {
	sync := instance.Find("spec", "sync")
	name, kind := cmp.Or(sync.Find("name").Text(), instance.Namespace), cmp.Or(sync.Find("kind").Text(), "GitRepository")
	object := func(group, kind string, fields [][2]string) *model.Object {
		var o kustomization.Overlay
		for _, field := range append([][2]string{{"apiVersion", group + "/v1"}, {"kind", kind}, {"metadata.name", name}, {"metadata.namespace", instance.Namespace}}, fields...) {
			o.Set(manifest.StringNode(field[1]), strings.Split(field[0], ".")...)
		}
		if group == manifest.Kustomization.Group {
			o.Set(&yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true"}, "spec", "prune")
		}
		return model.NewObject(o.Node(), model.Origin{})
	}
	url, ref := "spec.url", "spec.ref.name"
	switch kind {
	case "OCIRepository":
		ref = "spec.ref.tag"
	case "Bucket":
		url, ref = "spec.endpoint", "spec.bucketName"
	}
	return []*model.Object{
		object(wellknown.FluxSourceGroup, kind, [][2]string{{"spec.interval", "1m0s"}, {url, sync.Find("url").Text()}, {ref, sync.Find("ref").Text()}}),
		object(manifest.Kustomization.Group, manifest.Kustomization.Kind, [][2]string{
			{"spec.interval", "10m0s"}, {"spec.path", sync.Find("path").Text()}, {"spec.sourceRef.kind", kind}, {"spec.sourceRef.name", name},
		}),
	}
}

// setPosition gives a generated tree the position of what it is generated from.
func setPosition(n *yaml.Node, at model.Position) {
	n.Line, n.Column = at.Line, at.Column
	for _, child := range n.Content {
		setPosition(child, at)
	}
}
