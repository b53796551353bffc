package health_test

import (
	"cmp"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

func routine(c fields) fields { c["severity"] = "Info"; return c }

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
func assess(t *testing.T, clock health.Clock, objects ...fields) (health.Assessment, model.Result) {
	t.Helper()
	r, result := explainPool(t, clock, objects...)
	return r.Assessment, result
}

func explainPool(t *testing.T, clock health.Clock, objects ...fields) (*health.Report, model.Result) {
	t.Helper()
	s := snapshot(t, objects...)
	if hosted := nodepool.NewFleet(s, nodepool.Parameters{Now: now, Clock: clock}).Pools(); len(hosted) > 0 {
		hazards.Explain(hosted[0])
		return hosted[0].Health(), hosted[0].Result
	}
	all := pools.Find(pools.Input{Snapshot: s, Now: now, Clock: clock, Claimed: func(*model.Object) bool { return false }})
	p := all[slices.IndexFunc(all, func(p *pools.Pool) bool { return p.Name == "workers" })]
	p.Explain()
	return p.Health(), p.Result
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

func withSpec(objects []fields, i int, more fields) []fields {
	maps.Copy(objects[i]["spec"].(fields), more)
	return objects
}

// The places of objects in a world.
const (
	theCluster = iota
	thePool
	theSet
	theMachine
)

// topology is a Cluster at rest that asks for a version, and has a condition TopologyReconciled.
func topology(n int, version, reason string) []fields {
	w := running()
	w.cluster = []fields{cond(n, "TopologyReconciled False "+reason)}
	objects := withSpec(w.objects(), theCluster, fields{"topology": fields{"version": version, "workers": fields{"machineDeployments": []fields{{"name": "workers"}}}}})
	objects[thePool]["metadata"].(fields)["labels"] = fields{"topology.cluster.x-k8s.io/owned": "", "topology.cluster.x-k8s.io/deployment-name": "workers"}
	template := fields{"template": fields{"spec": fields{"clusterName": "demo", "version": "v1.33.1"}}}
	return append(withSpec(withSpec(objects, thePool, template), theSet, template), plane("v1.34.1"))
}

func plane(version string, conditions ...fields) fields {
	o := object("KubeadmControlPlane", "plane", month, nil, fields{"version": version, "replicas": 1},
		fields{"version": version, "replicas": 1, "upToDateReplicas": 1, "readyReplicas": 1, "availableReplicas": 1, "conditions": conditions})
	o["apiVersion"] = "controlplane.cluster.x-k8s.io/v1beta2"
	return o
}

// machinePool has one instance, unless its status says that it has never been provisioned.
func machinePool(age int, provisioned bool, own, infra []fields) []fields {
	spec := fields{"clusterName": "demo", "version": "v1.33.1", "infrastructureRef": ref("infrastructure", "ExampleMachinePool", "workers")}
	spec["bootstrap"] = fields{"configRef": ref("bootstrap", "ExampleConfig", "workers")}
	status := fields{"initialization": fields{"infrastructureProvisioned": provisioned}, "conditions": append(own, cond(age, "Ready True"))}
	if provisioned {
		status["replicas"], status["availableReplicas"] = 1, 1
	}
	return []fields{
		object("MachinePool", "workers", age, nil, fields{"clusterName": "demo", "replicas": 1, "template": fields{"spec": spec}}, status),
		provided("infrastructure", "ExampleMachinePool", "workers", age, infra),
	}
}

// heldNodeGroup is an EKS node group that has been refused for so many minutes, with its control plane.
func heldNodeGroup(failsFor int, controlPlane fields) []fields {
	objects := machinePool(month, true, nil, []fields{severe(cond(failsFor, "Ready False Odd"))})
	objects[0]["spec"].(fields)["template"].(fields)["spec"].(fields)["infrastructureRef"] = ref("infrastructure", "AWSManagedMachinePool", "workers")
	objects[1]["kind"] = "AWSManagedMachinePool"
	spec := fields{"controlPlaneRef": ref("controlplane", "AWSManagedControlPlane", "demo")}
	cluster := object("Cluster", "demo", month, nil, spec, fields{"conditions": []fields{cond(month, "ControlPlaneInitialized True")}})
	return append(objects, cluster, provided("controlplane", "AWSManagedControlPlane", "demo", month, []fields{controlPlane}))
}

// largePool is a MachinePool that wants 17 instances, and whose provider reports a status.
func largePool(instances int, status fields) []fields {
	objects := withSpec(machinePool(month, true, nil, nil), 0, fields{"replicas": 17})
	maps.Copy(objects[0]["status"].(fields), fields{"replicas": instances, "availableReplicas": instances})
	objects[1]["status"] = status
	return objects
}

// nodeless is a MachinePool whose conditions are all True, although its instance has no Node.
func nodeless(age, generation int) []fields {
	objects := withSpec(machinePool(age, true, nil, nil), 0, fields{"providerIDList": []string{"example://1"}})
	objects[0]["metadata"].(fields)["generation"] = generation
	maps.Copy(objects[0]["status"].(fields), fields{"availableReplicas": 0, "observedGeneration": generation})
	return objects
}

// withHost puts a physical host, which keeps its status in its spec, behind the machine.
func withHost(w world, status fields) []fields {
	w.infraKind = "HetznerBareMetalMachine"
	host := provided("infrastructure", "Host", "h", month, nil)
	host["metadata"].(fields)["ownerReferences"] = []fields{{"kind": w.infraKind, "name": "m"}}
	host["spec"] = fields{"status": status}
	return append(w.objects(), host)
}

// unseenEdit is a pool at rest whose controller has not observed an edit. It has no date if n is 0.
func unseenEdit(n int) []fields {
	objects := running().objects()
	metadata := objects[thePool]["metadata"].(fields)
	metadata["generation"] = 2
	if n > 0 {
		metadata["managedFields"] = []fields{{"time": ago(n), "fieldsV1": fields{"f:spec": fields{}}}}
	}
	return objects
}

// silentOperator has created no machines for a NodePool, and no condition says why.
func silentOperator(n int) fields {
	o := nodePool("aaaaaaaa", fields{"replicas": 2}, 0, cond(n, "AllMachinesReady False NotFound"))
	delete(o["status"].(fields), "version")
	return o
}

func reconcileError(n int) fields {
	return fields{
		"apiVersion": "v1", "kind": "Event", "metadata": fields{"name": "e", "namespace": "clusters"}, "type": "Warning", "reason": "ReconcileError",
		"involvedObject": fields{"kind": "NodePool", "name": "workers"}, "firstTimestamp": ago(n), "lastTimestamp": ago(0),
	}
}

func payloadCondition(n int, text string) []fields {
	return []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(n, "ValidGeneratedPayload "+text))}
}

