package argocd_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const (
	ciphertext = "ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]"
	chartsURL  = "repoURL: 'https://charts.example.com'"
	// printsValues is a template whose pool has the values as its spec.
	printsValues = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: MachineDeployment\nmetadata:\n  name: a\nspec: {{ toJson .Values }}"
	// printsSize is a template that reads only one value.
	printsSize = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: MachineDeployment\nmetadata:\n  name: a\nspec:\n  size: {{ .Values.size | default \"none\" }}"
)

var file = pipelinetest.File

func withSpec(spec string) string {
	return file("app.yaml", pipelinetest.Object(manifest.Application, "name: u", "destination: {namespace: team}, "+spec))
}

func clusterSecret(metadata, name string) string {
	return file("cluster.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: s, labels: {argocd.argoproj.io/secret-type: cluster}, "+metadata+"}, ",
		"stringData: {name: '"+name+"', server: 'https://prod.example.com', config: credential}}")
}

func unitOf(t *testing.T, files string) *render.Unit {
	t.Helper()
	return pipelinetest.Unit(t, pipelinetest.Options(), files, "u")
}

func unitIn(t *testing.T, options pipeline.Options, in render.Input, files string) *render.Unit {
	t.Helper()
	return pipelinetest.UnitIn(t, options, in, files, "u")
}

var delivered = pipelinetest.Delivered

// spec is the outline of the pool "a" of an Application.
func spec(fields string) []string { return []string{"team/a {" + fields + "}"} }
