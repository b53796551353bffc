package doctor

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestSelfHealDoesNotHideARemovedHook(t *testing.T) {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: fleet, namespace: argocd}
status:
  history: [{deployStartedAt: "2026-01-01T08:00:00Z"}, {deployStartedAt: "2026-01-01T12:00:00Z"}]
  operationState: {phase: Succeeded, operation: {sync: {resources: [{kind: MachineDeployment, name: web}]}}}`), &node))
	lastWholeSync := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

	for created, problems := range map[time.Duration]int{-4 * time.Hour: 1, -5 * time.Second: 0, 20 * time.Second: 0} {
		a := argoChecker{checker: &checker{}, app: model.NewObject(node.Content[0], model.Origin{})}
		a.preflight.Job.ObjectMeta = metav1.ObjectMeta{Name: "rollout-pin-fleet", UID: "1", CreationTimestamp: metav1.NewTime(lastWholeSync.Add(created))}

		require.NoError(t, a.checkLastSync())
		require.Len(t, a.section.Results, problems, created)
	}
}

func TestExcludedJobs(t *testing.T) {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: fleet, namespace: argocd}
status:
  conditions:
  - {type: ExcludedResourceWarning, message: Resource batch/Job rollout-pin-fleet is excluded in the settings}
  - type: ExcludedResourceWarning
    message: Resource batch/Job barrier-rollout-pin-fleet does not match the resource selector "team=platform" in the settings and is excluded
  - {type: ExcludedResourceWarning, message: Resource batch/Job rollout-pin-fleet-backup is excluded in the settings}
  - {type: ExcludedResourceWarning, message: Resource /Endpoints rollout-pin-fleet is excluded in the settings}
  - {type: RepeatedResourceWarning, message: Resource batch/Job rollout-pin-fleet appeared 2 times}`), &node))
	a := argoChecker{checker: &checker{}, app: model.NewObject(node.Content[0], model.Origin{})}
	a.preflight.Job.Name = "rollout-pin-fleet"

	require.Equal(t, []string{"barrier-rollout-pin-fleet", "rollout-pin-fleet"}, a.excludedJobs())
}
