package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

const (
	workloadPoolCount = 10
	appsPerNode       = 3
	appsPerNamespace  = 10
)

// appSizes average ten pods, which gives 30 for each Node.
var appSizes = []int{2, 3, 3, 4, 5, 6, 10, 12, 20, 35}

// spreadKeys are the topology keys of a workload with a spread: zones, hosts or both.
var spreadKeys = [][]string{
	{"topology.kubernetes.io/zone"},
	{"kubernetes.io/hostname"},
	{"topology.kubernetes.io/zone", "kubernetes.io/hostname"},
}

func workloadPools(nodes int, version string) string {
	var text strings.Builder
	for pool := range workloadPoolCount {
		fmt.Fprintf(&text, `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: pool-%d, namespace: fleet}
spec:
  clusterName: shop
  replicas: %d
  selector: {}
  template:
    spec:
      clusterName: shop
      version: %s
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
`, pool, nodes/workloadPoolCount, version)
	}
	return text.String()
}

func workloadObjects(nodes int) []object {
	random := rand.New(rand.NewPCG(1, 1))
	objects := []object{namespaceObject("shared")}
	for node := range nodes {
		objects = append(objects, nodeObject(node))
	}
	for team := range nodes * appsPerNode / appsPerNamespace {
		objects = append(objects, namespaceObject(fmt.Sprint("team-", team)))
	}

	for i := range nodes * appsPerNode {
		a := workloadApp{name: fmt.Sprint("app-", i), namespace: "shared", pods: appSizes[i%len(appSizes)], variables: random.IntN(20)}
		if random.IntN(2) == 0 {
			a.namespace = fmt.Sprint("team-", i/appsPerNamespace)
		}
		if i%97 != 0 {
			a.spare = 1 + random.IntN(a.pods-1)
		}

		a.onePerNode = i%3 == 0
		if i%3 == 1 {
			a.spreadKeys = spreadKeys[random.IntN(len(spreadKeys))]
		}

		objects = append(objects, a.budget())
		for pod, node := range random.Perm(nodes)[:a.pods] {
			objects = append(objects, a.pod(pod, node))
		}
	}
	return objects
}

func namespaceObject(name string) object {
	return object{"namespaces/" + name, fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": %q}}`, name)}
}

func nodeObject(index int) object {
	name := fmt.Sprint("node-", index)
	return object{"minions/" + name, fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "Node",
"metadata": {"name": %[1]q,
  "labels": {"kubernetes.io/hostname": %[1]q, "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "zone-%[3]d"},
  "annotations": {"cluster.x-k8s.io/cluster-name": "shop", "cluster.x-k8s.io/cluster-namespace": "fleet", "cluster.x-k8s.io/machine": %[1]q,
    "cluster.x-k8s.io/owner-kind": "MachineSet", "cluster.x-k8s.io/owner-name": "pool-%[2]d-r7j8m"}},
"spec": {"providerID": "docker:////%[1]s"},
"status": {"conditions": [{"type": "Ready", "status": "True"}]}}`, name, index%workloadPoolCount, index%3)}
}

// workloadApp is a Deployment with its budget.
type workloadApp struct {
	name, namespace string
	pods, variables int
	// spare is the number of pods that the budget allows to evict.
	spare int
	// onePerNode gives the pods a required anti-affinity to each other.
	onePerNode bool
	// spreadKeys have a topology spread constraint each.
	spreadKeys []string
}

func (a workloadApp) budget() object {
	return object{"poddisruptionbudgets/" + a.namespace + "/" + a.name, fmt.Appendf(nil, `{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
"metadata": {"name": %[1]q, "namespace": %[2]q, "generation": 1},
"spec": {"maxUnavailable": %[4]d, "selector": {"matchLabels": {"app": %[1]q}}},
"status": {"observedGeneration": 1, "expectedPods": %[3]d, "currentHealthy": %[3]d, "disruptionsAllowed": %[4]d, "desiredHealthy": %[5]d}}`,
		a.name, a.namespace, a.pods, a.spare, a.pods-a.spare)}
}

func (a workloadApp) pod(index, node int) object {
	var environment []string
	for i := range a.variables {
		environment = append(environment, fmt.Sprintf(`{"name": "SERVICE_%d", "value": "https://%s.example.com/%[1]d"}`, i, a.name))
	}

	affinity := "null"
	if a.onePerNode {
		affinity = fmt.Sprintf(`{"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
  [{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": %q}}}]}}`, a.name)
	}

	var spreads []string
	for _, key := range a.spreadKeys {
		spreads = append(spreads, fmt.Sprintf(`{"maxSkew": 1, "topologyKey": %q, "whenUnsatisfiable": "DoNotSchedule",
  "labelSelector": {"matchLabels": {"app": %q}}}`, key, a.name))
	}

	name := fmt.Sprint(a.name, "-955ddb65-", index)
	return object{"pods/" + a.namespace + "/" + name, fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "Pod",
"metadata": {"name": %[1]q, "namespace": %[2]q, "uid": %[1]q, "labels": {"app": %[3]q, "pod-template-hash": "955ddb65"},
  "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "%[3]s-955ddb65", "uid": %[3]q, "controller": true}]},
"spec": {"nodeName": "node-%[4]d", "nodeSelector": {"kubernetes.io/os": "linux"}, "affinity": %[6]s, "topologySpreadConstraints": [%[7]s],
  "tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300},
    {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}],
  "volumes": [{"name": "config", "configMap": {"name": %[3]q}}],
  "containers": [{"name": "main", "image": "example.com/%[3]s:1.0", "env": [%[5]s], "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}},
    "volumeMounts": [{"name": "config", "mountPath": "/etc/app"}], "readinessProbe": {"httpGet": {"path": "/ready", "port": 8080}}}]},
"status": {"phase": "Running",
  "conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "ContainersReady", "status": "True"}, {"type": "Ready", "status": "True"}],
  "containerStatuses": [{"name": "main", "image": "example.com/%[3]s:1.0", "ready": true, "state": {"running": {"startedAt": "2026-09-20T10:00:00Z"}}}]}}`,
		name, a.namespace, a.name, node, strings.Join(environment, ", "), affinity, strings.Join(spreads, ", "))}
}