// limitCase is a pool that gets a health when a step has lasted so many minutes, and not before.
type limitCase struct {
	row    limits.Limit
	limit  int
	health health.Health
	step   health.Step
	cause  string
	at     func(n int) []fields
}

const stuck, degraded = health.Stuck, health.Degraded

func limitCases() map[string]limitCase {
	return map[string]limitCase{
		"cluster infrastructure is silent": {limits.ClusterInfrastructure, 30, stuck, steps.ClusterInfrastructure, "ExampleCluster/demo", func(n int) []fields {
			return newCluster(n, "InfrastructureReady", provided("infrastructure", "ExampleCluster", "demo", n, nil)).objects()
		}},
		"cluster infrastructure fails": {limits.InfrastructureFault, 10, stuck, steps.ClusterInfrastructure, "ExampleCluster/demo", func(n int) []fields {
			return newCluster(n, "InfrastructureReady", provided("infrastructure", "ExampleCluster", "demo", n, []fields{severe(cond(n, "Network False Odd"))})).objects()
		}},
		"control plane is not in the input": {limits.ControlPlane, 30, stuck, steps.InitializeControlPlane, "Cluster/demo", func(n int) []fields {
			return newCluster(n, "ControlPlaneInitialized").objects()
		}},
		"control plane has a late step": {limits.BootstrapData, 10, stuck, steps.InitializeControlPlane, "Machine/first", func(n int) []fields {
			first := object("Machine", "first", n, fields{"ownerReferences": []fields{{"kind": "KubeadmControlPlane", "name": "plane"}}}, fields{"version": "v1.33.1"},
				fields{"conditions": []fields{cond(n, "BootstrapConfigReady False Odd")}})
			starting := plane("v1.33.1")
			starting["status"] = fields{"replicas": 1, "availableReplicas": 0}
			return newCluster(n+5, "ControlPlaneInitialized", starting, first).objects()
		}},
		"preflight check": {limits.Blocked, 2, stuck, steps.CreateMachine, "MachineSet/set", func(n int) []fields {
			w := running()
			w.pool, w.set = []fields{cond(n, "ScalingUp True")}, []fields{cond(n, `ScalingUp True ScalingUp is blocked because: ("Skew" preflight check failed)`)}
			return w.objects()
		}},
		"bootstrap data": {limits.BootstrapData, 10, stuck, health.BootstrapData, "ExampleConfig/m", func(n int) []fields {
			return world{age: n, machine: []fields{cond(n, "BootstrapConfigReady False NotReady")}, infra: []fields{cond(n, "Ready False Odd it failed")}}.objects()
		}},
		"instance is silent": {limits.Instance, 15, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields { return lacksInstance(n).objects() }},
		"instance advanced": {limits.Instance, 15, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n+30, cond(n, "Ready False Odd error: failed")).objects()
		}},
		"instance of a new cluster": {limits.NewCluster, 30, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			w := lacksInstance(n)
			w.clusterAge = w.age + 5
			return w.objects()
		}},
		"instance reports a normal wait as an error": {limits.Instance, 15, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n, severe(cond(n, "Ready False Odd")), severe(cond(n, "VMAddressesAssigned False Odd"))).objects()
		}},
		"instance keeps changing its reason": {limits.ChangingWait, 120, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n, cond(0, "Ready False Odd")).objects()
		}},
		"instance fails": {limits.MachineFault, 2, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n+5, severe(cond(n, "Ready False Odd"))).objects()
		}},
		"instance fails anew at each retry": {limits.RenewedFault, 30, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n, severe(cond(0, "Ready False Odd"))).objects()
		}},
		"instance fails while another part succeeds": {limits.MachineFault, 2, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n+5, severe(cond(n, "Booted False Odd")), cond(0, "Credentials True")).objects()
		}},
		"instance waits while another part keeps succeeding": {limits.ChangingWait, 120, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			return lacksInstance(n+5, cond(n, "Booted False Odd"), cond(0, "Credentials True")).objects()
		}},
		"instance has harmless conditions": {limits.Instance, 15, stuck, steps.CreateInstance, "ExampleMachine/m", func(n int) []fields {
			disk := provided("infrastructure", "Disk", "d", n, []fields{cond(n, "Running False Completed Import Complete"), cond(n, "Healthy Unknown Unknown")})
			disk["metadata"].(fields)["ownerReferences"] = []fields{{"kind": "ExampleMachine", "name": "m"}}
			return append(lacksInstance(n).objects(), disk)
		}},
		"Machine without a status": {limits.SilentMachine, 60, stuck, steps.CreateMachine, "Machine/m", func(n int) []fields {
			objects := world{age: n}.objects()
			delete(objects[theMachine], "status")
			return objects
		}},
		"bare metal": {limits.BareMetal, 60, stuck, steps.CreateInstance, "Metal3Machine/m", func(n int) []fields {
			w := lacksInstance(n)
			w.infraKind = "Metal3Machine"
			return w.objects()
		}},
		"host records a reboot as an error": {limits.BareMetal, 60, stuck, steps.CreateInstance, "Host/h", func(n int) []fields {
			return withHost(lacksInstance(n), fields{"errorType": "ssh reboot triggered", "errorMessage": "just now"})
		}},
		"host records an error": {limits.MachineFault, 2, stuck, steps.CreateInstance, "Host/h", func(n int) []fields {
			return withHost(lacksInstance(n), fields{"errorType": "registration error", "errorMessage": "no disk"})
		}},
		"host has its conditions in its spec": {limits.BareMetal, 60, stuck, steps.CreateInstance, "Host/h", func(n int) []fields {
			return withHost(lacksInstance(n), fields{"conditions": []fields{cond(n, "Provisioned False Odd")}})
		}},
		"Machine without conditions": {limits.SilentMachine, 60, stuck, health.BootstrapData, "ExampleConfig/m", func(n int) []fields {
			return world{age: n, status: fields{"phase": "Pending"}}.objects()
		}},
		"Node": {limits.Node, 15, stuck, health.JoinNode, "Machine/m", func(n int) []fields { return lacksNode(n).objects() }},
		"Node with a startup timeout": {limits.Node, 45, stuck, health.JoinNode, "Machine/m", func(n int) []fields {
			check := fields{"clusterName": "demo", "checks": fields{"nodeStartupTimeoutSeconds": 45 * 60}}
			return append(lacksNode(n).objects(), object("MachineHealthCheck", "check", month, nil, check, fields{}))
		}},
		"Node goes down": {limits.MachineCondition, 10, degraded, health.JoinNode, "Machine/m", func(n int) []fields { return running(cond(n, "NodeHealthy False")).objects() }},
		"Node of a new cluster": {limits.NewCluster, 30, degraded, health.JoinNode, "Machine/m", func(n int) []fields {
			return world{age: n + 2, clusterAge: n + 5, joined: true, machine: []fields{cond(n, "NodeHealthy False")}}.objects()
		}},
		"Node is updated in place": {limits.InPlaceUpdate, 30, degraded, health.JoinNode, "Machine/m", func(n int) []fields {
			return running(cond(n, "NodeHealthy False"), cond(n, "Updating True")).objects()
		}},
		"known condition":    {limits.MachineCondition, 10, degraded, health.MachineConditions, "Machine/m", func(n int) []fields { return running(cond(n, "HealthCheckSucceeded False")).objects() }},
		"unlisted condition": {limits.ProviderCondition, 60, degraded, health.MachineConditions, "Machine/m", func(n int) []fields { return running(cond(n, "Probed Unknown Odd waits")).objects() }},
		"unlisted fault":     {limits.ProviderConditionFault, 30, degraded, health.MachineConditions, "Machine/m", func(n int) []fields { return running(cond(n, "DiskDegraded True")).objects() }},
		"remediation":        {limits.Blocked, 2, degraded, steps.Remediate, "Machine/m", func(n int) []fields { return running(cond(n, "OwnerRemediated False")).objects() }},
		"counted by the pool": {limits.Summary, 30, degraded, health.CountMachines, "MachineDeployment/workers", func(n int) []fields {
			return world{age: month, status: fields{"phase": "Running"}, machine: []fields{cond(n, "NodeHealthy True")}}.objects()
		}},

		"counted after minReadySeconds": {limits.Summary, 90, degraded, health.CountMachines, "MachineDeployment/workers", func(n int) []fields {
			w := world{age: month, status: fields{"phase": "Running"}, machine: []fields{cond(n, "NodeHealthy True")}}
			return withSpec(w.objects(), thePool, fields{"minReadySeconds": 3600})
		}},
		"pool alone, with minReadySeconds": {limits.Summary, 90, degraded, health.CountMachines, "MachineDeployment/workers", func(n int) []fields {
			objects := world{pool: []fields{cond(n, "Available False NotAvailable")}}.objects()
			return withSpec(objects, thePool, fields{"template": fields{"spec": fields{"minReadySeconds": 3600}}})[:theSet]
		}},

		"hook":            {limits.Hook, 2, stuck, health.DeletionHooks, "Machine/m", func(n int) []fields { return hooked(n, "backup").objects() }},
		"provider's hook": {limits.ProviderHook, 10, stuck, health.DeletionHooks, "Machine/m", func(n int) []fields { return hooked(n, "kcp-cleanup").objects() }},
		"hook in which a provider releases its host": {limits.BareMetal, 60, stuck, health.DeletionHooks, "AgentMachine/m", func(n int) []fields {
			w := hooked(n-hour, "agentmachine")
			w.infraKind, w.infra, w.deleted, w.status = "AgentMachine", []fields{cond(n, "Ready False Odd")}, n, nil
			return w.objects()
		}},
		"drain":              {limits.Drain, 15, stuck, health.Drain, "Machine/m", func(n int) []fields { return leaving(n, "DrainingNode * Pod error-pages/a").objects() }},
		"refused eviction":   {limits.Drain, 15, stuck, health.Drain, "Machine/m", func(n int) []fields { return leaving(n, "DrainingNode cannot evict pod as it would").objects() }},
		"volumes":            {limits.Deletion, 10, stuck, health.DetachVolumes, "Machine/m", func(n int) []fields { return leaving(n, "WaitingForVolumeDetach").objects() }},
		"deletion of a Node": {limits.Deletion, 10, stuck, steps.DeleteNode, "Machine/m", func(n int) []fields { return leaving(n, "DeletingNode").objects() }},
		"drain with a timeout": {limits.AfterTimeout, 32, stuck, health.Drain, "Machine/m", func(n int) []fields {
			return withSpec(leaving(n, "DrainingNode").objects(), theMachine, fields{"deletion": fields{"nodeDrainTimeoutSeconds": 1800}})
		}},
		"volumes with a timeout of the older API": {limits.AfterTimeout, 22, stuck, health.DetachVolumes, "Machine/m", func(n int) []fields {
			return withSpec(leaving(n, "WaitingForVolumeDetach").objects(), theMachine, fields{"nodeVolumeDetachTimeout": "20m"})
		}},
		"deletion of a bare metal instance": {limits.BareMetal, 60, stuck, steps.DeleteInstance, "Machine/m", func(n int) []fields {
			w := leaving(n, "WaitingForInfrastructureDeletion")
			w.infraKind = "Metal3Machine"
			return w.objects()
		}},
		"deletion of an instance": {limits.Deletion, 10, stuck, steps.DeleteInstance, "ExampleMachine/m", func(n int) []fields {
			objects := leaving(n+20, "WaitingForInfrastructureDeletion").objects()
			objects[5]["metadata"].(fields)["deletionTimestamp"] = ago(n)
			return objects
		}},
		"finalizer": {limits.Finalizers, 30, stuck, steps.RemoveFinalizers, "MachineDeployment/workers", func(n int) []fields { return scene{deleted: n}.objects() }},

		"no progress": {limits.NoProgress, 120, stuck, health.CountMachines, "MachineDeployment/workers", func(n int) []fields {
			w := running()
			w.pool = []fields{cond(n, "RollingOut True")}
			return w.objects()
		}},
		"outdated machines are down in a rollout that stands": {limits.NoProgressWhileFailing, 60, stuck, health.JoinNode, "Machine/m0", func(n int) []fields {
			dead := machine{age: month, old: true, conditions: []fields{cond(day, "NodeHealthy False")}}
			return scene{rolling: n, machines: []machine{dead, dead, {age: n}}, deployment: []fields{cond(day, "MachinesReady False NotReady * NodeHealthy: down")}}.objects()
		}},
		"edit is not observed": {limits.UnseenEdit, 120, stuck, health.ObserveEdit, "MachineDeployment/workers", unseenEdit},
		"edit without a date is not observed by a controller that is down": {limits.ClusterFailure, 10, stuck, health.ObserveEdit, "Deployment/capi-controller-manager", func(n int) []fields {
			controller := object("Deployment", "capi-controller-manager", month, fields{"namespace": "capi-system"}, fields{}, fields{"conditions": []fields{cond(n, "Available False")}})
			controller["apiVersion"] = "apps/v1"
			return append(unseenEdit(0), controller)
		}},
		"in-place update fails": {limits.Blocked, 2, stuck, health.UpdateMachines, "Machine/m", func(n int) []fields { return running(cond(n, "Updating True InPlaceUpdateFailed")).objects() }},
		"control plane's health": {limits.ControlPlaneHealth, 10, degraded, health.PoolConditions, "MachineDeployment/workers", func(n int) []fields {
			w := running()
			w.pool = []fields{cond(n, "EtcdClusterHealthy False")}
			return w.objects()
		}},

		"topology fails at rest":    {limits.Topology, 10, degraded, health.ApplyClass, "Cluster/demo", func(n int) []fields { return topology(n, "v1.33.1", "ReconcileFailed") }},
		"topology holds an upgrade": {limits.Blocked, 2, stuck, health.ApplyClass, "Cluster/demo", func(n int) []fields { return topology(n, "v1.34.1", "ReconcileFailed") }},
		"lifecycle hook":            {limits.Topology, 10, stuck, health.LifecycleHooks, "Cluster/demo", func(n int) []fields { return topology(n, "v1.34.1", "LifecycleHookBlocking") }},

		"MachinePool fails": {limits.InfrastructureFault, 10, stuck, steps.CreateInstance, "ExampleMachinePool/workers", func(n int) []fields {
			return machinePool(month, true, nil, []fields{severe(cond(n, "Group False Odd"))})
		}},
		"EKS never finishes the control plane": {limits.AwaitedControlPlane, 120, stuck, steps.CreateInstance, "AWSManagedMachinePool/workers", func(n int) []fields {
			return heldNodeGroup(n, cond(n, "EKSControlPlaneUpdating True"))
		}},
		"EKS still refuses the pool after the control plane": {limits.InfrastructureFault, 10, stuck, steps.CreateInstance, "AWSManagedMachinePool/workers", func(n int) []fields {
			return heldNodeGroup(n+70, routine(cond(n, "EKSControlPlaneUpdating False updated")))
		}},
		"MachinePool is never provisioned": {limits.Summary, 30, stuck, steps.CreateInstance, "ExampleMachinePool/workers", func(n int) []fields {
			return machinePool(n, false, []fields{cond(n, "InfrastructureReady False NotReady")}, nil)
		}},
		"MachinePool is updated by its provider": {limits.NoProgress, 120, stuck, health.CountMachines, "ExampleMachinePool/workers", func(n int) []fields {
			return machinePool(month, true, nil, []fields{routine(cond(n, "Ready False Odd it is updating"))})
		}},
		"provider names its update": {limits.NoProgress, 120, stuck, health.CountMachines, "ExampleMachinePool/workers", func(n int) []fields {
			return machinePool(month, true, nil, []fields{cond(month, "Ready True"), cond(n, "PoolUpgrading True Odd to a new version")})
		}},
		"provider without a summary updates its pool": {limits.NoProgress, 120, stuck, health.CountMachines, "ExampleMachinePool/workers", func(n int) []fields {
			return machinePool(month, true, nil, []fields{routine(cond(n, "PoolReady False Odd"))})
		}},
		"provider updates many instances": {limits.InstanceUpdate, 170, stuck, health.CountMachines, "ExampleMachinePool/workers", func(n int) []fields {
			return largePool(17, fields{"conditions": []fields{routine(cond(n, "Ready False Odd"))}})
		}},
		"provider does not add instances to many": {limits.NoProgress, 120, stuck, health.CountMachines, "ExampleMachinePool/workers", func(n int) []fields {
			return largePool(12, fields{"conditions": []fields{cond(n, "PoolUpdating True")}})
		}},
		"scale set of many instances has failed": {limits.InfrastructureFault, 10, stuck, steps.CreateInstance, "ExampleMachinePool/workers", func(n int) []fields {
			return largePool(17, fields{"provisioningState": "Failed", "conditions": []fields{routine(cond(n, "Ready False Odd"))}})
		}},
		"only a field shows the update": {limits.InstanceUpdate, 170, stuck, health.CountMachines, "MachinePool/workers", func(n int) []fields {
			objects := largePool(17, fields{"nodepoolLifecycleState": "UPDATING"})
			objects[1]["metadata"].(fields)["managedFields"] = []fields{{"time": ago(n), "subresource": "status", "fieldsV1": fields{"f:status": fields{}}}}
			return objects
		}},
		"managed control plane updates while it serves": {limits.InvisibleProgress, day, stuck, health.CountMachines, "GCPManagedControlPlane/workers", func(n int) []fields {
			return []fields{provided("controlplane", "GCPManagedControlPlane", "workers", month, []fields{cond(month, "Ready True"), cond(n, "GKEControlPlaneUpdating True Odd")})}
		}},
		"provider cannot start an upgrade": {limits.InfrastructureFault, 10, degraded, health.PoolConditions, "ROSAControlPlane/workers", func(n int) []fields {
			return []fields{provided("controlplane", "ROSAControlPlane", "workers", month, []fields{cond(month, "Ready True"), cond(n, "ROSAControlPlaneUpgrading False Odd a gate is closed")})}
		}},
		"provider's update of a Machine": {limits.ProviderCondition, hour, degraded, health.MachineConditions, "Machine/m", func(n int) []fields {
			return running(cond(month, "Ready True"), cond(n, "FirmwareUpdating True Odd it is flashed")).objects()
		}},
		"MachinePool alone mirrors that update": {limits.NoProgress, 120, stuck, health.CountMachines, "MachinePool/workers", func(n int) []fields {
			return machinePool(month, true, []fields{routine(cond(n, "InfrastructureReady False Odd it is updating"))}, nil)[:1]
		}},
		"provider does not scale a MachinePool": {limits.NoProgress, 120, stuck, health.CountMachines, "ExampleMachinePool/workers", func(n int) []fields {
			objects := withSpec(machinePool(month, true, nil, []fields{cond(month, "Ready True")}), 0, fields{"replicas": 2})
			objects[0]["metadata"].(fields)["managedFields"] = []fields{{"time": ago(n), "fieldsV1": fields{"f:spec": fields{}}}}
			return objects
		}},
		"first instance of a MachinePool gets no Node": {limits.PoolMachines, 30, stuck, health.JoinNode, "MachinePool/workers", func(n int) []fields { return nodeless(n, 2) }},
		"MachinePool does not mirror its bootstrap config": {limits.PoolMachines, 30, stuck, health.BootstrapData, "ExampleConfig/workers", func(n int) []fields {
			objects := machinePool(n, false, nil, []fields{cond(n, "Ready False Odd it failed")})
			objects[0]["status"].(fields)["initialization"].(fields)["bootstrapDataSecretCreated"] = false
			return append(objects, provided("bootstrap", "ExampleConfig", "workers", n, nil))
		}},
		"MachinePool waits for its cluster": {limits.ClusterInfrastructure, 30, stuck, steps.ClusterInfrastructure, "ExampleCluster/demo", func(n int) []fields {
			cluster := newCluster(n, "InfrastructureReady").objects()[theCluster]
			return append(machinePool(n, false, []fields{cond(n, "BootstrapReady False Odd")}, nil), cluster, provided("infrastructure", "ExampleCluster", "demo", n, nil))
		}},

		"operator ends its pass silently": {limits.SilentOperator, 30, stuck, health.OperatorReconcile, "NodePool/workers", func(n int) []fields { return []fields{silentOperator(n)} }},
		"operator repeats a ReconcileError": {limits.ReconcileError, 10, stuck, health.OperatorReconcile, "NodePool/workers", func(n int) []fields {
			return []fields{silentOperator(n + 5), reconcileError(n)}
		}},
		"payload is invalid":                          {limits.Blocked, 2, degraded, health.ServePayload, "NodePool/workers", func(n int) []fields { return payloadCondition(n, "False InvalidConfig") }},
		"payload is invalid without a status":         {limits.Blocked, 2, degraded, health.ServePayload, "NodePool/workers", func(n int) []fields { return payloadCondition(n, " InvalidConfig") }},
		"payload of an unknown hash is not generated": {limits.HostedCluster, 30, degraded, health.ServePayload, "NodePool/workers", func(n int) []fields { return payloadCondition(n, "False CloudConfigPending") }},
		"payload is not generated": {limits.Payload, 10, degraded, health.ServePayload, "NodePool/workers", func(n int) []fields {
			pool := nodePool("bbbbbbbb", fields{"replicas": 2}, 2, cond(n, "ValidGeneratedPayload False CloudConfigPending"), cond(month, "ConfigUpdatePending False AsExpected"))
			// Without a baseline, the operator reports no pending update whatever its hash is.
			pool["metadata"].(fields)["annotations"].(fields)[nodepool.AnnotationBaseline] = "cccccccc"
			return append(scene{machines: []machine{healthy, healthy}}.objects(), pool)
		}},
		"invalid setting": {limits.PoolCondition, 10, degraded, health.PoolConditions, "NodePool/workers", func(n int) []fields {
			return []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(n, "ValidPlatformConfig False Odd"))}
		}},
		"operator stops": {limits.Blocked, 2, stuck, health.OperatorReconcile, "NodePool/workers", func(n int) []fields { return stoppedOperator(n, "ValidReleaseImage False ValidationFailed") }},
		"operator waits for its cluster": {limits.HostedCluster, 30, stuck, health.OperatorReconcile, "NodePool/workers", func(n int) []fields {
			return stoppedOperator(n, "ValidMachineConfig False ValidationFailed expected 2 core ignition configs, found 0")
		}},
		"ignition": {limits.Ignition, 30, stuck, health.FetchIgnition, "NodePool/workers", func(n int) []fields {
			return []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 0, cond(n, "ReachedIgnitionEndpoint False ignitionNotReached"))}
		}},
		"Azure reports an instance after it gave up on its boot": {limits.Ignition, 30, stuck, health.FetchIgnition, "NodePool/workers", func(n int) []fields {
			booting := machine{age: n, noNode: true, conditions: []fields{cond(n-20, "InfrastructureReady True"), cond(n, "NodeHealthy Unknown InspectionFailed")}}
			objects := withSpec(scene{machines: []machine{booting}}.objects(), 0, fields{"infrastructureRef": ref("infrastructure", "AzureMachine", "m0")})
			return append(objects, nodePool("bbbbbbbb", fields{"replicas": 2}, 0, cond(n, "ReachedIgnitionEndpoint False ignitionNotReached")))
		}},
		"NodePool alone repeats a provider's failure": {limits.PoolCondition, 10, stuck, steps.CreateInstance, "NodePool/workers", func(n int) []fields {
			return []fields{nodePool("aaaaaaaa", fields{"replicas": 3}, 2, cond(n, "AllMachinesReady False InstanceProvisionFailed,WaitingForInfrastructure"))}
		}},
		"NodePool alone waits for its first instances": {limits.Instance, 15, stuck, steps.CreateInstance, "NodePool/workers", func(n int) []fields {
			return []fields{hostedCluster(), nodePool("aaaaaaaa", fields{"replicas": 2}, 0, cond(n, "AllMachinesReady False Odd"))}
		}},
		"NodePool alone waits for hosts": {limits.BareMetalSummary, 70, stuck, steps.CreateInstance, "NodePool/workers", func(n int) []fields {
			spec := fields{"replicas": 2, "platform": fields{"type": "Agent"}}
			return []fields{hostedCluster(), nodePool("aaaaaaaa", spec, 0, cond(n, "AllMachinesReady False Odd"))}
		}},
		"NodePool alone rolls": {limits.RolloutSummary, 120, stuck, steps.CreateInstance, "NodePool/workers", func(n int) []fields {
			return []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(n, "UpdatingConfig True"), cond(n, "AllMachinesReady False Odd"), cond(0, "AllNodesHealthy False Odd"))}
		}},
		"new machine has the old kubelet": {limits.MachineCondition, int(limits.MachineCondition.Duration().Minutes()), stuck, health.MachineConditions, "Machine/m", func(n int) []fields {
			return withKubelet(n, "v1.33.4")
		}},
		"NodePool waits for its control plane": {limits.HostedUpgrade, 120, stuck, health.OperatorReconcile, "NodePool/workers", func(n int) []fields {
			return refusedRelease("4.20.3", fields{"state": "Partial", "version": "4.20.3", "startedTime": ago(n)})
		}},
		"completion is not recorded": {limits.Completion, 10, stuck, health.RecordCompletion, "NodePool/workers", func(n int) []fields {
			outdated := cond(month, "MachinesUpToDate False NotUpToDate * Node.status.nodeInfo.kubeletVersion v1.32.1, 4.19.1 required")
			objects := scene{machines: []machine{healthy, healthy}, deployment: []fields{outdated}}.objects()
			return append(objects, nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(n, "UpdatingConfig True")))
		}},
		"host is imaged although its machine is Ready": {limits.BareMetal, 60, stuck, steps.CreateInstance, "Host/h", func(n int) []fields {
			w := lacksNode(n)
			w.status = fields{"phase": "Provisioning"}
			w.infra = []fields{cond(n, "Ready True")}
			return withHost(w, fields{"provisioningState": "image-installing"})
		}},
		"Machine is updated in place": {limits.MachineUpdate, 120, degraded, health.MachineConditions, "Machine/m", func(n int) []fields {
			return running(cond(n, "Updating True")).objects()
		}},
		"pool of a deleted cluster": {limits.ClusterDeletion, 60, stuck, steps.RemoveFinalizers, "Cluster/demo", func(n int) []fields {
			objects := running().objects()
			objects[theCluster]["metadata"].(fields)["deletionTimestamp"] = ago(n)
			return objects
		}},
		"control plane never ends its work": {limits.AdvancingControlPlane, day, stuck, steps.InitializeControlPlane, "Cluster/demo", func(n int) []fields {
			starting := plane("v1.33.1")
			starting["status"] = fields{"replicas": 1, "availableReplicas": 0}
			fresh := object("Machine", "first", 1, fields{"ownerReferences": []fields{{"kind": "KubeadmControlPlane", "name": "plane"}}}, fields{"version": "v1.33.1"},
				fields{"conditions": []fields{cond(1, "BootstrapConfigReady False Odd")}})
			return newCluster(n, "ControlPlaneInitialized", starting, fresh).objects()
		}},
	}
}

