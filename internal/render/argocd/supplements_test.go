package argocd_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

func TestWhatAnApprovalCoversOfClusterSecrets(t *testing.T) {
	files := applicationSet(anyCluster, "addon") + file("addon/a.yaml", workload) + clusterSecret("annotations: {zone: north}", "prod")
	pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{
		"their annotations": {Old: "north", New: "south", Want: pipelinetest.Unmodeled},
		"their labels":      {Old: "labels: {", New: "labels: {env: test, ", Want: pipelinetest.Unmodeled},
		"no credentials":    {Old: "credential", New: "rotated", Want: pipelinetest.KeepsBoth},
	})
}
