package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

func TestWorkersWaitOnlyForAVersionOfTheirOwn(t *testing.T) {
	base := []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}
	for _, v := range []struct {
		changed []string
		waits   bool
	}{
		{[]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.ControlPlane{Version: "v1.32.4"}.YAML()}, true},
		{[]string{sample.Workers{Infra: "b"}.YAML(), sample.ControlPlane{Version: "v1.32.4"}.YAML()}, false},
		{[]string{sample.Workers{Version: "v1.32.0"}.YAML(), sample.ControlPlane{Infra: "b"}.YAML()}, false},
	} {
		_, said := messages(t, v.changed, base)
		assert.Equal(t, v.waits, strings.Contains(said, "rollout/raised-together"), said)
	}
}