func hostedCluster() fields {
	o := object("HostedCluster", "demo", month, fields{"namespace": "clusters"}, fields{}, fields{})
	o["apiVersion"] = "hypershift.openshift.io/v1beta1"
	return o
}

func TestEachStepAndItsLimit(t *testing.T) {
	for name, test := range limitCases() {
		t.Run(name, func(t *testing.T) {
			alarms := []health.Health{stuck, degraded}
			early, _ := assess(t, health.Clock{}, test.at(test.limit-1)...)
			assert.NotContains(t, alarms, early.Health, "%v", early.Chain)
			assert.WithinRange(t, early.Due, now.Add(1), now.Add(time.Minute))

			late, result := assess(t, health.Clock{}, test.at(test.limit)...)
			require.Equal(t, test.health, late.Health)
			assert.Equal(t, test.step.String(), late.Step.String())
			assert.Equal(t, test.cause, late.Chain[0].Subject())
			rules, _ := warnings(t, result)
			assert.NotEmpty(t, rules)

			patient, _ := assess(t, health.Clock{StuckAfter: time.Duration(test.limit+hour) * time.Minute}, test.at(test.limit)...)
			assert.NotContains(t, alarms, patient.Health)
		})
	}
}

// These look like a late step, and are none.
func TestWhatIsNotLate(t *testing.T) {
	firstMachine := func(more ...fields) []fields {
		old, booting := machine{age: month, old: true}, machine{age: 1, noNode: true, conditions: []fields{cond(1, "NodeHealthy Unknown")}}
		return append(scene{rolling: 65, machines: []machine{old, old, booting}}.objects(), more...)
	}
	stripped := scene{machines: []machine{healthy, {age: month, noNode: true}}, deployment: []fields{cond(1, "Available False")}}.objects()
	delete(stripped[0], "status")
	delete(stripped[1], "status")
	sleeping := func(replicas int) []fields {
		hosted := provided("controlplane", "KamajiControlPlane", "workers", month, []fields{cond(day, "Available False"), cond(day, "PlaneIsReady False Odd it sleeps")})
		return withSpec([]fields{hosted}, 0, fields{"replicas": replicas})
	}
	woken := func(n int) []fields {
		objects := sleeping(2)
		objects[0]["metadata"].(fields)["managedFields"] = []fields{{"time": ago(n), "fieldsV1": fields{"f:spec": fields{"f:replicas": fields{}}}}}
		return objects
	}
	upgraded := provided("controlplane", "ROSAControlPlane", "workers", month, []fields{cond(month, "Ready True"), cond(day, "ROSAControlPlaneUpgrading False Odd")})
	upToDate := world{cluster: []fields{cond(2, "ControlPlaneMachinesUpToDate True")}}
	for name, test := range map[string]struct {
		objects []fields
		want    health.Health
	}{
		"workers waited for nothing":              {firstMachine(world{}.objects()[theCluster], plane("v1.34.1", cond(day, "RollingOut False"))), health.Stuck},
		"workers waited for the control plane":    {firstMachine(world{}.objects()[theCluster], plane("v1.34.1", cond(2, "RollingOut False"))), health.Progressing},
		"only the Cluster shows that they did":    {firstMachine(upToDate.objects()[theCluster]), health.Progressing},
		"a fault is older than its step":          {lacksInstance(1, severe(cond(20, "Booted False Odd"))).objects(), health.Progressing},
		"an edit may be a moment or a month old":  {unseenEdit(0), health.Unknown},
		"a MachinePool may just have been scaled": {nodeless(3*hour, 3), health.Progressing},
		"a provider's state has no date":          {largePool(17, fields{"nodepoolLifecycleState": "UPDATING"}), health.Progressing},
		"a hosted control plane has no replicas":  {sleeping(0), health.Healthy},
		"the same plane should have replicas":     {sleeping(2), health.Degraded},
		"it has just been scaled up":              {woken(1), health.Progressing},
		"it was scaled up hours ago":              {woken(180), health.Degraded},
		"an upgrade is over":                      {[]fields{upgraded}, health.Healthy},
		"a dump has no status of any Machine":     {stripped, health.Progressing},
	} {
		a, _ := assess(t, health.Clock{}, test.objects...)
		assert.Equal(t, test.want, a.Health, "%s: %v", name, a.Chain)
	}
}

