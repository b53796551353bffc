package check

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestApproveLeavesOutAPoolWithAPermission(t *testing.T) {
	pools := func(version, replicas string) edits {
		return edits{"clusters/lab.yaml": pacedDeployment("ci", "v1.33.1", replicas) + "---\n" + pacedDeployment("web", version, "replicas: 3")}
	}
	settings := edits{".rollout-pin.yaml": "ignore:\n- {rule: rollout/*, object: {name: ci}, actions: [scale-down], reason: off at night}\n"}
	enterHistory(t, pools("v1.33.1", "replicas: 3").and(settings))
	pools("v1.33.2", "replicas: 0").write(t)

	approved := approveWorkTree(t)
	assert.Contains(t, approved, "MachineDeployment/dev/web")
	assert.NotContains(t, approved, "MachineDeployment/dev/ci")
	gateSince(t, "HEAD", 0)

	assert.Contains(t, approveWorkTree(t, "dev/ci"), "scale-down MachineDeployment/dev/ci", "a preflight may lack the permission")
}

func TestPrintedApproveEndsABlockWhereSuppressionsAreOff(t *testing.T) {
	settings := edits{".rollout-pin.yaml": "ignore:\n- {rule: rollout/*, object: {name: ci}, actions: [scale-down], reason: off at night}\n"}
	enterHistory(t, edits{"clusters/lab.yaml": pacedDeployment("ci", "v1.33.1", "replicas: 3")}.and(settings))
	edits{"clusters/lab.yaml": pacedDeployment("ci", "v1.33.1", "replicas: 0")}.write(t)

	runPrintedApprove(t, gateSince(t, "HEAD", 1, "--no-suppressions", "-o", "json"))

	gateSince(t, "HEAD", 0, "--no-suppressions")
}
