package pipeline_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	files "github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// loadRendered loads paths as if one of them had a kustomization.
func loadRendered(t *testing.T, o files.Options) (*pipeline.Side, error) {
	sources := lists.Map(o.Filenames, func(name string) *pipeline.Source { return &pipeline.Source{Name: name} })
	return loadAs(t, o, pipeline.Streamed{Objects: model.NewBuilder().Snapshot(), Unrendered: true, Sources: sources})
}

func TestWhichPathsAreInOneRepository(t *testing.T) {
	inFolder(t, file("one/.git/HEAD")+file("one/a/pool.yaml")+file("one/nested/.git", "gitdir: elsewhere")+file("two/.git/HEAD")+file("loose/pool.yaml"))
	require.NoError(t, os.Symlink(filepath.Join("one", "a"), "link"))
	for name, tc := range map[string]struct {
		paths []string
		want  bool
	}{
		"the root and a file below it":         {[]string{"one", "one/a/pool.yaml"}, true},
		"a path that does not exist":           {[]string{"one", "one/b/pool.yaml"}, true},
		"a link into the repository":           {[]string{"one", "link"}, true},
		"a missing file behind such a link":    {[]string{"one", "link/missing.yaml"}, true},
		"not two repositories":                 {[]string{"one", "two"}, false},
		"not a repository inside another":      {[]string{"one", "one/nested"}, false},
		"not a path outside of the repository": {[]string{"one", "loose"}, false},
		"not paths without a repository":       {[]string{"loose", "loose/pool.yaml"}, false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, pipeline.SameRepository(tc.paths...)) })
	}
}

func TestWhichFilesAPathSelects(t *testing.T) {
	top := filepath.ToSlash(inRepository(t, file("top.yaml", pool("top", ""))+file("clusters/a.yaml", pool("a", ""))+file("clusters/.hidden.yaml", pool("hidden", ""))+
		file("clusters/prod/b.yaml", pool("b", ""))+file("other/c.yaml", pool("c", ""))+file(".gitignore", "build/")+file("build/d.yaml", pool("d", ""))))
	for name, tc := range map[string]struct {
		cwd             string
		paths, ignore   []string
		flat, following bool
		// context are the files that are read although they are not selected.
		selected, context []string
	}{
		"a folder selects all below it":       {paths: []string{"clusters"}, selected: []string{"clusters/a.yaml", "clusters/prod/b.yaml"}},
		"a file selects itself":               {paths: []string{"clusters/a.yaml"}, selected: []string{"clusters/a.yaml"}},
		"several paths":                       {paths: []string{"top.yaml", "other"}, selected: []string{"top.yaml", "other/c.yaml"}},
		"a path is cleaned":                   {paths: []string{"./other/"}, selected: []string{"other/c.yaml"}},
		"a glob skips hidden files":           {paths: []string{"clusters/*.yaml"}, selected: []string{"clusters/a.yaml"}},
		"a glob is named as it was typed":     {cwd: "other", paths: []string{"../clusters/*/*.yaml"}, selected: []string{"../clusters/prod/b.yaml"}},
		"names start at the working folder":   {cwd: "clusters", paths: []string{"."}, selected: []string{"a.yaml", "prod/b.yaml"}},
		"--ignore starts at the named folder": {paths: []string{"clusters"}, ignore: []string{"prod/*"}, selected: []string{"clusters/a.yaml"}},
		"--ignore does not start above it":    {paths: []string{"clusters/prod"}, ignore: []string{"prod/*"}, selected: []string{"clusters/prod/b.yaml"}},
		"a named folder that git ignores":     {paths: []string{"build"}, selected: []string{"build/d.yaml"}},

		"without --recursive, subfolders are context": {
			paths: []string{"clusters"}, flat: true, selected: []string{"clusters/a.yaml"}, context: []string{"clusters/prod/b.yaml"},
		},
		"without --recursive, a file selects itself": {paths: []string{"top.yaml"}, flat: true, selected: []string{"top.yaml"}},
		"the context lacks what git ignores": {
			paths: []string{"clusters"}, following: true, selected: []string{"clusters/a.yaml", "clusters/prod/b.yaml"}, context: []string{"top.yaml", "other/c.yaml"},
		},
		"the context is named from the working folder": {
			cwd: "clusters", paths: []string{"."}, following: true, selected: []string{"a.yaml", "prod/b.yaml"}, context: []string{"../top.yaml", "../other/c.yaml"},
		},
		"the context of an absolute path is absolute": {
			paths: []string{top + "/clusters"}, following: true,
			selected: []string{top + "/clusters/a.yaml", top + "/clusters/prod/b.yaml"}, context: []string{top + "/top.yaml", top + "/other/c.yaml"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filepath.Join(top, tc.cwd))
			o := named(tc.paths...)
			o.Recursive, o.Follow, o.Ignore = !tc.flat, tc.following, tc.ignore
			side, err := loadRendered(t, o)
			require.NoError(t, err)
			assert.ElementsMatch(t, tc.selected, poolFiles(side))
			assert.ElementsMatch(t, tc.context, lists.FilterMap(side.Units(), func(u *render.Unit) (string, bool) { return u.File, !u.Selected }))
		})
	}

	t.Run("without --recursive, a folder selects itself but no subfolder", func(t *testing.T) {
		o := named("clusters")
		o.Recursive = false
		side, err := loadRendered(t, o)
		require.NoError(t, err)
		assert.True(t, side.Graphs[0].Selected("clusters"))
		assert.False(t, side.Graphs[0].Selected("clusters/prod"))
	})

	for name, missing := range map[string]string{"a missing file": "absent.yaml", "a glob without a match": "clusters/*.json", "a malformed glob": "clusters/["} {
		t.Run(name+" is an error", func(t *testing.T) {
			_, err := loadRendered(t, named(missing))
			require.ErrorIs(t, err, fs.ErrNotExist)
			assert.EqualError(t, err, missing+": no such file or directory")
		})
	}
}

