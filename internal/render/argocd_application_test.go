package render_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestFolderOfAnOCISource(t *testing.T) {
	const url = "oci://registry.example.com/fleet"
	pool := pipelinetest.Object(pipelinetest.Pool, "name: a", "replicas: 2")
	options := withRemote(render.Remote{Artifact: func(_ context.Context, a fetch.Artifact) ([]byte, error) {
		assert.Equal(t, fetch.Artifact{URL: url, Version: "1.0.0"}, a)
		return pipelinetest.Archive(t, "-- plain/a.yaml --\n"+pool+
			"-- overlay/kustomization.yaml --\n{namePrefix: x-, resources: [a.yaml]}\n-- overlay/a.yaml --\n"+pool+
			"-- chart/Chart.yaml --\n{apiVersion: v2, name: pool, version: 1.0.0}\n-- chart/templates/a.yaml --\n"+
			pipelinetest.Object(pipelinetest.Pool, "name: '{{ .Values.name }}'", "replicas: 1")), nil
	}})
	application := func(folder string) string {
		return "-- app.yaml --\n" + pipelinetest.Object(manifest.Application, "name: u", "source: {repoURL: '"+url+"', targetRevision: 1.0.0, path: "+folder+"}")
	}
	for folder, want := range map[string]string{
		"plain":                                  "default/a {replicas:2}",
		"overlay":                                "default/x-a {replicas:2}",
		"chart, helm: {valuesObject: {name: b}}": "default/b {replicas:1}",
		"missing":                                "its path missing does not exist",
	} {
		assert.Equal(t, []string{want}, pools(t, options, application(folder)), folder)
	}

	offline := pipelinetest.Options()
	assert.Equal(t, []string{"its source is a folder of an OCI artifact"}, pools(t, offline, application("plain")+"-- plain/README.md --\n"))
}
