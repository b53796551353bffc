package render_test

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// clone makes a repository whose tag v1.0.0 has another pools/origin than its work tree.
func clone(t *testing.T) (dir, commit string) {
	t.Helper()
	dir = t.TempDir()
	require.NoError(t, os.CopyFS(dir, pipelinetest.Tree(file("pools/origin", "commit"))))
	for _, command := range []string{"init -q", "add .", "-c user.name=test -c user.email=test@example.com commit -qm first", "tag v1.0.0", "branch topic"} {
		_, err := git.Run(t.Context(), dir, strings.Fields(command)...)
		require.NoError(t, err)
	}
	id, err := git.Run(t.Context(), dir, "rev-parse", "HEAD")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(dir+"/pools/origin", []byte("copy"), 0o600))
	return dir, strings.TrimSpace(id)
}

func TestWhichFilesStandForASource(t *testing.T) {
	dir, commit := clone(t)
	const registry = "oci://registry.example.com/a"
	var (
		plain     = repository{}
		cloned    = repository{gitDir: dir}
		withURL   = repository{remotes: []string{fleetURL}}
		knownURL  = repository{remotes: []string{fleetURL}, files: file("app.yaml", argoApp("u", fleetURL, "pools"))}
		copied    = repository{remote: &render.Remote{Local: map[string]string{fetch.NormalizeURL(otherURL): dir}}}
		artifacts = repository{remote: serving(t, file("pools/origin", "download"))}
		server    = repository{remote: &render.Remote{Git: func(context.Context, string, string) (string, string, error) { return dir, commit, nil }}}
	)
	type source = render.GitSource
	for name, tc := range map[string]struct {
		repo       repository
		source     source
		path, want string
	}{
		"the work tree, if it has the path":             {plain, source{URL: otherURL}, "pools", "work tree, own"},
		"or if the other revision has it":               {repository{input: render.Input{Other: pipelinetest.Tree(file("old/a"))}}, source{URL: otherURL}, "old", "work tree, own"},
		"nothing, if neither has":                       {plain, source{URL: otherURL}, "absent", "nothing"},
		"the work tree for a remote, with any path":     {withURL, source{URL: fleetURL}, "absent", "work tree, own"},
		"nothing for a URL that is known to be another": {knownURL, source{URL: otherURL}, "pools", "nothing"},
		"the root, while no URL is known":               {plain, source{URL: otherURL}, ".", "work tree, own"},
		"not the root for another URL":                  {withURL, source{URL: otherURL}, ".", "nothing"},
		"the root for the source of flux bootstrap":     {withURL, source{Name: "flux-system"}, ".", "work tree, own"},
		"not the root for an artifact":                  {plain, source{URL: registry}, ".", "nothing"},
		"a tag of the clone":                            {cloned, source{URL: fleetURL, Ref: "v1.0.0"}, "pools", "commit, own, exact"},
		"a commit of the clone":                         {cloned, source{URL: fleetURL, Ref: commit}, "pools", "commit, own, exact"},
		"the work tree for a branch of the clone":       {cloned, source{URL: fleetURL, Ref: "topic"}, "pools", "work tree, own"},
		"the work tree for a branch named as a tag":     {cloned, source{URL: fleetURL, Ref: "v1.0.0", Branch: true}, "pools", "work tree, own"},
		"the work tree for a tag that cannot be had":    {cloned, source{URL: fleetURL, Ref: "v2.0.0"}, "pools", "work tree, own"},
		"no tag of the clone for another repository":    {cloned, source{URL: otherURL, Ref: "v1.0.0"}, "absent", "nothing"},
		"a download of a version of this repository":    {server, source{URL: fleetURL, Ref: "v2.0.0"}, "pools", "commit, own, exact"},
		"no download of what may be a branch of it":     {server, source{URL: fleetURL, Ref: "topic"}, "pools", "work tree, own"},
		"no download of a branch named as a version":    {server, source{URL: fleetURL, Ref: "v2.0.0", Branch: true}, "pools", "work tree, own"},
		"a download of another repository":              {server, source{URL: otherURL}, "absent", "commit, exact"},
		"no download without a URL":                     {server, source{Name: "shared"}, "absent", "nothing"},
		"a download of an exact artifact":               {artifacts, source{URL: registry, Ref: "1.0.0"}, "pools", "download, own, exact"},
		"the work tree for a range of artifacts":        {artifacts, source{URL: registry, Ref: "semver:1.x"}, "pools", "work tree, own"},
		"a download for a range of git tags":            {server, source{URL: fleetURL, Ref: "semver:1.x"}, "pools", "commit, own, exact"},
		"a local copy for a branch":                     {copied, source{URL: otherURL, Ref: "HEAD"}, "pools", "copy"},
		"a tag of a local copy":                         {copied, source{URL: otherURL, Ref: "v1.0.0"}, "pools", "commit, exact"},
		"the work tree, if it is the local copy":        {repository{remote: copied.remote, gitDir: dir}, source{URL: otherURL}, "absent", "work tree, own"},
	} {
		t.Run(name, func(t *testing.T) {
			tc.repo.files += file("probe.yaml", probe) + file("pools/origin", "work tree")
			s, err := tc.repo.recipe(t).Open(tc.source, tc.path)
			if tc.want == "nothing" {
				assert.ErrorContains(t, err, "is not in this repository")
				return
			}
			require.NoError(t, err)
			origin, err := s.Tree.ReadFile("pools/origin")
			require.NoError(t, err)
			got := strings.TrimSpace(string(origin))
			if s.Own {
				got += ", own"
			}
			if s.Exact() {
				got += ", exact"
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestDigestsOfASource(t *testing.T) {
	application := file("app.yaml", pipelinetest.Object(manifest.Application, "name: u", "source: {repoURL: '"+otherURL+"', targetRevision: main, path: pools}"))
	t.Run("another repository", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), application, map[string]pipelinetest.Edit{
			"its URL":                            {Old: "team/other", New: "team/third", Want: pipelinetest.ChangesBoth},
			"the spelling of its URL":            {Old: "team/other", New: "team/other.git", Want: pipelinetest.KeepsBoth},
			"its path":                           {Old: "pools", New: "moved", Want: pipelinetest.ChangesBoth},
			"its revision":                       {Old: "main", New: "v1.0.0", Want: pipelinetest.ChangesBoth},
			"another name of the default branch": {Old: "main", New: "master", Want: pipelinetest.KeepsBoth},
			"no revision for the default branch": {Old: "main", New: "''", Want: pipelinetest.KeepsBoth},
		})
	})
	t.Run("this repository", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), application+file("pools/a.yaml", anyPool), map[string]pipelinetest.Edit{
			"its branch":  {Old: "main", New: "topic", Want: pipelinetest.KeepsBoth},
			"its content": {Old: "replicas: 1", New: "replicas: 2", Want: pipelinetest.ChangesBoth},
		})
	})
}

