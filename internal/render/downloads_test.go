package render_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func withRemote(remote render.Remote) pipeline.Options {
	options := pipelinetest.Options()
	options.Remote = &remote
	return options
}

func TestRemoteFilesOfAKustomization(t *testing.T) {
	files := map[string]string{
		"https://example.com/pool.yaml":   pipelinetest.Object(pipelinetest.Pool, "name: a", "replicas: 2"),
		"https://example.com/install":     pipelinetest.Object(pipelinetest.Pool, "name: b", "replicas: 3"),
		"https://example.com/patch.yaml":  pipelinetest.Object(pipelinetest.Pool, "name: a", "replicas: 5"),
		"https://example.com/values.yaml": "replicas: 2",
		"https://example.com/broken.yaml": "kind: [",
	}
	options := withRemote(render.Remote{File: func(_ context.Context, url string) ([]byte, error) {
		if text, ok := files[url]; ok {
			return []byte(text), nil
		}
		return nil, errors.New("404")
	}})
	const (
		pool    = "resources: ['https://example.com/pool.yaml']"
		refusal = "the remote resource example.com/%s.yaml is not downloaded"
	)
	for kustomization, want := range map[string]string{
		pool: "team/a {replicas:2}",
		"resources: ['https://example.com/install']":                    "team/b {replicas:3}",
		pool + ", patches: [{path: 'https://example.com/patch.yaml'}]":  "team/a {replicas:5}",
		pool + ", patches: [{path: 'https://example.com/absent.yaml'}]": fmt.Sprintf(refusal, "absent") + ": 404",
		"resources: ['https://example.com/absent.yaml']":                fmt.Sprintf(refusal, "absent") + ": 404",
		"resources: ['https://example.com/values.yaml']":                fmt.Sprintf(refusal, "values") + ": it contains no Kubernetes objects",
		"resources: ['https://example.com/broken.yaml']":                fmt.Sprintf(refusal, "broken") + ": not valid YAML",
	} {
		got := pools(t, options, "-- kustomization.yaml --\n{namespace: team, "+kustomization+"}")
		if assert.Len(t, got, 1, kustomization) {
			assert.Contains(t, got[0], want)
		}
	}
	assert.Equal(t, []string{fmt.Sprintf(refusal, "pool")}, pools(t, pipelinetest.Options(), "-- kustomization.yaml --\n"+pool))

	patched := "-- kustomization.yaml --\n{" + pool + ", patches: [{path: patch.yaml}]}\n-- patch.yaml --\n" + files["https://example.com/patch.yaml"]
	gaps := pipelinetest.Units(t, pipelinetest.Options(), patched)[0].Gaps
	require.NotEmpty(t, gaps)
	for _, gap := range gaps {
		assert.False(t, gap.Cause.FailsForReal(), "the patch is for the remote resource")
		assert.Contains(t, gap.Advice.Text(), "--fetch")
	}
}

func TestFluxArtifacts(t *testing.T) {
	const url = "oci://registry.example.com/fleet/pool"
	want := fetch.Artifact{URL: url, Version: "semver:1.x", TagFilter: "rc", MediaType: "layer"}
	options := withRemote(render.Remote{Artifact: func(_ context.Context, a fetch.Artifact) ([]byte, error) {
		isChart := a.Chart
		a.Chart = false
		assert.Equal(t, want, a)
		if isChart {
			return pipelinetest.Archive(t, "-- pool/Chart.yaml --\n{apiVersion: v2, name: pool, version: 1.0.0}\n-- pool/templates/a.yaml --\n"+
				pipelinetest.Object(pipelinetest.Pool, "name: chart", "replicas: 1")), nil
		}
		return pipelinetest.Archive(t, "-- pools/a.yaml --\n"+pipelinetest.Object(pipelinetest.Pool, "name: files", "replicas: 2")), nil
	}})
	source := "-- flux.yaml --\n" + pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "OCIRepository"}, "name: s",
		"url: '"+url+"', ref: {semver: 1.x, semverFilter: rc}, layerSelector: {mediaType: layer}")
	kustomization := source + pipelinetest.Object(manifest.Kustomization, "name: k", "path: ./pools, sourceRef: {kind: OCIRepository, name: s}")
	assert.Equal(t, []string{"default/files {replicas:2}"}, pools(t, options, kustomization))
	assert.Contains(t, pools(t, options, source+pipelinetest.Object(manifest.HelmRelease, "name: r", "chartRef: {kind: OCIRepository, name: s}")), "default/chart {replicas:1}")

	own := "-- pools/a.yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: files", "replicas: 3")
	assert.Equal(t, []string{"default/files {replicas:3}"}, pools(t, options, kustomization+own), "the work tree is the next version in the range")

	options.Unrelated = []string{"Kustomization/k"}
	options.Remote.Artifact = func(context.Context, fetch.Artifact) ([]byte, error) {
		t.Error("an unrelated unit is downloaded")
		return nil, fetch.ErrDisabled
	}
	assert.Len(t, pools(t, options, kustomization), 1)
}

// Each download waits for all others, so with one worker per processor this would never end.
func TestDownloadsDoNotWaitForWorkers(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	var mu sync.Mutex
	var started []string
	all := make(chan struct{})
	wait := func(name string) ([]byte, error) {
		mu.Lock()
		if !slices.Contains(started, name) {
			if started = append(started, name); len(started) == 4 {
				close(all)
			}
		}
		mu.Unlock()
		<-all
		return nil, errors.New("404")
	}
	options := withRemote(render.Remote{
		Chart: func(_ context.Context, _, name, _ string) ([]byte, error) { return wait(name) },
		File:  func(_ context.Context, url string) ([]byte, error) { return wait(url) },
	})
	repository := "-- addons/kustomization.yaml --\nresources: ['https://example.com/a.yaml', 'https://example.com/b.yaml']\n-- apps.yaml --\n"
	for _, name := range []string{"c", "d"} {
		repository += pipelinetest.Object(manifest.Application, "name: "+name, "source: {repoURL: 'https://example.com', chart: "+name+", targetRevision: 1.0.0}")
	}
	assert.Len(t, pools(t, options, repository), 4)
}
