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
	// Spec, Status and Conditions belong to that object.
	Spec, Status jsonObject
	Conditions   []string
	// Version is what the pool asks for, and Kubelet what its machines run. Either may be empty.
	Version, Kubelet string
	HasMachines      bool
	// StaleReplicas is spec.replicas of a MachinePool that an autoscaler has resized.
	StaleReplicas int
	// Annotations are those of the MachinePool.
	Annotations map[string]string

	hasStatusVersions bool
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

func settledPoolsByKind(t *testing.T) map[string]settledPool {
	t.Helper()
	text, err := os.ReadFile("testdata/settled.yaml")
	require.NoError(t, err)
	var rows []settledPool
	require.NoError(t, yaml.UnmarshalStrict(text, &rows))
	byKind := map[string]settledPool{}
	for _, row := range rows {
		byKind[row.Kind] = row
	}
	return byKind
}

func (p settledPool) group() string {
	if _, found := provider.Lookup("controlplane.cluster.x-k8s.io", p.Kind); found {
		return "controlplane.cluster.x-k8s.io"
	}
	return "infrastructure.cluster.x-k8s.io"
}

func (p settledPool) reference() jsonObject {
	return jsonObject{"apiGroup": p.group(), "kind": p.Kind, "name": "web"}
}

// dump returns the pool prod/web with its Cluster and its Machines.
func (p settledPool) dump(t *testing.T) string {
	t.Helper()
	objects := p.controlPlaneObjects()
	if strings.HasSuffix(p.Kind, "MachinePool") {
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
	if running := cmp.Or(p.Kubelet, p.Version); p.hasStatusVersions && running != "" {
		pool["status"].(jsonObject)["versions"] = []jsonObject{{"version": running, "replicas": 3}}
	}
	if p.oneIsRolledBack {
		pool["status"].(jsonObject)["versions"] = []jsonObject{{"version": p.Version, "replicas": 1}, {"version": p.Kubelet, "replicas": 2}}
	}
	if p.HasMachines {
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
	ids := lists.Map(settledMachines, func(name string) string { return "example:///" + name })
	replicas := cmp.Or(p.StaleReplicas, 3)
	template := p.withVersion(jsonObject{"clusterName": "shop", "bootstrap": jsonObject{"dataSecretName": ""}, "infrastructureRef": p.reference()})
	status := jsonObject{
		"observedGeneration": 1, "replicas": 3, "readyReplicas": 3, "availableReplicas": 3, "upToDateReplicas": 3,
		"initialization": jsonObject{"bootstrapDataSecretCreated": true, "infrastructureProvisioned": true},
		"nodeRefs":       lists.Map(settledMachines, func(name string) jsonObject { return jsonObject{"name": name} }),
		"deprecated":     jsonObject{"v1beta1": jsonObject{"readyReplicas": 3, "conditions": settledConditions("Ready", "InfrastructureReady", "ReplicasReady")}},
	}
	if !p.HasMachines {
		status["upToDateReplicas"] = replicas
	}
	pool := settledObject("MachinePool", "web", jsonObject{"clusterName": "shop", "replicas": replicas, "providerIDList": ids, "template": jsonObject{"spec": template}}, status)
	pool["metadata"].(jsonObject)["annotations"] = p.Annotations
	return []jsonObject{pool, p.providerObject(jsonObject{"providerIDList": ids}, jsonObject{"ready": true, "replicas": 3}), settledCluster(jsonObject{})}
}

func (p settledPool) providerObject(spec, status jsonObject) jsonObject {
	maps.Copy(spec, p.Spec)
	maps.Copy(status, p.Status)
	status["conditions"] = settledConditions(p.Conditions...)
	o := settledObject(p.Kind, "web", spec, status)
	o["apiVersion"] = p.group() + "/" + p.APIVersion
	return o
}

func (p settledPool) machine(name string, owner jsonObject) jsonObject {
	status := jsonObject{
		"phase": "Running", "nodeRef": jsonObject{"name": name}, "nodeInfo": jsonObject{"kubeletVersion": p.Kubelet},
		"conditions": settledConditions("BootstrapConfigReady", "InfrastructureReady", "NodeHealthy", "Ready", "Available"),
	}
	if p.Kubelet == "" {
		status = jsonObject{
			"phase":      "Provisioned",
			"conditions": settledConditions("BootstrapConfigReady", "InfrastructureReady", "NodeHealthy=NodeProvisioning", "Ready=NotReady", "Available=NotReady"),
		}
	}
	m := settledObject("Machine", name, p.withVersion(jsonObject{"clusterName": "shop", "providerID": "example:///" + name}), status)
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
		if name, reason, isFalse := strings.Cut(text, "="); isFalse {
			return jsonObject{"type": name, "status": "False", "reason": reason, "severity": "Info", "lastTransitionTime": settledAt}
		}
		return jsonObject{"type": text, "status": "True", "lastTransitionTime": settledAt}
	})
}