func TestWhenAMissingFolderIsAGap(t *testing.T) {
	withFolder := pipelinetest.Tree(file("pools/a.yaml", anyPool))
	for name, tc := range map[string]struct {
		input render.Input
		label string
		want  bool
	}{
		"if no revision has it":           {render.Input{Prefix: "main:", Other: pipelinetest.Tree("")}, "", true},
		"if the change removes it":        {render.Input{Other: withFolder}, "", true},
		"not in the base, if it is added": {render.Input{Prefix: "main:", Other: withFolder}, "", false},
		"in a tag, even if it is added":   {render.Input{Prefix: "main:", Other: withFolder}, "v1:", true},
	} {
		t.Run(name, func(t *testing.T) {
			r := repository{files: file("u.yaml", probe), input: tc.input}.recipe(t)
			s := r.Graph.WorkTree()
			s.Label = tc.label
			_, ok := r.Folder(s, "pools")
			assert.False(t, ok)
			assert.Equal(t, tc.want, len(r.RunSteps().Gaps) > 0)
		})
	}
}

func TestHowASourceShowsItsFiles(t *testing.T) {
	for name, tc := range map[string]struct{ label, file, want string }{
		"a file of the revision as it is": {"", "a.yaml", "a.yaml"},
		"another after its label":         {"v1:", "a.yaml", render.External + "v1:a.yaml"},
		"no second label":                 {"v1:", render.External + "v2:a.yaml", render.External + "v2:a.yaml"},
		"no label without a file":         {"v1:", "", ""},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, (&render.Source{Label: tc.label}).Show(tc.file)) })
	}
}

func TestAPathStaysBelowTheRootOfItsSource(t *testing.T) {
	assert.Equal(t, "fleet/pools", (&render.Source{Root: "fleet"}).Path("../../pools"))
}
