package rendercheck

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	rendering "github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Renamed returns the removed object whose name differs from head's only in a hash, or nil.
func Renamed(head *rendering.Object, removed []*rendering.Object) *rendering.Object {
	var found []*rendering.Object
	for _, base := range removed {
		if base.Kind != head.Kind || base.Namespace != head.Namespace {
			continue
		}
		if len(render.Objects(outputWithIdentityOnly(base), outputWithIdentityOnly(head), versionKey)) > 0 { // they pair up
			found = append(found, base)
		}
	}
	if len(found) == 0 {
		return nil
	}

	// A cluster that does not prune has all earlier objects, so take the newest.
	return slices.MaxFunc(found, func(a, b *rendering.Object) int {
		return a.Find("metadata", "creationTimestamp").Time().Compare(b.Find("metadata", "creationTimestamp").Time())
	})
}

// outputWithIdentityOnly returns an output with only the object's kind, name and version, for pairing.
func outputWithIdentityOnly(o *rendering.Object) render.Output {
	root := &yaml.Node{Kind: yaml.MappingNode}
	manifest.SetAt(root, []string{"apiVersion"}, manifest.StringNode(o.APIVersion))
	manifest.SetAt(root, []string{"kind"}, manifest.StringNode(o.Kind))
	manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode(o.Name))
	if version, ok := o.Annotation(render.DefaultVersionKey); ok {
		manifest.SetAt(root, []string{"metadata", "annotations", render.DefaultVersionKey}, manifest.StringNode(version))
	}

	singleRender := render.Case{Renders: []render.Render{{{Root: model.NewValue(root)}}}}
	return singleRender.Merge(render.Options{Ignore: render.Globs{"/*"}})
}
