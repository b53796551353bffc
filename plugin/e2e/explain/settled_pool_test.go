package explain

import (
	"cmp"
	"maps"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// settledPool is what distinguishes one provider's working pool. Its methods add what Cluster API writes.
type settledPool struct {
	// Kind is a control plane, or the infrastructure of a MachinePool.
	Kind, APIVersion string
	// Variant names a further row of the same kind.
	Variant string
	// ProviderID is what precedes a machine's name in its provider ID.
	ProviderID string
	// Spec, Status and Conditions belong to that object.
	Spec, Status jsonObject
	Conditions   []string
	// Version is what the pool asks for, and Kubelet what its machines run. Either may be empty.
	Version, Kubelet string
	HasMachines      bool
	// MachineConditions are those that a control plane adds to its Machines.
	MachineConditions []string
	// StaleReplicas is spec.replicas of a MachinePool that an autoscaler has resized.
	StaleReplicas int
	// Annotations are those of the MachinePool.
	Annotations map[string]string

	hasStatusVersions bool
	// omitsMachines leaves the Machines out of the dump.
	omitsMachines bool
	// unreadyNodes is how many Nodes of a MachinePool without Machines are not ready.
	unreadyNodes int
	// editedAt is the last edit of the pool, or zero if it was only created.
	editedAt time.Time
	// instancesChangedAt is when Cluster API last updated spec.providerIDList, or zero.
	instancesChangedAt time.Time
	// oneIsRolledBack makes status.versions list one machine at Version.
	oneIsRolledBack bool
}

type jsonObject = map[string]any

var (
	settledAt       = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	settledMachines = []string{"web-a", "web-b", "web-c"}
)

// settledPoolsByName returns the rows by their kind, followed by their variant if they have one.
func settledPoolsByName(t *testing.T) map[string]settledPool {
	t.Helper()
	text, err := os.ReadFile("testdata/settled.yaml")
	require.NoError(t, err)
	var rows []settledPool
	require.NoError(t, yaml.UnmarshalStrict(text, &rows))
	byName := map[string]settledPool{}
	for _, row := range rows {
		name := strings.TrimSpace(row.Kind + " " + row.Variant)
		require.NotContains(t, byName, name)
		byName[name] = row
	}
	return byName
}

func (p settledPool) group() string {
	if _, found := provider.Lookup("controlplane.cluster.x-k8s.io", p.Kind); found || p.Kind == "KubeadmControlPlane" {
		return "controlplane.cluster.x-k8s.io"
	}
	return "infrastructure.cluster.x-k8s.io"
}

func (p settledPool) reference() jsonObject {
	return jsonObject{"apiGroup": p.group(), "kind": p.Kind, "name": "web"}
}

func (p settledPool) isMachinePool() bool { return strings.HasSuffix(p.Kind, "MachinePool") }

// countsAbsentMachines reports whether Cluster API takes the pool's counters and versions from Machines
// that the provider announces, but never creates.
func (p settledPool) countsAbsentMachines() bool {
	return p.Status["infrastructureMachineKind"] != nil && !p.HasMachines
}

// dump returns the pool prod/web with its Cluster and its Machines.
func (p settledPool) dump(t *testing.T) string {
	t.Helper()
	objects := p.controlPlaneObjects()
	if p.isMachinePool() {
		objects = p.machinePoolObjects()
	}

	pool := objects[0]
	owned := jsonObject{"f:version": jsonObject{}}
	if pool["kind"] == "MachinePool" {
		owned = jsonObject{"f:template": jsonObject{"f:spec": owned}}
	}
	pool["metadata"].(jsonObject)["managedFields"] = []jsonObject{{
		"manager": "kustomize-controller", "operation": "Apply", "time": cmp.Or(p.editedAt, settledAt), "fieldsV1": jsonObject{"f:spec": owned},
	}, {
		"manager": "manager", "operation": "Update", "time": cmp.Or(p.instancesChangedAt, settledAt),
		"fieldsV1": jsonObject{"f:spec": jsonObject{"f:providerIDList": jsonObject{}}},
	}}
	if running := cmp.Or(p.Kubelet, p.Version); p.hasStatusVersions && running != "" && !p.countsAbsentMachines() {
		pool["status"].(jsonObject)["versions"] = []jsonObject{{"version": running, "replicas": 3}}
	}
	if p.oneIsRolledBack {
		pool["status"].(jsonObject)["versions"] = []jsonObject{{"version": p.Version, "replicas": 1}, {"version": p.Kubelet, "replicas": 2}}
	}
	if p.HasMachines && !p.omitsMachines {
		objects = append(objects, lists.Map(settledMachines, func(name string) jsonObject { return p.machine(name, pool) })...)
	}

	return strings.Join(lists.Map(objects, func(o jsonObject) string {
		text, err := yaml.Marshal(o)
		require.NoError(t, err)
		return string(text)
	}), "---\n")
}

func (p settledPool) controlPlaneObjects() []jsonObject {
	return []jsonObject{p.providerObject(p.withVersion(jsonObject{}), jsonObject{}), settledCluster(jsonObject{"controlPlaneRef": p.reference()})}
}

func (p settledPool) machinePoolObjects() []jsonObject {
	ids := lists.Map(settledMachines, func(name string) string { return p.ProviderID + name })
	replicas := cmp.Or(p.StaleReplicas, 3)
	template := p.withVersion(jsonObject{"clusterName": "shop", "bootstrap": jsonObject{"dataSecretName": ""}, "infrastructureRef": p.reference()})
	status := jsonObject{
		"observedGeneration": 1, "replicas": 3, "readyReplicas": 3, "availableReplicas": 3, "upToDateReplicas": 3,
		"initialization": jsonObject{"bootstrapDataSecretCreated": true, "infrastructureProvisioned": true},
		"nodeRefs":       lists.Map(settledMachines, func(name string) jsonObject { return jsonObject{"name": name} }),
		"conditions":     settledConditions("Paused False NotPaused"),
		"deprecated":     jsonObject{"v1beta1": p.nodeStatus()},
	}
	switch {
	case p.countsAbsentMachines():
		maps.Copy(status, jsonObject{"readyReplicas": 0, "availableReplicas": 0, "upToDateReplicas": 0})
	case !p.HasMachines:
		status["upToDateReplicas"] = replicas
	}
	pool := settledObject("MachinePool", "web", jsonObject{"clusterName": "shop", "replicas": replicas, "providerIDList": ids, "template": jsonObject{"spec": template}}, status)
	pool["metadata"].(jsonObject)["annotations"] = p.Annotations
	return []jsonObject{pool, p.providerObject(jsonObject{"providerIDList": ids}, jsonObject{"ready": true, "replicas": 3}), settledCluster(jsonObject{})}
}

// nodeStatus returns the v1beta1 status of a MachinePool, which Cluster API takes from the Nodes.
func (p settledPool) nodeStatus() jsonObject {
	outcome := " True"
	if p.unreadyNodes > 0 {
		outcome = " False WaitingForReplicasReady Info"
	}
	return jsonObject{
		"readyReplicas": 3 - p.unreadyNodes,
		"conditions":    settledConditions("Ready"+outcome, "BootstrapReady", "InfrastructureReady", "ReplicasReady"+outcome),
	}
}

func (p settledPool) providerObject(spec, status jsonObject) jsonObject {
	maps.Copy(spec, p.Spec)
	maps.Copy(status, p.Status)
	if len(p.Conditions) > 0 {
		status["conditions"] = settledConditions(p.Conditions...)
	}
	o := settledObject(p.Kind, "web", spec, status)
	o["apiVersion"] = p.group() + "/" + p.APIVersion
	return o
}

func (p settledPool) machine(name string, owner jsonObject) jsonObject {
	spec := p.withVersion(jsonObject{"clusterName": "shop", "providerID": p.ProviderID + name})
	conditions := append([]string{"BootstrapConfigReady", "InfrastructureReady", "Paused False NotPaused", "Deleting False NotDeleting"}, p.MachineConditions...)
	if p.isMachinePool() {
		// Cluster API copies the version from the Node, and calls each such Machine up to date.
		spec["version"] = p.Kubelet
		conditions = append(conditions, "UpToDate")
	}

	status := jsonObject{"phase": "Running", "nodeRef": jsonObject{"name": name}, "nodeInfo": jsonObject{"kubeletVersion": p.Kubelet}}
	fromNode := []string{"NodeHealthy", "NodeReady", "Ready", "Available"}
	if p.Kubelet == "" {
		status = jsonObject{"phase": "Provisioned"}
		fromNode = []string{"NodeHealthy Unknown InspectionFailed", "NodeReady Unknown InspectionFailed", "Ready Unknown ReadyUnknown", "Available False NotReady"}
	}
	status["conditions"] = settledConditions(append(conditions, fromNode...)...)

	m := settledObject("Machine", name, spec, status)
	m["metadata"].(jsonObject)["ownerReferences"] = []jsonObject{{"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": "web", "controller": true}}
	return m
}

func (p settledPool) withVersion(spec jsonObject) jsonObject {
	if p.Version != "" {
		spec["version"] = p.Version
	}
	return spec
}

func settledCluster(spec jsonObject) jsonObject {
	return settledObject("Cluster", "shop", spec, jsonObject{"observedGeneration": 1, "conditions": settledConditions("InfrastructureReady", "ControlPlaneInitialized")})
}

func settledObject(kind, name string, spec, status jsonObject) jsonObject {
	metadata := jsonObject{
		"name": name, "namespace": "prod", "generation": 1, "resourceVersion": "7", "creationTimestamp": settledAt,
		"labels": jsonObject{"cluster.x-k8s.io/cluster-name": "shop"},
	}
	return jsonObject{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": kind, "metadata": metadata, "spec": spec, "status": status}
}

func settledConditions(written ...string) []jsonObject {
	return lists.Map(written, func(text string) jsonObject {
		condition := jsonObject{"status": "True", "lastTransitionTime": settledAt}
		keys := []string{"type", "status", "reason", "severity"}
		for i, word := range strings.Fields(text) {
			condition[keys[i]] = word
		}
		return condition
	})
}
