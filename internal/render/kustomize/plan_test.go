package kustomize_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func load(text string) *kustomize.Plan {
	return kustomize.Load(pipelinetest.Tree(text), pipelinetest.Store(), "app", model.Value{})
}

var base = "-- base/kustomization.yaml --\nresources: [pool.yaml]\n-- base/pool.yaml --\n" +
	pipelinetest.Object(pipelinetest.Pool, "name: a", "replicas: 1") + "-- app/kustomization.yaml --\n"

func TestPlanRecordsItsInputs(t *testing.T) {
	plan := load(base + `resources: [../base]
namespace: first
namespace: last
patches: [{path: rename.yaml, target: {kind: MachineDeployment}}]
secretGenerator: [{name: s, files: [kept-out-of-git], envs: [s.env]}]
-- app/rename.yaml --
- {op: replace, path: /metadata/name, value: b}
-- app/s.env --
k=v
-- app/unused.yaml --
`)
	require.Equal(t, []string{"app/kustomization.yaml", "base/kustomization.yaml", "base/pool.yaml", "app/rename.yaml", "app/s.env"}, plan.Inputs)
	built, err := plan.Build(nil)
	require.Nil(t, err)
	require.Len(t, built.Objects, 2)
	secret, pool := built.Objects[0], built.Objects[1]
	require.Contains(t, manifest.DecodedData(secret)["kept-out-of-git"], kustomize.Unavailable)
	require.Equal(t, "last/b", pool.Namespace+"/"+pool.Name)
	require.Equal(t, "base/pool.yaml", pool.At(pool.Get("spec", "replicas")).File)
}

func TestDigestOfAnOmittedPart(t *testing.T) {
	text := base + "resources: [../base, 'https://git.example.com/a/b?ref=v1']\nnamePrefix: x-\n"
	digest := func(from, to string) string { return load(textedit.First(text, from, to)).Omitted[0].Digest }
	require.Equal(t, digest("", ""), digest("replicas: 1", "replicas: 2"), "a resource beside it")
	require.NotEqual(t, digest("", ""), digest("ref=v1", "ref=v2"))
	require.NotEqual(t, digest("", ""), digest("namePrefix: x-", "namePrefix: y-"))
}

func TestRemoteBases(t *testing.T) {
	for url, want := range map[string]*kustomize.RemoteBase{
		"github.com/o/r/deploy/prod?ref=v1":            {URL: "https://github.com/o/r", Dir: "deploy/prod", Ref: "v1"},
		"https://git.example.com/a/b/c//d?version=v2":  {URL: "https://git.example.com/a/b/c", Dir: "d", Ref: "v2"},
		"git@git.example.com:a/b/c.git/d":              {URL: "git@git.example.com:a/b/c.git", Dir: "d"},
		"https://git.example.com/org/project/_git/r/d": {URL: "https://git.example.com/org/project/_git/r", Dir: "d"},
		"https://user:hunter2@example.com/all.yaml":    nil,
	} {
		omitted := load(base + "resources: ['" + url + "']\n").Omitted[0]
		require.Equal(t, want, omitted.Base, url)
		require.NotContains(t, omitted.Reason.String(), "hunter2")
	}
}

func TestBasesThatMultiplyAreRefused(t *testing.T) {
	text := base + "resources: [../l0]\n-- l12/kustomization.yaml --\nresources: [../base]\n"
	for i := range 12 {
		text += fmt.Sprintf("-- l%d/kustomization.yaml --\nresources: [../l%[2]d, ../l%[2]d]\n", i, i+1)
	}
	require.ErrorContains(t, load(text).Err, "include each other too often")
}
