package health_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/text"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestLimitChoosesOnlyTheHealth(t *testing.T) {
	for name, at := range map[string]func(int) world{
		"a wait":   func(n int) world { return lacksInstance(n, cond(n, "VMProvisioned False WaitingForIPAllocation")) },
		"a fault":  func(n int) world { return lacksInstance(n, severe(cond(n, "InstanceReady False Failed no such host"))) },
		"no Node":  lacksNode,
		"a volume": func(n int) world { return leaving(n, "WaitingForVolumeDetach") },
	} {
		early, _ := assess(t, health.Clock{}, at(1).objects()...)
		late, _ := assess(t, health.Clock{}, at(hour).objects()...)
		require.Equal(t, health.Progressing, early.Health, name)
		require.Equal(t, health.Stuck, late.Health, name)

		wait := early.Wait
		assert.Equal(t, late.CauseSummary.Sentence, wait.Sentence, name)
		assert.Equal(t, late.Chain[0].String(), wait.Report.String(), name)
		assert.Zero(t, late.Wait, name)
	}
}

func TestEveryLateStepHasAPlainSentence(t *testing.T) {
	for name, test := range limitCases() {
		if a, _ := assess(t, health.Clock{}, test.at(test.limit+1)...); a.Step != steps.NoStep {
			assert.Regexp(t, `^\w[^{]+$`, a.CauseSummary.Sentence, name)
		}
	}
}

func TestSymptomsAreReachableAndMatchNoName(t *testing.T) {
	byName := map[string]steps.Step{}
	for step := range steps.RecordCompletion + 1 {
		byName[step.String()] = step
	}

	for _, symptom := range text.KnownErrors() {
		step := steps.NoStep
		for _, name := range symptom.Steps {
			require.Contains(t, byName, name)
			step = byName[name]
		}

		for _, words := range slices.Concat(symptom.Phrases, symptom.Codes) {
			assert.False(t, text.IsShellSafeName(words), words)
			assert.Equal(t, symptom.Meaning, text.KnownErrorIn(words, step).Meaning, words)
		}
	}
}

func TestSymptomsFitTheirStep(t *testing.T) {
	for _, test := range []struct {
		step           steps.Step
		message, means string
	}{
		{steps.CreateInstance, "InstanceLimitExceeded", "a quota is used up"},
		{steps.DeleteInstance, "InstanceLimitExceeded", ""},
		{steps.RemoveFinalizers, "failed to find ami", ""},
		{steps.DeleteInstance, "RequestLimitExceeded", "a rate limit is reached"},
		{steps.DeleteInstance, "AuthFailure", "the credentials are refused"},
		{steps.Drain, "ConnectionDown", "Cluster API cannot reach the workload cluster"},
		{steps.CreateInstance, "ConnectionDown", ""},
		{steps.DeletionHooks, "ConnectionDown", ""},
		{steps.DeleteInstance, "ConnectionDown", ""},
		{steps.RemoveFinalizers, "Remote connection probe failed", ""},
		{steps.JoinNode, "client rate limiter Wait returned an error: context deadline exceeded", ""},
		{steps.PoolConditions, "The list of etcd members does not match the list of Machines and Nodes", "the members of etcd and the Machines differ"},
	} {
		assert.Equal(t, test.means, text.KnownErrorIn(test.message, test.step).Meaning, test.message)
	}
}

func TestOlderWordsOfAPreflightCheckGetTheSameAdvice(t *testing.T) {
	adviceFor := func(message string) []string {
		w := running()
		w.set = []fields{severe(cond(hour, "MachinesCreated False PreflightCheckFailed "+message))}
		a, _ := assess(t, health.Clock{}, withSpec(w.objects(), thePool, fields{"replicas": 2})...)
		return a.Advice
	}

	older := adviceFor(`("KubeadmVersionSkew" preflight failed)`)
	assert.Equal(t, adviceFor(`("KubeadmVersionSkew" preflight check failed)`), older)
	assert.NotEqual(t, adviceFor(`("Other" preflight failed)`), older)
}

func TestDeliveryToolThatSetsReplicasIsNamed(t *testing.T) {
	for manager, notes := range map[string]int{"kustomize-controller": 1, "cluster-autoscaler": 0} {
		objects := running().objects()
		metadata, ok := objects[thePool]["metadata"].(fields)
		require.True(t, ok)
		metadata["annotations"] = fields{wellknown.AutoscalerMinSizeAnnotation: "1", wellknown.AutoscalerMaxSizeAnnotation: "3"}
		metadata["managedFields"] = []fields{{"manager": manager, "fieldsV1": fields{"f:spec": fields{"f:replicas": fields{}}}}}

		a, _ := assess(t, health.Clock{}, objects...)
		assert.Len(t, a.Notes, notes, manager)
	}
}
