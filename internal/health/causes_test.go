package health_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

func refusal(needs, has int) string {
	return fmt.Sprintf("* Pod shop/db-0: cannot evict pod as it would violate the pod's disruption budget. "+
		"The disruption budget db needs %d healthy pods and has %d currently", needs, has)
}

func TestDrainReadsTheSameInAMachineAndInANodePool(t *testing.T) {
	for message, want := range map[string]struct{ sentence, advice string }{
		refusal(3, 3): {"the budget needs 3 healthy pods and has 3", "add replicas"},
		refusal(3, 2): {"the budget needs 3 healthy pods and has 2", "not ready"},
		refusal(0, 0): {"none of the budget's pods is healthy", "AlwaysAllow"},
		refusal(0, 2): {"cannot tell how many pods", "minAvailable to a number"},
		"* Pod shop/db-0: failed to evict Pod, denied": {"eviction of pod shop/db-0 fails", "webhooks"},
	} {
		summary := cond(day, "AllMachinesReady False Draining Drain not completed yet (started at "+ago(20)+"): "+message)
		for _, objects := range [][]fields{
			leaving(20, "DrainingNode "+message).objects(),
			{nodePool("aaaaaaaa", fields{"replicas": 2}, 2, summary)},
		} {
			a, _ := assess(t, health.Clock{}, objects...)
			require.Equal(t, health.Drain, a.Step, message)
			assert.Equal(t, ago(20), a.Since.Format(time.RFC3339))
			assert.Contains(t, a.CauseSummary.Sentence, want.sentence)
			assert.Contains(t, a.Advice[0], want.advice)
		}
	}
}

func TestLongTimeoutHidesNoPod(t *testing.T) {
	timeout := fields{"deletion": fields{"nodeDrainTimeoutSeconds": day * 60}}
	for _, message := range []string{refusal(1, 1), "* Pod shop/db-0: deletionTimestamp set"} {
		a, _ := assess(t, health.Clock{}, withSpec(leaving(14, "DrainingNode "+message).objects(), theMachine, timeout)...)
		assert.Empty(t, a.Advice)

		a, _ = assess(t, health.Clock{}, withSpec(leaving(15, "DrainingNode "+message).objects(), theMachine, timeout)...)
		assert.Equal(t, health.Progressing, a.Health)
		assert.Contains(t, a.Chain[0].Message, "shop/db-0")
		assert.Contains(t, a.Advice[0], "ends the wait at "+ago(15-day))
	}
}

func TestStopThatRenewsItsTime(t *testing.T) {
	stopped := func(more ...fields) fields {
		more = append(more, cond(0, "ValidMachineConfig False ValidationFailed it is immutable"), cond(day, "UpdatingConfig True"))
		return nodePool("aaaaaaaa", fields{"replicas": 2}, 2, more...)
	}
	event := func(message string, count, last int) fields {
		return fields{
			"apiVersion": "v1", "kind": "Event", "metadata": fields{"name": "e", "namespace": "clusters"},
			"involvedObject": fields{"kind": "NodePool", "name": "workers"}, "type": "Warning", "reason": "ReconcileError",
			"message": message, "count": count, "firstTimestamp": ago(hour), "lastTimestamp": ago(last),
		}
	}

	for name, test := range map[string]struct {
		objects []fields
		want    health.Health
	}{
		"nothing else dates it":    {[]fields{stopped()}, health.Progressing},
		"Events repeat it":         {[]fields{stopped(), event("failed: it is immutable", 90, 1)}, stuck},
		"it happened twice":        {[]fields{stopped(), event("failed: it is immutable", 2, 1)}, health.Progressing},
		"those Events have ended":  {[]fields{stopped(), event("failed: it is immutable", 90, 40)}, health.Progressing},
		"they have another error":  {[]fields{stopped(), event("conflict", 90, 1)}, health.Progressing},
		"the update has no Secret": {[]fields{stopped(cond(hour, "ValidGeneratedPayload False NotFound"))}, stuck},
		"it has just begun":        {[]fields{stopped(cond(1, "ValidGeneratedPayload False NotFound"))}, health.Progressing},
	} {
		a, _ := assess(t, health.Clock{}, test.objects...)
		assert.Equal(t, test.want, a.Health, name)
		assert.Equal(t, test.want == stuck, a.Step == health.OperatorReconcile, name)
	}
}

func TestFailedScaleSetOfAMachinePoolAlone(t *testing.T) {
	for reason, fails := range map[string]bool{"ScaleSetProvisionFailed": true, "ScaleSetUpdating": false} {
		pool := machinePool(month, true, []fields{routine(cond(10, "InfrastructureReady False "+reason))}, nil)[0]
		a, _ := assess(t, health.Clock{}, pool)
		assert.Equal(t, fails, a.Health == stuck, reason)
	}
}

func TestSilentProviderMayLackItsCluster(t *testing.T) {
	a, _ := assess(t, health.Clock{}, lacksInstance(hour).objects()...)
	require.Len(t, a.Also, 1)
	assert.Equal(t, "InfrastructureNotFound", a.Also[0].Reason)

	a, _ = assess(t, health.Clock{}, lacksInstance(hour, cond(hour, "Ready False NoCapacity it is full")).objects()...)
	assert.Empty(t, a.Also)
}

func TestNodeMustBeThatOfTheMachine(t *testing.T) {
	address := []fields{{"type": "InternalIP", "address": "192.0.2.1"}}
	node := func(id string, age int, annotations fields) fields {
		return fields{
			"apiVersion": "v1", "kind": "Node", "spec": fields{"providerID": id},
			"metadata": fields{"name": "node", "creationTimestamp": ago(age), "annotations": annotations},
			"status":   fields{"addresses": address, "conditions": []fields{cond(hour, "Ready False KubeletNotReady")}},
		}
	}
	stranger := func(status fields) fields {
		return object("Machine", "stranger", month, nil, fields{"clusterName": "other", "providerID": "example://2"}, status)
	}
	namesake := stranger(fields{"nodeRef": fields{"name": "node"}})
	down := running(cond(hour, "NodeHealthy False NodeNotHealthy"))
	booting := lacksNode(hour)
	booting.status = fields{"addresses": address}

	for name, test := range map[string]struct {
		world  world
		more   []fields
		reason string
	}{
		"the provider IDs are equal":   {down, []fields{node("example://1", hour, nil), namesake}, "KubeletNotReady"},
		"they differ":                  {down, []fields{node("example://2", hour, nil)}, "NodeNotHealthy"},
		"it names another cluster":     {down, []fields{node("example://1", hour, fields{"cluster.x-k8s.io/cluster-name": "other"})}, "NodeNotHealthy"},
		"two Machines have its name":   {down, []fields{node("", hour, nil), namesake}, "NodeNotHealthy"},
		"it has only the address":      {booting, []fields{node("", hour, nil)}, "NoProviderID"},
		"its ID has another format":    {booting, []fields{node("example:///1", hour, nil)}, "ProviderIDMismatch"},
		"it is older than the Machine": {booting, []fields{node("", day, nil)}, "InspectionFailed"},
		"two have its address":         {booting, []fields{node("", hour, nil), stranger(fields{"addresses": address})}, "InspectionFailed"},
	} {
		objects := withSpec(test.world.objects(), theMachine, fields{"providerID": "example://1"})
		a, _ := assess(t, health.Clock{}, append(objects, test.more...)...)
		assert.Equal(t, test.reason, a.Chain[0].Reason, name)
	}
}
