package pipeline_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	files "github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// storedUnit is a Kustomization as a cluster returns it.
var storedUnit = pipelinetest.Object(manifest.Kustomization, "name: pools, resourceVersion: '1'", "path: ./pools")

func TestWhichInputIsRendered(t *testing.T) {
	inRepository(t, file("fleet/sync.yaml", fluxKustomization("pools", "path: ./delivered"))+file("delivered/a.yaml", workers)+
		file("loose/a.yaml", pool("loose", ""))+kustomized("overlay", pool("overlay", ""))+file("dump/all.yaml", storedUnit, pool("stored", "")))
	write(t, file("untracked/a.yaml", workers)+file("fleet/untracked.yaml", fluxKustomization("untracked", "path: ./untracked")))
	writeFile(t, "archives/plain.tgz", pipelinetest.Archive(t, file("a.yaml", workers)))
	writeFile(t, "archives/chart.tgz", pipelinetest.Archive(t, kustomized("overlay", workers)))
	following := func(path string) files.Options {
		o := named(path)
		o.Follow = true
		return o
	}
	piped := func(text string, paths ...string) files.Options {
		o := named(append(paths, "-")...)
		o.Stdin = strings.NewReader(text)
		return o
	}
	unit := fluxKustomization("pools", "path: ./pools")
	for name, tc := range map[string]struct {
		options  files.Options
		rendered bool
		pools    []string
	}{
		"a folder with a kustomization":   {named("overlay"), true, []string{"overlay/objects.yaml"}},
		"the folder of -k":                {files.Options{Kustomize: "overlay"}, true, []string{"overlay/objects.yaml"}},
		"a folder that defines units":     {named("fleet/sync.yaml"), true, []string{"delivered/a.yaml"}},
		"a folder that a unit delivers":   {following("delivered"), true, []string{"delivered/a.yaml"}},
		"an archive with a kustomization": {named("archives/chart.tgz"), true, []string{"archives/chart.tgz!/overlay/objects.yaml"}},
		"such an archive from a pipe":     {piped(string(pipelinetest.Archive(t, kustomized("overlay", workers)))), true, []string{"-!/overlay/objects.yaml"}},
		"a pipe that defines units":       {piped(unit + workers), true, []string{"-"}},
		"a pipe beside a kustomization":   {piped(workers, "overlay"), true, []string{"overlay/objects.yaml", "-"}},

		"not a folder of manifests":               {named("loose"), false, []string{"loose/a.yaml"}},
		"not an archive of manifests":             {named("archives/plain.tgz"), false, []string{"archives/plain.tgz!/a.yaml"}},
		"not a pipe of manifests":                 {piped(workers), false, []string{"-"}},
		"not a dump with its units":               {named("dump"), false, []string{"dump/all.yaml"}},
		"not units that are read as they are":     {files.Options{Filenames: []string{"fleet"}}, false, nil},
		"not a delivered folder without context":  {named("delivered"), false, []string{"delivered/a.yaml"}},
		"not a single file of a delivered folder": {following("delivered/a.yaml"), false, []string{"delivered/a.yaml"}},
		"not a folder that no unit delivers":      {following("loose"), false, []string{"loose/a.yaml"}},
		"not a folder that git does not track":    {following("untracked"), false, []string{"untracked/a.yaml"}},
	} {
		t.Run(name, func(t *testing.T) {
			side, err := load(t, tc.options)
			require.NoError(t, err)
			assert.Equal(t, tc.rendered, side.Plain == nil)
			assert.ElementsMatch(t, tc.pools, poolFiles(side))
		})
	}

	t.Run("the documents of a rendered pipe are counted", func(t *testing.T) {
		side, err := load(t, piped(unit+workers))
		require.NoError(t, err)
		assert.Equal(t, 2, side.Stats().Documents)
	})

	t.Run("a pipe keeps the count of the folder beside it", func(t *testing.T) {
		alone, err := load(t, named("overlay"))
		require.NoError(t, err)
		both, err := load(t, piped(workers, "overlay"))
		require.NoError(t, err)
		assert.Equal(t, alone.Stats(), both.Graphs[0].Stats)
	})
}

func TestInputThatCannotBeLoaded(t *testing.T) {
	inFolder(t, kustomized("overlay", workers))
	for name, tc := range map[string]struct {
		options files.Options
		want    string
	}{
		"-k with a file":           {files.Options{Kustomize: "overlay/objects.yaml"}, "overlay/objects.yaml: not a directory"},
		"-k with a missing folder": {files.Options{Kustomize: "absent"}, "absent: no such file or directory"},
		"-f with a missing file":   {named("absent.yaml"), "absent.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, tc.options)
			assert.ErrorContains(t, err, tc.want)
		})
	}
}

func TestWhichObjectsWithoutARepositoryAreRendered(t *testing.T) {
	for name, tc := range map[string]struct {
		objects string
		pools   []string
		plain   bool
	}{
		"a release delivers its chart": {source("HelmRepository", "charts", "https://charts.example.com") + release("own", "pool", ""), []string{"workers"}, false},
		"a unit of a dump does not":    {storedUnit + pool("stored", ""), []string{"stored"}, true},
		"nor does a pool":              {pool("loose", ""), []string{"loose"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			piped := named("-")
			piped.Stdin = strings.NewReader(tc.objects)
			options, in := piped.Pipeline()
			options.Remote = pipelinetest.Published(t, map[string]string{"pool": workers})
			side, err := pipeline.Load(t.Context(), options, in)
			require.NoError(t, err)
			assert.Equal(t, tc.plain, side.Plain != nil)
			assert.Equal(t, tc.pools, names(side.Snapshot().Every(pipelinetest.Pool)))
		})
	}
}
