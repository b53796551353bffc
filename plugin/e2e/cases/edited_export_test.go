package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
)

func TestAnEditedExportAgainstTheCluster(t *testing.T) {
	dir := casetest.Copy(t, "edited-export")
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds, fakekube.Kind{Group: "helm.toolkit.fluxcd.io", Version: "v2", Resource: "helmreleases", Kind: "HelmRelease"})
	server.Add(t, readFiles(t, dir)["saved.yaml"])
	againstCluster := func(file string) (int, []accountedChange) {
		return gateOf(t, dir, "-f", file, "--base", "live", "--kubeconfig", server.Kubeconfig(t, "", "hub"), "--cache-dir", t.TempDir())
	}

	code, changes := againstCluster("saved.yaml")
	assert.Equal(t, 0, code)
	assert.Empty(t, changes)

	code, changes = againstCluster("edited.yaml")
	assert.Equal(t, 1, code)
	assert.Contains(t, changes, accountedChange{Type: "unit", Kind: "HelmRelease", Name: "harbour", Disposition: "unaccounted"})
}
