package kustomize

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// text rewrites a kustomization so that kustomize downloads and runs nothing. It removes entries such as
// remote bases and plugins, and names local files for what was downloaded or rendered in their place.
// Kustomize never sees the original file, in which its parser might find a URL that ours did not.
func (l *layer) text() ([]byte, error) {
	if !l.value.IsMap() {
		return nil, nil
	}
	root := l.localCopy(l.value)
	if len(l.suppliedResources) > 0 { // the files with what was downloaded or rendered
		resources := append(manifest.StringItems(model.NewValue(root).Find("resources")), l.suppliedResources...)
		manifest.SetAt(root, []string{"resources"}, &yaml.Node{Kind: yaml.SequenceNode, Content: lists.Map(resources, manifest.StringNode)})
	}

	// Kustomize refuses a kustomization in which nothing is left. Any field prevents that, so one without an
	// effect is added. With buildMetadata, there already is a field.
	mayLoseAllResources := len(l.field("resources").Items()) <= len(l.removedEntries)
	if mayLoseAllResources && !l.field("buildMetadata").Exists() {
		manifest.SetAt(root, []string{"metadata", "name"}, manifest.StringNode("empty"))
	}
	return manifest.ToJSON(model.NewValue(root))
}

// localCopy copies a part of the kustomization without its removed entries, and with local names for URLs.
func (l *layer) localCopy(v model.Value) *yaml.Node {
	if substitute, found := l.substitutes[v]; found {
		return manifest.StringNode(substitute)
	}
	nothingToRewrite := len(l.removedEntries) == 0 && len(l.substitutes) == 0
	if v.IsScalar() || nothingToRewrite {
		return v.Node()
	}
	out := &yaml.Node{Kind: yaml.SequenceNode}
	if v.IsMap() {
		out.Kind = yaml.MappingNode
	}
	for _, item := range v.Items() {
		if !slices.Contains(l.removedEntries, item) {
			out.Content = append(out.Content, l.localCopy(item))
		}
	}
	for key, field := range v.Fields() {
		if !slices.Contains(l.removedEntries, field) {
			out.Content = append(out.Content, manifest.StringNode(key), l.localCopy(field))
		}
	}
	// A ConfigMap or Secret generator gets a literal in place of each file that is missing or remote.
	if extra := l.placeholderLiterals[v]; extra != nil {
		literals := lists.Map(append(manifest.StringItems(v.Get("literals")), extra...), manifest.StringNode)
		manifest.SetAt(out, []string{"literals"}, &yaml.Node{Kind: yaml.SequenceNode, Content: literals})
	}
	return out
}
