// Package pipelinetest makes revisions and units from text, for the tests of the stages.
package pipelinetest

import (
	"fmt"
	"os/exec"
	"path"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// Side reads a folder in txtar format, as check does.
func Side(t testing.TB, text string) *pipeline.Side {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, txtar.Write(txtar.Parse([]byte(text)), dir))
	options, in := inputOf(dir)
	side, err := pipeline.Load(t.Context(), options, in)
	require.NoError(t, err)
	return side
}

// Revisions commits one repository in txtar format, and makes another its work tree.
func Revisions(t testing.TB, before, after string) *pipeline.Revisions {
	t.Helper()
	dir := t.TempDir()
	git := func(args ...string) {
		cmd := exec.CommandContext(t.Context(), "git", append([]string{"-C", dir, "-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	require.NoError(t, txtar.Write(txtar.Parse([]byte(before)), dir))
	git("init", "-q")
	git("add", ".")
	git("commit", "-qm", "before")
	git("rm", "-rq", ".")
	require.NoError(t, txtar.Write(txtar.Parse([]byte(after)), dir))
	options, in := inputOf(dir)
	revisions, err := pipeline.LoadRevisions(t.Context(), options, in, in, "HEAD")
	require.NoError(t, err)
	return revisions
}

func inputOf(dir string) (pipeline.Options, pipeline.Input) {
	return source.Options{Filenames: []string{dir}, Recursive: true, Namespace: "default", Variables: source.NewVariables()}.Pipeline()
}

// Object writes a manifest. Metadata and spec are the content of flow mappings.
func Object(gk model.GroupKind, metadata, spec string) string {
	return fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {%s}\nspec: {%s}\n", path.Join(gk.Group, "v1"), gk.Kind, metadata, spec)
}

// Pool is the kind of the objects that tests deliver.
var Pool = model.MachineDeploymentKind
