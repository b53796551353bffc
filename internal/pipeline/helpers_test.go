package pipeline_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	files "github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

var (
	web = pipelinetest.Object(model.GroupKind{Group: "apps", Kind: "Deployment"}, "name: web", "replicas: 1")

	editImage   = [2]string{"image: one", "image: two"}
	editReadme  = [2]string{"our fleet", "the fleet"}
	editVersion = [2]string{"v1.33.0", "v1.34.0"}
)

// file writes one file in txtar format.
var file = pipelinetest.File

// kustomized writes a folder with a kustomization of some objects.
func kustomized(folder string, objects ...string) string {
	return file(folder+"/kustomization.yaml", "resources: [objects.yaml]") + file(folder+"/objects.yaml", objects...)
}

func fluxKustomization(name, spec string) string {
	return pipelinetest.Object(manifest.Kustomization, "name: "+name, "sourceRef: {kind: GitRepository, name: flux-system}, "+spec)
}

func replaced(t *testing.T, text string, edit [2]string) string {
	t.Helper()
	require.Contains(t, text, edit[0])
	return strings.Replace(text, edit[0], edit[1], 1)
}

func ref(gk model.GroupKind, name string) model.Reference {
	return model.Reference{GroupKind: gk, Namespace: "default", Name: name}
}

func names(objects []*model.Object) []string {
	return lists.Map(objects, func(o *model.Object) string { return o.Name })
}

// dump reads manifests as they come from standard input.
func dump(t *testing.T, text string) *pipeline.Side {
	t.Helper()
	s, err := files.Load(t.Context(), files.Options{Filenames: []string{"-"}, Stdin: strings.NewReader(text), Namespace: "default"})
	require.NoError(t, err)
	return &pipeline.Side{Plain: s}
}

// compared compares two revisions of a repository.
func compared(t *testing.T, before, after string, mode pipeline.Mode) *pipeline.Change {
	t.Helper()
	return comparedBelow(t, ".", before, after, mode)
}

// comparedBelow compares two revisions of a repository, of which one folder is selected.
func comparedBelow(t *testing.T, folder, before, after string, mode pipeline.Mode) *pipeline.Change {
	t.Helper()
	revisions, err := pipeline.RevisionsBelow(t.Context(), pipelinetest.Options(), pipelinetest.Tree(after), pipelinetest.Tree(before), folder)
	require.NoError(t, err)
	change, err := revisions.Compare(mode)
	require.NoError(t, err)
	return change
}

func comparedSides(t *testing.T, head, base *pipeline.Side, mode pipeline.Mode) *pipeline.Change {
	t.Helper()
	change, err := pipeline.Compare(head, base, mode)
	require.NoError(t, err)
	return change
}

// inFolder makes a new folder with some files the working directory.
func inFolder(t *testing.T, text string) string {
	t.Helper()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	t.Chdir(dir)
	write(t, text)
	return dir
}

// inRepository is inFolder with a commit of the files.
func inRepository(t *testing.T, text string) string {
	t.Helper()
	dir := inFolder(t, text)
	git(t, "init", "-q")
	commit(t)
	return dir
}

func write(t *testing.T, text string) {
	t.Helper()
	for _, f := range txtar.Parse([]byte(text)).Files {
		writeFile(t, f.Name, f.Data)
	}
}

func writeFile(t *testing.T, name string, data []byte) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
	require.NoError(t, os.WriteFile(name, data, 0o644))
}

func git(t *testing.T, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "git", append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return strings.TrimSpace(string(out))
}

func commit(t *testing.T) {
	t.Helper()
	git(t, "add", ".")
	git(t, "commit", "-qm", "change")
}

// named gives the options of "-f" for each name.
func named(filenames ...string) files.Options {
	return files.Options{Filenames: filenames, Recursive: true, Namespace: "default", Variables: files.NewVariables()}
}

func load(t *testing.T, o files.Options) (*pipeline.Side, error) {
	options, in := o.Pipeline()
	return pipeline.Load(t.Context(), options, in)
}

// loadAs loads an input of which the stream has a given result.
func loadAs(t *testing.T, o files.Options, streamed pipeline.Streamed) (*pipeline.Side, error) {
	options, in := o.Pipeline()
	in.Stream = func(context.Context) (pipeline.Streamed, error) { return streamed, nil }
	return pipeline.Load(t.Context(), options, in)
}

// poolFiles lists the file of each selected pool.
func poolFiles(s *pipeline.Side) []string {
	return lists.Map(s.Snapshot().Every(pipelinetest.Pool), func(o *model.Object) string { return o.Origin.File })
}
