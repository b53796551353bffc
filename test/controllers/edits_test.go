package controllers

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// edit gives a field of an object one of several values, nil takes it away. Parts of
// the path in brackets choose an element of a list by its name or number.
type edit struct {
	object, path string
	values       []any
}

func (e edit) String() string { return e.object + " " + e.path }

// fields are a list of maps, as YAML would have it.
func named(pairs ...string) []any {
	var out []any
	for i := 0; i < len(pairs); i += 2 {
		out = append(out, map[string]any{"name": pairs[i], "value": pairs[i+1]})
	}
	return out
}

func texts(list ...string) []any {
	out := make([]any, len(list))
	for i, text := range list {
		out[i] = text
	}
	return out
}

// plainEdits are those of a cluster without a topology.
var plainEdits = []edit{
	{"MachineDeployment/shop-md-0", "spec.replicas", []any{int64(1), int64(2), int64(3)}},
	{"MachineDeployment/shop-md-0", "spec.template.spec.infrastructureRef.name", texts("shop-md-1", "shop-md-2")},
	{"MachineDeployment/shop-md-0", "spec.template.spec.bootstrap.configRef.name", texts("shop-md-0", "shop-md-9")},
	{"MachineDeployment/shop-md-0", "spec.template.spec.failureDomain", []any{"a", "b", nil}},
	{"MachineDeployment/shop-md-0", "spec.template.metadata.labels.team", []any{"a", "b", nil}},
	{"MachineDeployment/shop-md-0", "spec.template.metadata.annotations.note", []any{"a", "b", nil}},
	{"MachineDeployment/shop-md-0", "spec.template.spec.deletion.nodeDrainTimeoutSeconds", []any{int64(10), int64(20), nil}},
	{"MachineDeployment/shop-md-0", "spec.deletion.order", texts("Newest", "Oldest")},
	{"MachineDeployment/shop-md-0", "spec.rollout.strategy", []any{
		map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"maxSurge": int64(0), "maxUnavailable": int64(1)}},
		map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"maxSurge": "50%", "maxUnavailable": int64(0)}},
	}},
	{"KubeadmControlPlane/shop-cp", "spec.version", texts("v1.32.1", "v1.32.4")},
	{"KubeadmControlPlane/shop-cp", "spec.machineTemplate.spec.infrastructureRef.name", texts("shop-cp-1", "shop-cp-2")},
	{"KubeadmControlPlane/shop-cp", "spec.machineTemplate.metadata.labels.team", []any{"a", "b", nil}},
	{"KubeadmControlPlane/shop-cp", "spec.machineTemplate.spec.deletion.nodeDrainTimeoutSeconds", []any{int64(10), int64(20), nil}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.preKubeadmCommands", []any{texts("echo one"), texts("echo two"), nil}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.files", []any{[]any{map[string]any{"path": "/etc/motd", "content": "hello"}}, nil}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.format", []any{"cloud-config", nil}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.verbosity", []any{int64(3), nil}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.clusterConfiguration.apiServer.extraArgs", []any{named("audit-log-maxage", "30"), named("audit-log-maxage", "7")}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.clusterConfiguration.dns.imageTag", texts("v1.11.3", "v1.12.0")},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.clusterConfiguration.certificatesDir", []any{"/etc/kubernetes/pki", nil}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.joinConfiguration.nodeRegistration.kubeletExtraArgs", []any{named("eviction-hard", "nodefs.available<5%"), named("v", "2")}},
	{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.joinConfiguration.nodeRegistration.imagePullPolicy", []any{"IfNotPresent", "Always", nil}},
	{"KubeadmConfigTemplate/shop-md-0", "spec.template.spec.postKubeadmCommands", []any{texts("echo one"), texts("echo two")}},
	{"DockerMachineTemplate/shop-md-1", "spec.template.spec.customImage", texts("node:1", "node:2")},
}

