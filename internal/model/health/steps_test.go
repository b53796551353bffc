package health_test

import (
	"cmp"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// world is a Cluster with a MachineDeployment of one machine, whose parts a test fills in.
type world struct {
	// age is that of the Machine, in minutes. The Cluster is a month old unless clusterAge says.
	age, clusterAge, deleted int
	joined                   bool
	infraKind                string
	// These are conditions, by object.
	cluster, pool, set, machine, config, infra []fields
	annotations, status                        fields
	more                                       []fields
}

func severe(c fields) fields { c["severity"] = "Error"; return c }

func provided(group, kind, name string, age int, conditions []fields) fields {
	o := object(kind, name, age, nil, fields{}, fields{"conditions": conditions})
	o["apiVersion"] = group + ".cluster.x-k8s.io/v1beta1"
	if conditions == nil {
		delete(o, "status")
	}
	return o
}

func ref(group, kind, name string) fields {
	return fields{"apiGroup": group + ".cluster.x-k8s.io", "kind": kind, "name": name}
}

func (w world) objects() []fields {
	kind, available := cmp.Or(w.infraKind, "ExampleMachine"), 0
	spec := fields{"clusterName": "demo", "infrastructureRef": ref("infrastructure", kind, "m"), "bootstrap": fields{"configRef": ref("bootstrap", "ExampleConfig", "m")}}
	metadata := fields{"ownerReferences": []fields{{"kind": "MachineSet", "name": "set"}}, "annotations": w.annotations}
	status := fields{"conditions": w.machine}
	maps.Copy(status, w.status)
	if w.joined {
		status["nodeRef"], available = fields{"name": "node"}, 1
	}
	infra := provided("infrastructure", kind, "m", w.age, w.infra)
	if w.deleted > 0 {
		metadata["deletionTimestamp"] = ago(w.deleted)
	}
	pool := fields{"clusterName": "demo", "replicas": 1, "template": fields{"spec": fields{"clusterName": "demo"}}}
	counters := func(conditions []fields) fields {
		return fields{"replicas": 1, "upToDateReplicas": 1, "availableReplicas": available, "conditions": conditions}
	}
	clusterAge := cmp.Or(w.clusterAge, month)
	return append([]fields{
		object("Cluster", "demo", clusterAge, nil,
			fields{"infrastructureRef": ref("infrastructure", "ExampleCluster", "demo"), "controlPlaneRef": ref("controlplane", "KubeadmControlPlane", "plane")},
			fields{"conditions": w.cluster}),
		object("MachineDeployment", "workers", clusterAge, nil, pool, counters(w.pool)),
		object("MachineSet", "set", clusterAge, fields{"ownerReferences": []fields{{"kind": "MachineDeployment", "name": "workers"}}}, pool, counters(w.set)),
		object("Machine", "m", w.age, metadata, spec, status),
		provided("bootstrap", "ExampleConfig", "m", w.age, w.config), infra,
	}, w.more...)
}

// assess explains the pool "workers", of whichever kind.
func assess(t *testing.T, clock health.Clock, objects ...fields) (health.Assessment, checks.Result) {
	t.Helper()
	s := snapshot(t, objects...)
	if hosted := nodepool.NewFleet(s, nodepool.Parameters{Now: now, Clock: clock}).Pools(); len(hosted) > 0 {
		hazards.Explain(hosted[0])
		return hosted[0].Health().Assessment, hosted[0].Result
	}
	all := pools.Find(pools.Input{Snapshot: s, Now: now, Clock: clock, Claimed: func(*checks.Object) bool { return false }})
	p := all[slices.IndexFunc(all, func(p *pools.Pool) bool { return p.Name == "workers" })]
	p.Explain()
	return p.Health().Assessment, p.Result
}

// Each function describes a pool whose step began n minutes ago.

func lacksInstance(n int, infra ...fields) world {
	return world{age: n + 20, machine: []fields{cond(n, "BootstrapConfigReady True"), cond(n+20, "InfrastructureReady False NotReady")}, infra: infra}
}

func lacksNode(n int) world {
	return world{age: n + 20, machine: []fields{cond(n, "InfrastructureReady True"), cond(n+20, "NodeHealthy Unknown InspectionFailed")}}
}

func running(conditions ...fields) world { return world{age: month, joined: true, machine: conditions} }

// leaving has been deleted for an hour longer, which must not count.
func leaving(n int, stage string) world {
	w := running(cond(n+hour, "Deleting True "+stage))
	w.deleted, w.status = n+hour, fields{"deletion": fields{"nodeDrainStartTime": ago(n)}}
	return w
}

func hooked(n int, name string) world {
	w := leaving(n, "WaitingForPreTerminateHook")
	w.annotations = fields{"pre-terminate.delete.hook.machine.cluster.x-k8s.io/" + name: ""}
	return w
}

func newCluster(n int, unmet string, more ...fields) world {
	return world{
		age: n, clusterAge: n, more: more, cluster: []fields{cond(n, unmet+" False NotReady")},
		machine: []fields{cond(n, "BootstrapConfigReady False NotReady")}, config: []fields{cond(n, "Ready False Waiting")},
	}
}

func stoppedOperator(n int, text string) []fields {
	return []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(n, text), cond(n, "UpdatingConfig True"))}
}

