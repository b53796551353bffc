package chart_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const (
	ciphertext = "ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]"
	service    = "---\napiVersion: v1\nkind: Service\nmetadata:\n  name: web\n"
	workload   = "---\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n"
)

var file = pipelinetest.File

// object writes a template of one object, in the block style that charts use.
func object(apiVersion, kind, name, body string) string {
	return "---\napiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n" + body + "\n"
}

func when(condition, template string) string {
	return "{{ if " + condition + " }}\n" + template + "{{ end }}\n"
}

// applied is a chart with one template, and an Application of it with Helm options.
func applied(template, options string) string {
	return pipelinetest.Chart("pool", template) + file("app.yaml", pipelinetest.Object(manifest.Application, "name: u", "source: {path: pool, helm: {"+options+"}}"))
}

// dependingOn replaces the Chart.yaml of the chart "pool".
func dependingOn(dependencies string) string {
	return file("pool/Chart.yaml", "{apiVersion: v2, name: pool, version: 1.0.0, dependencies: ["+dependencies+"]}")
}

func withCluster(cluster render.Cluster) pipeline.Options {
	options := pipelinetest.Options()
	options.Remote = &render.Remote{Cluster: cluster}
	return options
}

func unitOf(t *testing.T, files string) *render.Unit {
	t.Helper()
	return pipelinetest.Unit(t, pipelinetest.Options(), files, "u")
}

// renderInput renders all units of an input.
func renderInput(t *testing.T, options pipeline.Options, in render.Input) []*render.Unit {
	t.Helper()
	in.Paths = []string{"."}
	g, err := options.Renderer().Graph(t.Context(), in)
	require.NoError(t, err)
	require.NoError(t, g.Complete(g.Units()))
	return g.Units()
}
