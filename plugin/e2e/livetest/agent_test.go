package livetest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// testAgentMachine finds a cause in the one provider whose API group is not below Cluster API's.
func testAgentMachine(t *testing.T, h *hosted) {
	const core = "cluster.x-k8s.io/v1beta2"
	h.addCluster("east")
	reference := h.mergePatch("spec: {infrastructureRef: {apiGroup: " + kinds.AgentProvider + ", kind: AgentMachine}}")
	require.NoError(t, h.client.Patch(t.Context(), h.named(core, "Machine", "east-0"), reference))

	// The Machine is new, so only a terminal failure counts at once.
	h.setStatus(core, "Machine", "east-0", `{failureReason: CreateError, failureMessage: no host,
  conditions: [{type: InfrastructureReady, status: 'False', reason: NotReady, message: no host, lastTransitionTime: '2020-01-01T00:00:00Z'}]}`)
	version := h.installIn(kinds.AgentProvider, "AgentMachine", "east-0")
	h.setStatus(version, "AgentMachine", "east-0",
		"{conditions: [{type: AgentValidated, status: 'False', reason: ValidationsFailing, message: not downloadable, lastTransitionTime: '2020-01-01T00:00:00Z'}]}")

	const explain = "explain md/east-md -n agent --fail-on never -o json"
	current := newGateway(t, h.account).start(explain)
	current.Exits(0)
	assert.Contains(t, current.Output(), "AgentMachine/east-0")
	assert.Contains(t, current.Output(), "not downloadable")

	// A role of an earlier release lacks the group. It gives the Machine's cause, and says what it could not read.
	holder := h.holder(func(*rbacv1.PolicyRule) {}, "testdata/roles-aba6c137/explain-no-secrets.yaml")
	released := newGateway(t, holder).start(explain)
	released.Exits(0)
	assert.Contains(t, released.Output(), "no host")
	assert.Regexp(t, `"notes": \[[^]]*AgentMachine.`+kinds.AgentProvider, released.Output())
	assert.NotContains(t, released.Output(), "not downloadable")
}