// topologyEdits are those of a cluster with a topology, and of its class.
var topologyEdits = []edit{
	{"Cluster/c1", "spec.topology.version", texts("v1.31.4", "v1.31.9")},
	{"Cluster/c1", "spec.topology.variables", []any{named("image", "base"), named("image", "other"), named("image", "base", "registry", "docker.io"), named("image", "base", "registry", "quay.io")}},
	{"Cluster/c1", "spec.topology.controlPlane.metadata.labels.team", []any{"a", "b", nil}},
	{"Cluster/c1", "spec.topology.controlPlane.deletion.nodeDrainTimeoutSeconds", []any{int64(10), int64(20), nil}},
	{"Cluster/c1", "spec.topology.workers.machineDeployments.[md-0].replicas", []any{int64(1), int64(2)}},
	{"Cluster/c1", "spec.topology.workers.machineDeployments.[md-0].failureDomain", []any{"a", "b", nil}},
	{"Cluster/c1", "spec.topology.workers.machineDeployments.[gpu-0].metadata.labels.team", []any{"a", "b", nil}},
	{"Cluster/c1", "spec.topology.workers.machineDeployments.[gpu-0].class", texts("gpu-worker", "default-worker")},
	{"Cluster/c1", "spec.topology.workers.machineDeployments.[md-0].variables.overrides", []any{named("image", "own"), nil}},
	{"ClusterClass/general", "metadata.annotations.note", []any{"a", "b"}},
	{"ClusterClass/general", "spec.patches.[0].enabledIf", []any{`{{ eq .registry "docker.io" }}`, `{{ eq .registry "quay.io" }}`, "true", nil}},
	{"ClusterClass/general", "spec.patches.[0].name", texts("worker image", "image of workers")},
	{"ClusterClass/general", "spec.variables.[auditDays].schema.openAPIV3Schema.default", []any{int64(30), int64(7)}},
	{"ClusterClass/general", "spec.workers.machineDeployments.[0].failureDomain", []any{"a", "b", nil}},
	{"ClusterClass/general", "spec.workers.machineDeployments.[0].infrastructure.templateRef.name", texts("general-worker", "general-gpu")},
	{"ClusterClass/general", "spec.workers.machineDeployments.[1].metadata.labels.tier", []any{"a", "b", nil}},
	{"DockerMachineTemplate/general-worker", "spec.template.spec.bootTimeout", []any{"5m", "9m", nil}},
	{"DockerMachineTemplate/general-gpu", "spec.template.spec.customImage", texts("gpu:1", "gpu:2")},
	{"DockerMachineTemplate/general-cp", "spec.template.spec.customImage", texts("cp:1", "cp:2")},
	{"KubeadmConfigTemplate/general-worker", "spec.template.spec.postKubeadmCommands", []any{texts("echo one"), texts("echo two")}},
	{"KubeadmControlPlaneTemplate/general-cp", "spec.template.spec.kubeadmConfigSpec.preKubeadmCommands", []any{texts("echo one"), texts("echo two"), nil}},
}

// draw edits copies of the objects, mostly in one place, and tells where.
func draw(r *rand.Rand, edits []edit, objects []*unstructured.Unstructured) (edited []*unstructured.Unstructured, where []string) {
	for _, o := range objects {
		edited = append(edited, o.DeepCopy())
	}
	for range 1 + r.IntN(5)/3 {
		e := edits[r.IntN(len(edits))]
		value := e.values[r.IntN(len(e.values))]
		for _, o := range edited {
			if o.GetKind()+"/"+o.GetName() == e.object {
				put(o.Object, strings.Split(e.path, "."), value)
				where = append(where, fmt.Sprint(e, " = ", value))
			}
		}
	}
	return edited, where
}

func put(in any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if name, ok := strings.CutPrefix(path[0], "["); ok {
		list, name := in.([]any), strings.TrimSuffix(name, "]")
		for i, one := range list {
			if strconv.Itoa(i) == name || one.(map[string]any)["name"] == name {
				list[i] = put(one, path[1:], value)
			}
		}
		return list
	}
	fields, _ := in.(map[string]any)
	if fields == nil {
		fields = map[string]any{}
	}
	if len(path) == 1 && value == nil {
		delete(fields, path[0])
	} else if fields[path[0]] = put(fields[path[0]], path[1:], value); fields[path[0]] == nil {
		delete(fields, path[0])
	}
	if len(fields) == 0 {
		return nil
	}
	return fields
}
