package kustomize

import (
	"encoding/json"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Shortcuts skip work of kustomize that cannot change the objects it builds.

// inlineBases gives a kustomization that names the files of its plain bases itself. Kustomize
// merges and sorts its whole transformer configuration twice for each base, which takes longer
// than reading a small one.
func (p *Plan) inlineBases(l *layer) *layer {
	rewritten := len(l.dropped)+len(l.supplied)+len(l.downloaded) > 0
	if rewritten || len(l.value.Get("resources").Items()) == 0 || p.uses("buildMetadata", "openapi") {
		return l
	}
	toRoot := "./"
	if dir := path.Dir(l.file); dir != "." {
		toRoot = strings.Repeat("../", strings.Count(dir, "/")+1)
	}
	resources := &yaml.Node{Kind: yaml.SequenceNode}
	for _, item := range l.value.Get("resources").Items() {
		files := p.plainBase(l, item.Text())
		if len(files) == 0 {
			resources.Content = append(resources.Content, item.Node())
		}
		for _, name := range files {
			resources.Content = append(resources.Content, manifest.String(toRoot+name))
		}
	}
	root := l.value.Node()
	manifest.Set(root, []string{"resources"}, resources)
	return &layer{value: checks.NewValue(root)}
}

// plainBase lists the files of a base that only names files. It is empty for any other resource.
func (p *Plan) plainBase(l *layer, ref string) []string {
	dir, err := p.tree.Resolve(path.Join(path.Dir(l.file), ref))
	if err != nil || !p.tree.IsDir(dir) {
		return nil
	}
	for up := l; up != nil; up = up.parent {
		if revision.Within(up.file, dir) {
			return nil // kustomize refuses a base around its user as a cycle
		}
	}
	file := File(p.tree, dir)
	i := slices.IndexFunc(p.layers, func(base *layer) bool { return base.file == file })
	if i < 0 || !p.layers[i].onlyListsResources() {
		return nil
	}
	var files []string
	for _, item := range p.layers[i].value.Get("resources").Items() {
		name := path.Join(dir, item.Text())
		if !p.tree.IsFile(name) {
			return nil
		}
		files = append(files, name)
	}
	return files
}

func (l *layer) onlyListsResources() bool {
	for key, v := range l.value.Fields() {
		switch {
		case key == "resources":
		case key == "apiVersion" && v.Text() == types.KustomizationVersion:
		case key == "kind" && v.Text() == types.KustomizationKind:
		default:
			return false
		}
	}
	return len(l.dropped) == 0
}

// marshalJSON gives what Resource.MarshalJSON does, if possible without its detour through YAML text.
func marshalJSON(r *resource.Resource) ([]byte, error) {
	node := r.YNode()
	if node == nil || node.Kind != yaml.MappingNode || !survivesEncoding(node) {
		return r.MarshalJSON()
	}
	var fields map[string]any
	if err := node.Decode(&fields); err != nil {
		return nil, err
	}
	return json.Marshal(fields)
}

// survivesEncoding reports whether a node is sure to keep its value when it is written as YAML
// and read again. One that a patch has left with a quoted style and the tag of a number does not.
func survivesEncoding(n *yaml.Node) bool {
	switch n.Kind {
	case yaml.MappingNode, yaml.SequenceNode:
		changes := slices.ContainsFunc(n.Content, func(child *yaml.Node) bool { return !survivesEncoding(child) })
		return !changes && n.Style&yaml.TaggedStyle == 0
	case yaml.ScalarNode:
		return scalarSurvives(n)
	}
	return false
}

func scalarSurvives(n *yaml.Node) bool {
	if n.Style&^(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) != 0 {
		return false
	}
	if strings.ContainsFunc(n.Value, func(r rune) bool { return r == utf8.RuneError || !unicode.IsPrint(r) }) {
		return false
	}
	switch n.Tag {
	case "!!str":
		return true
	case "!!int", "!!bool":
		return n.Style == 0
	case "":
		first, _ := utf8.DecodeRuneInString(n.Value)
		return unicode.IsLetter(first) // the encoder may quote a date or an empty value
	}
	return false
}
