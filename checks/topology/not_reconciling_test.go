package topology

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// The topology controller writes False for upgrades that wait, too: only a reason
// that means failure may say that nothing starts.
func TestTopologyThatFails(t *testing.T) {
	const list = "status:\n  conditions:\n  - {type: %s, status: %q, reason: %s, message: no}\n"
	older := strings.Replace(list, "status:\n", "status:\n  v1beta2:\n  ", 1)
	older = strings.Replace(older, "\n  - ", "\n    - ", 1)
	for _, v := range []struct {
		list, kind, status, reason string
		fails                      bool
	}{
		{list: list, kind: "TopologyReconciled", status: "False", reason: "ReconcileFailed", fails: true},
		{list: older, kind: "TopologyReconciled", status: "False", reason: "ReconcileFailed", fails: true},
		{list: list, kind: "TopologyReconciled", status: "False", reason: "TopologyReconcileFailed", fails: true},
		{list: list, kind: "TopologyReconciled", status: "False", reason: "ClusterClassNotReconciled", fails: true},
		{list: list, kind: "TopologyReconciled", status: "False", reason: "ControlPlaneUpgradePending"},
		{list: list, kind: "TopologyReconciled", status: "True", reason: "ReconcileFailed"},
		{list: list, kind: "Ready", status: "False", reason: "ReconcileFailed"},
	} {
		t.Run(v.kind+v.status+v.reason, func(t *testing.T) {
			base := cluster("v1.31.4", "md-0").stored() + fmt.Sprintf(v.list, v.kind, v.status, v.reason)
			_, got := evaluate(t, gateOn(), []string{cluster("v1.32.1", "md-0").manifest()}, base)
			assert.Equal(t, v.fails, slices.Contains(found(got, true), "w topology/not-reconciling"))
		})
	}
}
