package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestReferencesToWhatNobodyHasSeenAreTold(t *testing.T) {
	template := sample.MachineTemplate("prod-md-1", "node:1")
	made := func(text string) string {
		return textedit.First(text, "metadata:\n", "metadata:\n  labels: {"+wellknown.TopologyOwnedLabel+": ''}\n")
	}
	topology := documents(sample.Cluster{}.YAML(), sample.Classes)
	for name, v := range map[string]struct {
		base, changed []string
		told          string
	}{
		"a new name":                     {[]string{sample.Workers{}.YAML()}, []string{sample.Workers{Infra: "prod-md-1"}.YAML()}, "DockerMachineTemplate prod-md-1 (referenced by MachineDeployment"},
		"a new name in the input":        {[]string{sample.Workers{}.YAML()}, []string{sample.Workers{Infra: "prod-md-1"}.YAML(), template}, ""},
		"a new name in the base":         {[]string{sample.Workers{}.YAML(), template}, []string{sample.Workers{Infra: "prod-md-1"}.YAML()}, ""},
		"the name that it had all along": {[]string{sample.Workers{}.YAML()}, []string{sample.Workers{Replicas: 9}.YAML()}, ""},
		"a pool that a topology makes":   {[]string{made(sample.Workers{}.YAML())}, []string{made(sample.Workers{Infra: "prod-md-1"}.YAML())}, ""},
		"a Cluster with a topology":      {topology, []string{topology[0] + "  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: a}\n"}, ""},
	} {
		_, result := evaluate(t, v.changed, v.base)
		if v.told == "" {
			assert.Empty(t, result.NotEvaluated, name)
		} else if assert.Len(t, result.NotEvaluated, 1, name) {
			assert.Contains(t, result.NotEvaluated[0].Because, v.told, name)
		}
	}
}
