package cases

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unobserved makes a manifest of a Cluster, and reports whether people would write the object.
func (f *fleet) unobserved(doc *yaml.Node) bool {
	for _, path := range [][]string{{"status"}, {"spec", "controlPlaneRef"}, {"spec", "infrastructureRef"}, {"metadata", "resourceVersion"}} {
		of := get(doc, path[:len(path)-1]...)
		if i := slices.IndexFunc(of.Content, func(n *yaml.Node) bool { return n.Value == path[len(path)-1] }); i >= 0 {
			of.Content = slices.Delete(of.Content, i, i+2)
		}
	}
	kind := get(doc, "kind").Value
	return strings.HasPrefix(kind, "Cluster") || strings.HasSuffix(kind, "Template")
}

// edit changes one place of a manifest.
func (f *fleet) edit(doc *yaml.Node) {
	var places []*yaml.Node
	var collect func(*yaml.Node)
	collect = func(n *yaml.Node) {
		places = append(places, n)
		for i, child := range n.Content {
			if n.Kind != yaml.MappingNode || i%2 == 1 {
				collect(child)
			}
		}
	}
	collect(doc)
	place, other := one(f, places[1:]...), one(f, places...)
	if patches := lists.Filter(places, func(n *yaml.Node) bool { return strings.Contains(n.Value, "{{") }); len(patches) > 0 && f.odds(50) {
		one(f, patches...).SetString(one(f, "{{ .builtin.cluster.name }}", "{{ .builtin.machineDeployment.name }}-{{ .builtin.cluster.namespace }}", "{{ .builtin.machineDeployment.replicas }}",
			`{{ if eq .builtin.cluster.name "two" }}a{{ else }}b{{ end }}`, `{{ if gt (len .builtin.machineDeployment.topologyName) 4 }}a{{ else }}b{{ end }}`, "{{ .builtin.controlPlane.version }}", "{{ .builtin }}", "a{{/**/}}", "b{{/**/}}"))
		return
	}
	values := []string{"", "null", "0", "4", "-1", "true", "[]", "{}", "v1.32.4", "v1.31.4", "v1.33.0", "1.32", `"5"`, "default", "two", "{{ .builtin.cluster.name }}", "2026-09-20T10:00:00Z", `"a\tb"`, "x: y"}
	switch n := len(place.Content); {
	case place.Kind == yaml.MappingNode && n > 0 && f.odds(20):
		place.Content[f.IntN(n)&^1].SetString(one(f, "name", "replicas", "version", "default", "other"))
	case n > 1 && f.odds(30):
		i := f.IntN(n) &^ 1 // a key with its value, or two items
		place.Content = append(place.Content[:i:i], place.Content[min(i+2, n):]...)
	case n > 0 && f.odds(30):
		place.Content = append(place.Content, clone(place).Content[n-min(n, 2):]...)
	case n > 3 && f.odds(50):
		place.Content = append(place.Content[2:n:n], place.Content[:2]...)
	case f.odds(30):
		*place = *clone(other)
	default:
		var value yaml.Node
		if err := yaml.Unmarshal([]byte(one(f, values...)), &value); err == nil && len(value.Content) > 0 {
			*place = *value.Content[0]
		}
	}
}

func clone(n *yaml.Node) *yaml.Node {
	out := *n
	out.Content = nil
	for _, child := range n.Content {
		out.Content = append(out.Content, clone(child))
	}
	return &out
}

// quote makes JSON of a manifest in braces.
func quote(n *yaml.Node) {
	if tag := n.ShortTag(); n.Kind == yaml.ScalarNode && !slices.Contains([]string{"!!int", "!!bool", "!!null"}, tag) {
		n.SetString(n.Value)
		n.Style = yaml.DoubleQuotedStyle
	}
	for i, child := range n.Content {
		if quote(child); n.Kind == yaml.MappingNode && i%2 == 0 {
			child.Tag, child.Style = "!!str", yaml.DoubleQuotedStyle
		}
	}
}

// get follows keys; what is not there is empty.
func get(n *yaml.Node, keys ...string) *yaml.Node {
	for _, key := range keys {
		next := &yaml.Node{}
		for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
			if next.Kind == 0 && n.Content[i].Value == key {
				next = n.Content[i+1]
			}
		}
		n = next
	}
	return n
}

// set writes a text where maps lead to it, or nothing does.
func set(n *yaml.Node, text string, keys ...string) {
	for _, key := range keys {
		if n.Kind == 0 {
			n.Kind = yaml.MappingNode
		}
		if n.Kind != yaml.MappingNode {
			return
		}
		next := get(n, key)
		if next.Kind == 0 {
			n.Content = append(n.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: key}, next)
		}
		n = next
	}
	*n = yaml.Node{}
	n.SetString(text)
}

func documents(t *testing.T, path string) (out []*yaml.Node) {
	require.NoError(t, filepath.WalkDir(path, func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := os.ReadFile(name)
		for dec := yaml.NewDecoder(bytes.NewReader(text)); err == nil; {
			var doc yaml.Node
			if err = dec.Decode(&doc); err == nil && len(doc.Content) > 0 && doc.Content[0].Kind == yaml.MappingNode {
				out = append(out, doc.Content[0])
			}
		}
		return nil // what cannot be read ends a file
	}))
	return out
}
