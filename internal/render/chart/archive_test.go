package chart_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

func packaged(t *testing.T, name, version, template string) []byte {
	t.Helper()
	return pipelinetest.Archive(t, pipelinetest.Chart(name, template)+file(name+"/Chart.yaml", "{apiVersion: v2, name: "+name+", version: "+version+"}"))
}

func TestOnlyTheNewestArchiveOfAChartKeepsItsTarget(t *testing.T) {
	files := revision.FromFiles(map[string][]byte{
		"pool-1.9.0.tgz":  packaged(t, "pool", "1.9.0", pool("size: a")),
		"pool-1.10.0.tgz": packaged(t, "pool", "1.10.0", pool("size: a")),
		"gpu-2.0.0.tgz":   packaged(t, "gpu", "2.0.0", pool("size: a")),
	})
	targets := map[string]string{}
	for _, u := range renderInput(t, pipelinetest.Options(), render.Input{Tree: files}) {
		targets[u.Name] = u.Destination
	}
	assert.Equal(t, map[string]string{"pool-1.9.0.tgz": "pool-1.9.0.tgz", "pool-1.10.0.tgz": "packaged pool", "gpu-2.0.0.tgz": "packaged gpu"}, targets)
}

func TestWhichTemplatesOfAnArchiveMayGiveOtherMachines(t *testing.T) {
	files := pipelinetest.Chart("pool", pool("size: small")) + file("pool/templates/_names.tpl", `{{ define "a" }}short{{ end }}`) + file("pool/templates/web.yaml", service)
	digest := func(files string) string {
		all := renderInput(t, pipelinetest.Options(), render.Input{Tree: revision.FromFiles(map[string][]byte{"pool.tgz": pipelinetest.Archive(t, files)})})
		require.Len(t, all, 1)
		require.Len(t, all[0].Gaps, 1)
		return all[0].Gaps[0].Digests.Inputs
	}
	before := digest(files)
	for name, tc := range map[string]struct {
		text string
		want bool
	}{
		"that of a pool":        {"small", true},
		"a helper":              {"short", true},
		"not that of a Service": {"name: web", false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, digest(strings.ReplaceAll(files, tc.text, tc.text+"x")) != before)
		})
	}
}