func TestEachStepAndItsLimit(t *testing.T) {
	const stuck, degraded = health.Stuck, health.Degraded
	for name, test := range map[string]struct {
		limit  int
		health health.Health
		step   health.Step
		cause  string
		at     func(n int) []fields
	}{
		"cluster infrastructure is silent": {30, stuck, health.ClusterInfrastructure, "ExampleCluster/demo", func(n int) []fields {
			return newCluster(n, "InfrastructureReady", provided("infrastructure", "ExampleCluster", "demo", n, nil)).objects()
		}},
		"cluster infrastructure fails": {10, stuck, health.ClusterInfrastructure, "ExampleCluster/demo", func(n int) []fields {
			return newCluster(n, "InfrastructureReady", provided("infrastructure", "ExampleCluster", "demo", n, []fields{severe(cond(n, "Network False Odd"))})).objects()
		}},
		"control plane is not in the input": {30, stuck, health.InitializeControlPlane, "Cluster/demo", func(n int) []fields {
			return newCluster(n, "ControlPlaneInitialized").objects()
		}},
		"control plane has a late step": {10, stuck, health.InitializeControlPlane, "Machine/first", func(n int) []fields {
			first := object("Machine", "first", n, fields{"ownerReferences": []fields{{"kind": "KubeadmControlPlane", "name": "plane"}}}, fields{},
				fields{"conditions": []fields{cond(n, "InfrastructureReady False Odd")}})
			return newCluster(n+5, "ControlPlaneInitialized", provided("controlplane", "KubeadmControlPlane", "plane", n, []fields{}), first).objects()
		}},
		"preflight check": {2, stuck, health.CreateMachine, "MachineSet/set", func(n int) []fields {
			w := running()
			w.pool, w.set = []fields{cond(n, "ScalingUp True")}, []fields{cond(n, `ScalingUp True ScalingUp is blocked because: ("Skew" preflight check failed)`)}
			return w.objects()
		}},
		"bootstrap data": {10, stuck, health.BootstrapData, "ExampleConfig/m", func(n int) []fields {
			return world{age: n, machine: []fields{cond(n, "BootstrapConfigReady False NotReady")}, infra: []fields{cond(n, "Ready False Odd it failed")}}.objects()
		}},
		"instance is silent": {10, stuck, health.CreateInstance, "ExampleMachine/m", func(n int) []fields { return lacksInstance(n).objects() }},
		"instance advanced": {10, stuck, health.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n+30, cond(n, "Ready False Odd error: failed")).objects()
		}},
		"instance keeps changing its reason": {120, stuck, health.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n, cond(0, "Ready False Odd")).objects()
		}},
		"instance fails": {2, stuck, health.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n+5, severe(cond(n, "Ready False Odd"))).objects()
		}},
		"instance fails anew at each retry": {30, stuck, health.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n, severe(cond(0, "Ready False Odd"))).objects()
		}},
		"bare metal": {60, stuck, health.CreateInstance, "Metal3Machine/m", func(n int) []fields {
			w := lacksInstance(n)
			w.infraKind = "Metal3Machine"
			return w.objects()
		}},
		"Machine without conditions": {60, stuck, health.BootstrapData, "ExampleConfig/m", func(n int) []fields {
			return world{age: n, status: fields{"phase": "Pending"}}.objects()
		}},
		"Node": {10, stuck, health.JoinNode, "Machine/m", func(n int) []fields { return lacksNode(n).objects() }},
		"Node with a startup timeout": {45, stuck, health.JoinNode, "Machine/m", func(n int) []fields {
			check := fields{"clusterName": "demo", "checks": fields{"nodeStartupTimeoutSeconds": 45 * 60}}
			return append(lacksNode(n).objects(), object("MachineHealthCheck", "check", month, nil, check, fields{}))
		}},
		"Node goes down": {10, degraded, health.JoinNode, "Machine/m", func(n int) []fields { return running(cond(n, "NodeHealthy False")).objects() }},
		"Node of a new cluster": {30, degraded, health.JoinNode, "Machine/m", func(n int) []fields {
			return world{age: n + 2, clusterAge: n + 5, joined: true, machine: []fields{cond(n, "NodeHealthy False")}}.objects()
		}},
		"Node is updated in place": {30, degraded, health.JoinNode, "Machine/m", func(n int) []fields {
			return running(cond(n, "NodeHealthy False"), cond(n, "Updating True")).objects()
		}},
		"known condition":    {10, degraded, health.MachineConditions, "Machine/m", func(n int) []fields { return running(cond(n, "HealthCheckSucceeded False")).objects() }},
		"unlisted condition": {60, degraded, health.MachineConditions, "Machine/m", func(n int) []fields { return running(cond(n, "Probed Unknown Odd waits")).objects() }},
		"unlisted fault":     {30, degraded, health.MachineConditions, "Machine/m", func(n int) []fields { return running(cond(n, "DiskDegraded True")).objects() }},
		"remediation":        {2, degraded, health.Remediate, "Machine/m", func(n int) []fields { return running(cond(n, "OwnerRemediated False")).objects() }},
		"counted by the pool": {30, degraded, health.CountMachines, "MachineDeployment/workers", func(n int) []fields {
			return world{age: month, status: fields{"phase": "Running"}, machine: []fields{cond(n, "NodeHealthy True")}}.objects()
		}},

		"hook":               {2, stuck, health.DeletionHooks, "Machine/m", func(n int) []fields { return hooked(n, "backup").objects() }},
		"provider's hook":    {10, stuck, health.DeletionHooks, "Machine/m", func(n int) []fields { return hooked(n, "kcp-cleanup").objects() }},
		"drain":              {10, stuck, health.Drain, "Machine/m", func(n int) []fields { return leaving(n, "DrainingNode * Pod error-pages/a").objects() }},
		"refused eviction":   {2, stuck, health.Drain, "Machine/m", func(n int) []fields { return leaving(n, "DrainingNode cannot evict pod as it would").objects() }},
		"volumes":            {10, stuck, health.DetachVolumes, "Machine/m", func(n int) []fields { return leaving(n, "WaitingForVolumeDetach").objects() }},
		"deletion of a Node": {10, stuck, health.DeleteNode, "Machine/m", func(n int) []fields { return leaving(n, "DeletingNode").objects() }},
		"deletion of an instance": {10, stuck, health.DeleteInstance, "ExampleMachine/m", func(n int) []fields {
			objects := leaving(n+20, "WaitingForInfrastructureDeletion").objects()
			objects[5]["metadata"].(fields)["deletionTimestamp"] = ago(n)
			return objects
		}},
		"finalizer": {30, stuck, health.RemoveFinalizers, "MachineDeployment/workers", func(n int) []fields { return scene{deleted: n}.objects() }},

		"no progress": {120, stuck, health.CountMachines, "MachineDeployment/workers", func(n int) []fields {
			w := running()
			w.pool = []fields{cond(n, "RollingOut True")}
			return w.objects()
		}},
		"operator stops": {2, stuck, health.OperatorPass, "NodePool/workers", func(n int) []fields { return stoppedOperator(n, "ValidReleaseImage False ValidationFailed") }},
		"operator waits for its cluster": {30, stuck, health.OperatorPass, "NodePool/workers", func(n int) []fields {
			return stoppedOperator(n, "ValidMachineConfig False ValidationFailed expected 2 core ignition configs, found 0")
		}},
		"ignition": {30, stuck, health.FetchIgnition, "NodePool/workers", func(n int) []fields {
			return []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 0, cond(n, "ReachedIgnitionEndpoint False ignitionNotReached"))}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			alarms := []health.Health{stuck, degraded}
			early, _ := assess(t, health.Clock{}, test.at(test.limit-1)...)
			assert.NotContains(t, alarms, early.Health, "%v", early.Chain)
			assert.Equal(t, now.Add(time.Minute), early.Due)

			late, result := assess(t, health.Clock{}, test.at(test.limit)...)
			require.Equal(t, test.health, late.Health)
			assert.Equal(t, test.step.String(), late.Step.String())
			assert.Equal(t, test.cause, late.Chain[0].Subject())
			rules, _ := warnings(t, result)
			assert.NotEmpty(t, rules)

			patient, _ := assess(t, health.Clock{StuckAfter: 3 * time.Hour}, test.at(test.limit)...)
			assert.NotContains(t, alarms, patient.Health)
		})
	}
}