func TestHostedPlaneThatNeverStartsIsStuck(t *testing.T) {
	hosted := provided("controlplane", "KamajiControlPlane", "workers", 90, []fields{cond(90, "AddressReady False Pending no endpoint yet")})
	objects := withSpec(newCluster(90, "ControlPlaneInitialized").objects()[:1], theCluster, fields{"controlPlaneRef": ref("controlplane", "KamajiControlPlane", "workers")})
	for _, input := range [][]fields{append(objects, hosted), {hosted}} {
		a, _ := assess(t, health.Clock{}, input...)
		assert.Equal(t, health.Stuck, a.Health)
		assert.Equal(t, "AddressReady", a.Chain[0].Type)
	}
}

func TestUnreadableCounterIsNoZero(t *testing.T) {
	pool := running(cond(month, "Available True")).objects()[thePool]
	pool["apiVersion"] = "cluster.x-k8s.io/v1beta1"
	pool["status"] = fields{"replicas": 1, "updatedReplicas": 1, "availableReplicas": "1", "conditions": []fields{cond(month, "Available True")}}
	a, _ := assess(t, health.Clock{}, pool)
	assert.Equal(t, health.Healthy, a.Health)
	assert.Contains(t, a.Notes[0], "status.availableReplicas is not a number")
}

