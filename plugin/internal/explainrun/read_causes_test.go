package explainrun

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// machineOfLargePool waits for an AWSMachine of the same name.
const machineOfLargePool = `
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata: {name: large-%[1]d, namespace: default, creationTimestamp: "2026-09-20T10:29:00Z", ownerReferences: [{kind: MachineSet, name: large}]}
spec: {clusterName: large, bootstrap: {dataSecretName: data}, infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: large-%[1]d}}
status: {phase: Provisioning, conditions: [{type: InfrastructureReady, status: "False", severity: Info, reason: Waiting, lastTransitionTime: "2026-09-20T10:29:00Z"}]}`

// The role may not list AWSMachines, so the large pool uses up its requests by name in the first round.
// The host of the pool east is read only in the second.
func TestALargePoolLeavesRequestsForTheOthers(t *testing.T) {
	server := fakekube.New(t)
	server.Kinds = append(server.Kinds,
		fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "awsmachines", Kind: "AWSMachine"},
		fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "metal3machines", Kind: "Metal3Machine"},
		fakekube.Kind{Group: "metal3.io", Version: "v1alpha1", Resource: "baremetalhosts", Kind: "BareMetalHost"})
	server.Fail = func(_, _ string, r *http.Request) int {
		if strings.HasSuffix(r.URL.Path, "/awsmachines") {
			return http.StatusForbidden
		}
		return 0
	}
	server.Add(t, fmt.Sprintf(restingPool, "east", "", "")+slowMachine)
	server.Add(t, fmt.Sprintf(host, 1, "no disk"))
	server.Add(t, fmt.Sprintf(restingPool, "large", "", ""))
	for i := range maxCauseReads + 1 {
		server.Add(t, fmt.Sprintf(machineOfLargePool, i+1))
	}

	answer, err := Run(t.Context(), liveRequest(t, server, Selection{}))
	require.NoError(t, err)

	require.Len(t, answer.Report.ClusterPools, 2)
	east, large := answer.Report.ClusterPools[0].Health().Assessment, answer.Report.ClusterPools[1].Health().Assessment
	cause, _ := east.Cause()
	assert.Contains(t, cause.Message, "no disk")
	assert.Contains(t, strings.Join(large.Notes, "\n"), "some objects were skipped")
	byName := lists.Filter(server.Requests(), func(request string) bool { return strings.Contains(request, "/awsmachines/") })
	assert.Equal(t, maxCauseReads, len(byName))
}
