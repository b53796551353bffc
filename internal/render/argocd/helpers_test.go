package argocd_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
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

func file(name string, content ...string) string {
	return "-- " + name + " --\n" + strings.Join(content, "") + "\n"
}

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

// unitIn renders the unit "u" of an input, with files in txtar format.
func unitIn(t *testing.T, options pipeline.Options, in render.Input, files string) *render.Unit {
	t.Helper()
	in.Paths, in.Tree = []string{"."}, pipelinetest.Tree(files)
	g, err := options.Renderer().Graph(t.Context(), in)
	require.NoError(t, err)
	require.NoError(t, g.Complete(g.Units()))
	found := lists.Filter(g.Units(), func(u *render.Unit) bool { return u.Name == "u" })
	require.Len(t, found, 1)
	return found[0]
}

// delivered lists the names of the objects of a unit, and then the reasons of its gaps.
func delivered(u *render.Unit) []string {
	names := lists.Map(u.Objects, func(o *render.Object) string { return o.Name })
	return append(names, lists.Map(u.Gaps, func(gap render.Gap) string { return gap.Reason })...)
}

// spec is the outline of the pool "a" of an Application.
func spec(fields string) []string { return []string{"team/a {" + fields + "}"} }
