package check

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var (
	wrongTypeSeed  = flag.String("wrong-type-seed", "1", "seed of the sample of nodes that get another type")
	wrongTypeCount = flag.Int("wrong-types", 100, "size of that sample")
)

// otherTypes take the place of a node. The lengths of the lists differ, because kyaml reads a list as keys and values.
var otherTypes = []string{"null", "7", "text", "[a]", "[{a: b}, {c: d}]", "{a: [b]}"}

// mistype is a text in which one node has another type.
type mistype struct{ name, file, text string }

// mistypesOf replaces each node of a document, also in the documents that it holds as text, such as a patch.
func mistypesOf(t *testing.T, name, text string) []mistype {
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &document))

	var all []mistype
	var visit func(n *yaml.Node, path string)
	visit = func(n *yaml.Node, path string) {
		original := *n
		add := func(name string, replacement yaml.Node) {
			*n = replacement
			edited, err := yaml.Marshal(&document)
			require.NoError(t, err)
			all, *n = append(all, mistype{name: name, text: string(edited)}), original
		}
		for _, other := range otherTypes {
			var replacement yaml.Node
			require.NoError(t, yaml.Unmarshal([]byte(other), &replacement))
			add(path+"="+other, *replacement.Content[0])
		}
		if n.Style == yaml.LiteralStyle {
			for _, inner := range mistypesOf(t, path+"|", n.Value) {
				add(inner.name, yaml.Node{Kind: yaml.ScalarNode, Style: yaml.LiteralStyle, Value: inner.text})
			}
		}
		for i, child := range n.Content {
			if n.Kind == yaml.SequenceNode {
				visit(child, fmt.Sprintf("%s[%d]", path, i))
			} else if i%2 == 1 {
				visit(child, path+"."+n.Content[i-1].Value)
			}
		}
	}
	visit(document.Content[0], name)
	return all
}

// A panic that is not recovered ends this test too.
func TestNoNodeOfAnotherTypeCausesAPanic(t *testing.T) {
	repository, err := txtar.ParseFile("testdata/wrong_types.txtar")
	require.NoError(t, err)
	var all []mistype
	for _, file := range repository.Files {
		if filepath.Ext(file.Name) == ".yaml" && !strings.HasPrefix(file.Name, "chart/") {
			for _, m := range mistypesOf(t, file.Name+":", string(file.Data)) {
				m.file = file.Name
				all = append(all, m)
			}
		}
	}

	t.Chdir(t.TempDir())
	require.NoError(t, txtar.Write(repository, "."))
	fixture.CommitOnMain(t, ".")
	check := func(t *testing.T) program.Result {
		return program.Run(t, "check", "-f", ".", "--base-ref", "main", "--require-approval", "-o", "json")
	}
	unchanged := check(t)
	require.Equal(t, program.ExitOK, unchanged.Code, unchanged.Stdout+unchanged.Stderr)

	for _, m := range sweep.Shuffled(*wrongTypeSeed, all, func(m mistype) string { return m.name })[:min(*wrongTypeCount, len(all))] {
		t.Run(m.name, func(t *testing.T) {
			original := fixture.Read(t, m.file)
			t.Cleanup(func() { require.NoError(t, os.WriteFile(m.file, []byte(original), 0o600)) })
			require.NoError(t, os.WriteFile(m.file, []byte(m.text), 0o600))

			got := check(t)

			assert.NotRegexp(t, `internal error|panicked|crashed`, got.Stdout+got.Stderr)
		})
	}
}
