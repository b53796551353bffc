package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestReplicasBesideAnAutoscaler(t *testing.T) {
	scaled := func(o string) string {
		return textedit.First(o, "  namespace: default\n", "  namespace: default\n  annotations: {"+wellknown.AutoscalerMinSizeAnnotation+": \"1\", "+wellknown.AutoscalerMaxSizeAnnotation+": \"9\"}\n")
	}
	live := scaled(sample.Workers{Replicas: 5}.YAML()) + "status: {replicas: 5}\n"
	for name, v := range map[string]struct {
		changed, base string
		told          bool
	}{
		"fewer than there are": {scaled(sample.Workers{Replicas: 2}.YAML()), live, true},
		"as many":              {scaled(sample.Workers{Replicas: 5}.YAML()), live, false},
		"without autoscaler":   {sample.Workers{Replicas: 2}.YAML(), live, false},
		"edited in git":        {scaled(sample.Workers{Replicas: 2}.YAML()), scaled(sample.Workers{Replicas: 5}.YAML()), false},
	} {
		_, said := messages(t, []string{v.changed}, []string{v.base})
		assert.Equal(t, v.told, strings.Contains(said, "rollout/replicas-reset"), "%s: %s", name, said)
	}
}
