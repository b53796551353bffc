// Package pipelinetest makes revisions and units from text, for the tests of the stages.
package pipelinetest

import (
	"fmt"
	"path"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Tree reads files in txtar format. A later file replaces an earlier one of its name.
func Tree(text string) *revision.Tree {
	files := map[string][]byte{}
	for _, f := range txtar.Parse([]byte(text)).Files {
		files[f.Name] = f.Data
	}
	return revision.FromFiles(files)
}

// Options parse objects of every kind.
func Options() pipeline.Options {
	options, _ := source.Options{Namespace: "default"}.Pipeline()
	return options
}

// Store is an empty store with that parser.
func Store() *manifest.Store { return &manifest.Store{Parse: Options().Parse} }

// Units renders all units of a repository in txtar format.
func Units(t testing.TB, options pipeline.Options, text string) []*render.Unit {
	t.Helper()
	g, err := options.Renderer().Graph(t.Context(), render.Input{Tree: Tree(text), Paths: []string{"."}, Variables: map[string]string{}})
	require.NoError(t, err)
	side := pipeline.Side{Graphs: []*render.Graph{g}}
	require.NoError(t, side.Render(func(*render.Unit) bool { return true }))
	return side.Units()
}

// Object writes a manifest. Metadata and spec are the content of flow mappings.
func Object(gk checks.GroupKind, metadata, spec string) string {
	return fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {%s}\nspec: {%s}\n", path.Join(gk.Group, "v1"), gk.Kind, metadata, spec)
}

// Pool is the kind of the objects that tests deliver.
var Pool = checks.GroupKind{Group: manifest.ClusterAPI, Kind: "MachineDeployment"}
