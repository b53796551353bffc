package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// Loading broken.yaml fails, so any other error shows that it was not loaded.
func TestAMistakenArgumentIsReportedBeforeTheInputIsLoaded(t *testing.T) {
	enterHistory(t, edits{
		"broken.yaml":       poolAt("v1.32.0") + " : [\n",
		"empty.yaml":        "# nothing\n",
		".rollout-pin.yaml": "approvalsDir: approvals\n",
	})

	for command, want := range map[string]string{
		"check -f broken.yaml --base none":                              "broken.yaml:",
		"check -f broken.yaml --base typo.yaml":                         "typo.yaml",
		"check -f broken.yaml --base empty.yaml":                        "contains no objects",
		"check -f broken.yaml --base-ref typo":                          "typo",
		"check -f typo.yaml --base broken.yaml":                         "typo.yaml",
		"check -k typo --base broken.yaml":                              "typo",
		"check -f broken.yaml --base none --crds typo.yaml":             "--crds: typo.yaml",
		"check -f broken.yaml --base none --baseline typo.yaml":         "read baseline",
		"check -f broken.yaml --base none --write-baseline typo/a.yaml": "write typo/a.yaml",
		"check -f broken.yaml --base none --report json=typo/a.json":    "write typo/a.json",
		"approve -f broken.yaml --base none --reason kernel --dir typo": "--dir typo",
		"wait -f broken.yaml":                                           "need --base-ref",
		"render-version diff broken.yaml typo.yaml":                     "typo.yaml",
	} {
		t.Run(command, func(t *testing.T) {
			got := program.Run(t, strings.Fields(command)...)
			assert.Equal(t, 2, got.Code)
			assert.Contains(t, got.Stderr, want)
			assert.Empty(t, got.Stdout)
		})
	}
}

func TestAReportMayGoIntoAFolderThatTheCacheCreates(t *testing.T) {
	kubeconfig := fixture.ClusterAPIServer(t).Kubeconfig(t, "default", "management")
	enterHistory(t, edits{"pool.yaml": poolAt("v1.32.0")})

	got := program.Run(t, "check", "-f", "pool.yaml", "--kubeconfig", kubeconfig,
		"--cache-dir", "out/cache", "--report", "json=out/report.json", "--write-baseline", "out/baseline.yaml")

	assert.FileExists(t, "out/report.json", got.Stderr)
	assert.FileExists(t, "out/baseline.yaml")
}

func TestOnlyInputThatNeedsAClusterAsksForABase(t *testing.T) {
	enterHistory(t, fluxFleet.and(installed("shop", "example.com/shop:1")).and(edits{"install/kustomization.yaml": listing("shop.yaml")}))

	assert.Contains(t, program.Run(t, "check", "-f", "pools").Stderr, "there is no cluster to compare with")
	assert.Equal(t, program.ExitOK, program.Run(t, "check", "-f", "install").Code)
}