func TestTerminalFailureCountsAtOnce(t *testing.T) {
	w := lacksInstance(0)
	w.status = fields{"failureMessage": "no such image"}
	a, _ := assess(t, health.Clock{StuckAfter: time.Hour}, w.objects()...)
	assert.Equal(t, health.Stuck, a.Health)
	assert.Contains(t, a.Advice[0], "terminal")
}

func TestUnreadableTimeIsNamedAndLowersNothing(t *testing.T) {
	w := lacksNode(hour)
	w.machine[0]["lastTransitionTime"], w.machine[1]["lastTransitionTime"] = "yesterday", "yesterday"
	a, _ := assess(t, health.Clock{}, w.objects()...)
	assert.Equal(t, health.Stuck, a.Health)
	assert.Contains(t, a.Notes[0], "Machine m: status.conditions[0].lastTransitionTime is not an RFC 3339 time")
}

func TestProgressThatOnlyAWatchSees(t *testing.T) {
	mark := func(pods string) string {
		s := snapshot(t, leaving(hour, "DrainingNode Drain not completed yet:\n* Pods "+pods+": not removed").objects()...)
		m, _ := s.Get(checks.GroupKind{Group: "cluster.x-k8s.io", Kind: "Machine"}, "clusters-demo", "m")
		return health.ProgressMark(m)
	}
	assert.NotEqual(t, mark("a/x, a/y, ... (3 more)"), mark("a/x, a/y, ... (2 more)"))
	assert.Equal(t, mark("a/x, a/y"), mark("a/x, a/z"), "a pod that returns is no progress")

	m := checks.Reference{GroupKind: checks.GroupKind{Group: "cluster.x-k8s.io", Kind: "Machine"}, Namespace: "clusters-demo", Name: "m"}
	a, _ := assess(t, health.Clock{Advanced: map[checks.Reference]time.Time{m: now.Add(-time.Minute)}}, leaving(hour, "DrainingNode").objects()...)
	assert.Equal(t, health.Progressing, a.Health)
}

func TestSilenceNamesTheLogs(t *testing.T) {
	w := lacksInstance(hour)
	w.infraKind = "AWSMachine"
	a, _ := assess(t, health.Clock{}, w.objects()...)
	assert.Contains(t, a.Advice[0], "kubectl logs -n capa-system deployment/capa-controller-manager")
}