func TestBriefStopOfTheOperatorIsUnderway(t *testing.T) {
	a, _ := assess(t, health.Clock{}, nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(1, "ValidReleaseImage False ValidationFailed")))
	assert.Equal(t, health.Healthy, a.Health)
	require.NotNil(t, a.Underway)
	assert.Equal(t, "ValidReleaseImage", a.Underway.Type)
}

// A fault has its finding at once, whatever the health says yet.
func TestRulesReportTheProblems(t *testing.T) {
	edited := nodePool("aaaaaaaa", fields{"replicas": 2}, 2, cond(hour, "ValidReleaseImage False ValidationFailed"))
	edited["metadata"].(fields)["generation"] = 2
	inPlace := func(n int) []fields {
		spec := fields{"replicas": 2, "management": fields{"upgradeType": "InPlace"}}
		return []fields{nodePool("aaaaaaaa", spec, 2, cond(n, "UpdatingConfig False InplaceUpgradeFailed disk full"))}
	}
	const blocked, failed, notReconciled = "nodepool/blocked", "nodepool/inplace-failed", "rollout/topology-not-reconciled"
	for name, test := range map[string]struct {
		objects    []fields
		health     health.Health
		rule, says string
	}{
		"the operator has just stopped": {stoppedOperator(1, "ValidReleaseImage False ValidationFailed"), health.Progressing, blocked, "other conditions may be out of date"},
		"the pool was edited since":     {[]fields{edited}, health.Progressing, blocked, "the NodePool has been edited since"},
		"the HostedCluster does not exist": {
			[]fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 2), {"apiVersion": "hypershift.openshift.io/v1beta1", "kind": "HostedClusterList", "items": []fields{
				{"metadata": fields{"name": "other", "namespace": "clusters"}},
			}}},
			health.Stuck, blocked, "HostedCluster clusters/demo does not exist",
		},
		"an upgrade has just failed":  {inPlace(1), health.Stuck, failed, "disk full"},
		"an upgrade failed long ago":  {inPlace(hour), health.Stuck, failed, "disk full"},
		"a topology has just failed":  {topology(1, "v1.33.1", "ReconcileFailed"), health.Healthy, notReconciled, "ReconcileFailed"},
		"a hook holds another's turn": {topology(day, "v1.33.1", "LifecycleHookBlocking"), health.Healthy, notReconciled, "LifecycleHookBlocking"},
	} {
		t.Run(name, func(t *testing.T) {
			a, result := assess(t, health.Clock{}, test.objects...)
			assert.Equal(t, test.health, a.Health)
			rules, text := warnings(t, result)
			assert.Equal(t, []string{test.rule}, rules)
			assert.Contains(t, text, test.says)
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
		m, _ := s.Get(model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Machine"}, "clusters-demo", "m")
		return health.ProgressFingerprint(m)
	}
	assert.NotEqual(t, mark("a/x, a/y, ... (3 more)"), mark("a/x, a/y, ... (2 more)"))
	assert.Equal(t, mark("a/x, a/y"), mark("a/x, a/z"), "a pod that returns is no progress")

	m := model.Reference{GroupKind: model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Machine"}, Namespace: "clusters-demo", Name: "m"}
	a, _ := assess(t, health.Clock{Advanced: map[model.Reference]time.Time{m: now.Add(-time.Minute)}}, leaving(hour, "DrainingNode").objects()...)
	assert.Equal(t, health.Progressing, a.Health)
}

func TestSilenceNamesTheLogs(t *testing.T) {
	w := lacksInstance(hour)
	w.infraKind = "AWSMachine"
	a, _ := assess(t, health.Clock{}, w.objects()...)
	assert.Contains(t, a.Advice[0], "kubectl logs -n capa-system deployment/capa-controller-manager")
}
