package health_test

import (
	"maps"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

func TestAdviceFitsTheCause(t *testing.T) {
	deadNode := leaving(hour, "DrainingNode")
	deadNode.machine = append(deadNode.machine, cond(hour, "NodeHealthy Unknown NodeConditionsFailed"))
	vSphere := lacksInstance(hour)
	vSphere.infraKind = "VSphereMachine"
	aws := lacksInstance(hour)
	aws.infraKind = "AWSMachine"
	preflight := func(check string) []fields {
		blocked := cond(hour, `ScalingUp True ScalingUp is blocked because: it is so ("`+check+`" preflight check failed)`)
		return world{pool: []fields{blocked}}.objects()[thePool:theSet]
	}
	terminated := running(cond(hour, "InfrastructureReady False InstanceTerminated"))
	stopped := nodePool("aaaaaaaa", fields{"replicas": 3}, 2, cond(hour, "AllMachinesReady False InstanceStopped,WaitingForInfrastructure"))
	notReady := world{pool: []fields{cond(day, "Available False NotAvailable")}}.objects()[thePool:theSet]
	members := running()
	members.pool = []fields{cond(hour, "EtcdClusterHealthy False")}
	etcdRestarts := running(cond(hour, "APIServerPodHealthy False Failed"), cond(1, "EtcdPodHealthy False Failed"))
	summedUp := func(reason string) []fields {
		c := severe(cond(hour, "MachineSetReady False"))
		c["reason"] = reason + " @ Machine/m"
		template := fields{"spec": fields{"infrastructureRef": ref("infrastructure", "AWSMachineTemplate", "workers")}}
		return withSpec(world{pool: []fields{c}}.objects(), thePool, fields{"template": template})[thePool:theSet]
	}
	onHost := func(w world) []fields {
		return withSpec(w.objects(), theMachine, fields{"providerID": "example://i-1"})
	}

	for name, test := range map[string]struct {
		objects []fields
		says    string
	}{
		"a budget refuses":            {leaving(hour, "DrainingNode cannot evict pod as it would").objects(), "relax the PodDisruptionBudget"},
		"a pod does not terminate":    {leaving(hour, "DrainingNode * Pod a/b: deletionTimestamp set").objects(), "do not terminate"},
		"a pod must complete":         {leaving(hour, "DrainingNode * Pod a/b: waiting for completion").objects(), "MachineDrainRule"},
		"the drained Node is dead":    {onHost(deadNode), "kubelet on host example://i-1"},
		"no Node joins":               {onHost(lacksNode(hour)), "bootstrap logs on host example://i-1"},
		"the bootstrap script fails":  {onHost(lacksInstance(hour, severe(cond(hour, "BootstrapSucceeded False Odd")))), "bootstrap logs on host example://i-1"},
		"an instance was terminated":  {terminated.objects(), "holds no data that you need; a MachineHealthCheck"},
		"that of a NodePool stopped":  {[]fields{stopped}, "spec.management.autoRepair"},
		"versions do not fit":         {preflight("KubeadmVersionSkew"), "upgrade the control plane only if it is older"},
		"no control plane is given":   {preflight("ControlPlaneIsStable"), "kubectl rollout-pin explain cluster/demo -n clusters-demo"},
		"a member is unhealthy":       {members.objects(), "kubectl get pods -n kube-system"},
		"etcd has just crashed again": {etcdRestarts.objects(), "kubectl logs -n kube-system etcd-"},
		"a summary has the failure":   {summedUp("InstanceProvisionFailed"), "kubectl logs -n capa-system"},
		"it has a lost instance":      {summedUp("InstanceTerminated"), "delete the instance's Machine so that it is replaced"},
		"a Node's config fails":       {running(cond(hour, "BootstrapConfigReady False NotReady")).objects(), "the machine has joined"},
		"only counters lack a Node":   {notReady, "kubectl get nodes"},
		"a known provider is silent":  {vSphere.objects(), "kubectl logs -n capv-system deployment/capv-controller-manager"},
		"another provider is silent":  {lacksInstance(hour).objects(), "kubectl get deployments -A -l cluster.x-k8s.io/provider"},
		"the input lacks its machine": {aws.objects()[:theMachine+1], "kubectl logs -n capa-system"},
	} {
		a, _ := assess(t, health.Clock{}, append(test.objects, provided("infrastructure", "ExampleCluster", "demo", month, nil))...)
		a.Advice = a.Ending.Within(a.Advice)
		require.Len(t, a.Advice, 1, name)
		assert.Contains(t, a.Advice[0], test.says, name)
		assert.Equal(t, name == "a budget refuses", strings.Contains(a.Advice[0], "Budget"), name)
	}
}

func TestLogsComeWithTheirCommand(t *testing.T) {
	ofHost := regexp.MustCompile(`(console|bootstrap|kubelet) logs`)
	for name, test := range limitCases() {
		a, _ := assess(t, health.Clock{}, test.at(test.limit)...)
		for _, advice := range a.Advice {
			assert.NotContains(t, advice, "{", name)
			if strings.Contains(ofHost.ReplaceAllString(advice, ""), "logs") {
				// Only the managed fields show who wrote a condition that is not Cluster API's.
				assert.Regexp(t, `kubectl logs -n |kubectl get .* --show-managed-fields`, advice, name)
			}
		}
	}
}

// A NodePool's summary drops the severity, so only the reason tells a failure from a boot.
func TestFailedInstancesOfANodePoolAlone(t *testing.T) {
	for reason, want := range map[string]health.Health{
		"InstanceStopped":  health.Stuck,
		"InstanceErrored":  health.Stuck,
		"InstanceDeleted":  health.Stuck,
		"InstanceNotReady": health.Progressing,
	} {
		a, _ := assess(t, health.Clock{}, nodePool("aaaaaaaa", fields{"replicas": 3}, 2, cond(10, "AllMachinesReady False "+reason)))
		assert.Equal(t, want, a.Health, reason)
	}
}

func TestControlPlaneAloneThatNeverAnswered(t *testing.T) {
	for reason, conditions := range map[string][]fields{
		"WaitingForKubeadmInit": {cond(day, "Ready False ScalingUp Scaling up to 3 replicas"), routine(cond(day, "Available False WaitingForKubeadmInit"))},
		"NotInitialized":        {cond(day, "Available False NotAvailable"), cond(day, "Initialized False NotInitialized")},
	} {
		pool := plane("v1.33.1", conditions...)
		pool["metadata"].(fields)["name"] = "workers"
		pool["spec"].(fields)["replicas"] = 3
		maps.Copy(pool["status"].(fields), fields{"readyReplicas": 0, "availableReplicas": 0})

		a, _ := assess(t, health.Clock{}, pool)
		require.Equal(t, health.Stuck, a.Health, reason)
		assert.Equal(t, reason, a.Chain[0].Reason)
		assert.Contains(t, a.Advice[0], "kubeadm init", reason)
	}
}

func TestLeftoverFailureOfAMachinePool(t *testing.T) {
	for says, infra := range map[string]fields{
		"--subresource=status":            cond(day, "Ready True"),
		"check the infrastructure object": cond(day, "Ready False Waiting"),
	} {
		objects := machinePool(day, true, nil, []fields{infra})
		objects[0]["status"].(fields)["failureMessage"] = "it has been deleted after being ready"

		a, _ := assess(t, health.Clock{}, objects...)
		require.Len(t, a.Advice, 1, says)
		assert.Contains(t, a.Advice[0], says)
	}
}

func TestSummaryHidesNoReason(t *testing.T) {
	mirrored := lacksInstance(hour, cond(hour, "Ready False NotReady * Powered: Condition is False"), cond(hour, "Powered False NoCapacity"))
	a, _ := assess(t, health.Clock{}, mirrored.objects()...)
	assert.Equal(t, "NoCapacity", a.Chain[0].Reason)

	onlyOlderTells := lacksInstance(hour)
	onlyOlderTells.status = fields{"deprecated": fields{"v1beta1": fields{"conditions": []fields{cond(hour, "InfrastructureReady False NoCapacity")}}}}
	a, _ = assess(t, health.Clock{}, onlyOlderTells.objects()[:theMachine+1]...)
	assert.Equal(t, "NoCapacity", a.Chain[0].Reason)
}

func TestDeletedInfrastructure(t *testing.T) {
	deleting := provided("infrastructure", "ExampleCluster", "demo", month, nil)
	deleting["metadata"].(fields)["deletionTimestamp"] = ago(hour)
	saysSo := leaving(hour, "WaitingForInfrastructureDeletion")
	saysSo.cluster = []fields{cond(hour, "InfrastructureReady False Deleted")}
	silent := leaving(hour, "WaitingForInfrastructureDeletion").objects()

	for _, objects := range [][]fields{append(silent, deleting), saysSo.objects()} {
		a, _ := assess(t, health.Clock{}, objects...)
		assert.Equal(t, "InfrastructureDeleted", a.Chain[0].Reason)
		assert.Contains(t, a.Advice[0], "restore ExampleCluster demo")
	}

	// A dump need not have every object, so absence alone is no cause.
	a, _ := assess(t, health.Clock{}, silent...)
	assert.NotEqual(t, "Cluster/demo", a.Chain[0].Subject())
	assert.Equal(t, "InfrastructureNotFound", a.Also[0].Reason)
	assert.Contains(t, a.Advice[0], "kubectl get examplecluster demo -n clusters-demo")

	a, _ = assess(t, health.Clock{}, append(silent, provided("infrastructure", "ExampleCluster", "demo", month, nil))...)
	assert.Empty(t, a.Also)
}

func TestInstancesAreNotNodes(t *testing.T) {
	older := func(counters fields) fields { return fields{"deprecated": fields{"v1beta1": counters}} }
	instances := fields{"providerIDList": []string{"example://1"}}

	for name, test := range map[string]struct {
		spec, status fields
		available    int
	}{
		"nothing shows Nodes":        {nil, nil, 1},
		"an instance has no Node":    {instances, nil, 0},
		"it has one":                 {instances, fields{"nodeRefs": []fields{{"name": "a"}}}, 1},
		"its Node is not ready":      {instances, fields{"nodeRefs": []fields{{"name": "a"}}, "deprecated": older(fields{"unavailableReplicas": 1})["deprecated"]}, 0},
		"an older counter is behind": {nil, older(fields{"readyReplicas": 1, "unavailableReplicas": 1}), 1},
	} {
		objects := withSpec(machinePool(5, true, nil, nil), 0, test.spec)
		maps.Copy(objects[0]["status"].(fields), test.status)

		a, _ := assess(t, health.Clock{}, objects...)
		assert.Equal(t, test.available, *a.Counts.Available, name)
		assert.Equal(t, test.available == 1, a.Health == health.Healthy, name)
	}
}