func TestWhereThePathsOfFluxAndArgoCDMayStart(t *testing.T) {
	top := inFolder(t, file("repository/.git/HEAD")+file("repository/team/prod/a.yaml", workers)+file("repository/other/a.yaml", workers)+file("loose/prod/a.yaml", workers))
	loose := strings.TrimPrefix(filepath.ToSlash(top[len(filepath.VolumeName(top)):]), "/") + "/loose"
	for name, tc := range map[string]struct {
		cwd, path string
		want      []string
	}{
		"at the root of the repository":        {"repository", ".", []string{"."}},
		"then at the named folder":             {"repository", "team/prod", []string{".", "team/prod"}},
		"then at the working folder around it": {"repository/team", "prod", []string{".", "team/prod", "team"}},
		"not at a working folder beside it":    {"repository/other", "../team/prod", []string{".", "team/prod"}},
		"not at a named file":                  {"repository", "team/prod/a.yaml", []string{"."}},
		"never at the root of the disk":        {"loose", "prod", []string{loose + "/prod", loose}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filepath.Join(top, tc.cwd))
			side, err := loadRendered(t, named(tc.path))
			require.NoError(t, err)
			assert.Equal(t, tc.want, side.Graphs[0].Roots)
		})
	}
}

func TestTheRemotesWithAHostIdentifyTheRepository(t *testing.T) {
	top := inRepository(t, file("a.yaml", workers))
	git(t, "remote", "add", "origin", "https://git.example.com/Team/fleet.git")
	git(t, "remote", "add", "backup", "../backup")
	side, err := loadRendered(t, named("."))
	require.NoError(t, err)
	assert.Equal(t, []string{"git.example.com/team/fleet"}, side.Graphs[0].RemoteURLs)
	assert.Equal(t, top, side.Graphs[0].GitDir)
}

func TestWhereThePathsInAnArchiveMayStart(t *testing.T) {
	for name, tc := range map[string]struct {
		content string
		want    []string
	}{
		"in its only folder, or at its root": {file("fleet-main/a.yaml", workers), []string{"fleet-main", "."}},
		"at the root of several folders":     {file("a/a.yaml", workers) + file("b/b.yaml", cluster), []string{"."}},
		"at the root of a single file":       {file("a.yaml", workers), []string{"."}},
	} {
		t.Run(name, func(t *testing.T) {
			piped := &pipeline.Source{Name: "-", Form: pipeline.PipedArchive, Data: pipelinetest.Archive(t, tc.content)}
			side, err := loadAs(t, named("-"), pipeline.Streamed{Objects: model.NewBuilder().Snapshot(), Unrendered: true, Sources: []*pipeline.Source{piped}})
			require.NoError(t, err)
			assert.Equal(t, tc.want, side.Graphs[0].Roots)
		})
	}
}
