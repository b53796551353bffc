package drains

import (
	"fmt"
	"path"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const containers = "containers: [{name: main, image: example.com/app, resources: {requests: {cpu: 100m, memory: 256Mi}}}]"

func poolManifests(cluster string, pools []pool) string {
	var text strings.Builder
	for _, p := range pools {
		labels := "cluster=" + cluster
		if p.tier != "" {
			labels += ",tier=" + p.tier
		}
		bootstrap := strings.Join([]string{p.name, p.tier, strings.Trim(path.Base(p.taint), "."), "join"}, "-")

		fmt.Fprintf(&text, `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: %[2]s, namespace: fleet}
spec:
  clusterName: %[1]s
  replicas: %[3]d
  selector: {}
  rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: %[4]d, maxUnavailable: %[5]d}}}
  template:
    spec:
      clusterName: %[1]s
      version: %[6]s
      failureDomain: %[7]s
      bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: %[8]s}}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: %[8]s, namespace: fleet}
spec: {template: {spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: node-labels, value: %[9]q}], taints: %[10]s}}}}}
`, cluster, p.name, p.size, p.surge, p.unavailable(), p.version, p.zone, bootstrap, labels, p.taints())
	}
	return text.String()
}

func (t template) taints() string {
	if t.taint == "" {
		return "[]"
	}
	return "[{key: " + t.taint + ", effect: NoSchedule}]"
}

func (p pool) nodeManifest(cluster, name string) string {
	labels := "topology.kubernetes.io/zone: " + p.zone
	if p.tier != "" {
		labels += ", tier: " + p.tier
	}

	return fmt.Sprintf(`apiVersion: v1
kind: Node
metadata:
  name: %[3]s
  labels: {cluster: %[1]s, kubernetes.io/hostname: %[3]s, %[4]s}
  annotations:
    cluster.x-k8s.io/cluster-name: %[1]s
    cluster.x-k8s.io/cluster-namespace: fleet
    cluster.x-k8s.io/machine: %[3]s
    cluster.x-k8s.io/owner-kind: MachineSet
    cluster.x-k8s.io/owner-name: %[2]s-r7j8m
spec: {taints: %[5]s}
status:
  capacity: {cpu: 4, memory: 16Gi, pods: 110}
  conditions: [{type: Ready, status: "True"}]
`, cluster, p.name, name, labels, p.taints())
}

// volumeManifests are a volume that needs a label, and its bound claim.
func volumeManifests(cluster, claim, key, value string) []string {
	return []string{fmt.Sprintf(`apiVersion: v1
kind: PersistentVolume
metadata: {name: %[1]s-%[2]s, labels: {cluster: %[1]s}}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {namespace: %[1]s, name: %[2]s}
  local: {path: /data}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %[3]s, operator: In, values: [%[4]s]}]}]}}
`, cluster, claim, key, value), fmt.Sprintf(`apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: %[2]s, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {volumeName: %[1]s-%[2]s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`, cluster, claim)}
}

func (a app) budgetName(index int) string {
	return fmt.Sprint(a.name, "-budget", index)
}

func (a app) budgetManifest(index int) string {
	return fmt.Sprintf("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: %s}, spec: {selector: {matchLabels: {app: %s}}, %s}}",
		a.budgetName(index), a.name, a.budgets[index])
}

// manifests are the app's controller, or its bare pods. A returning pod selects firstNode.
func (a app) manifests(cluster, firstNode string) []string {
	labels := a.podLabels(cluster)
	podSpec := a.podSpec(cluster, firstNode)
	spec := fmt.Sprintf("template: {metadata: {labels: {%s}}, spec: {%s}}", labels, podSpec)

	switch a.kind {
	case "Pod":
		var pods []string
		for i := range a.replicas {
			pods = append(pods, fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: %s-%d, labels: {%s}}, spec: {%s}}", a.name, i, labels, podSpec))
		}
		return pods
	case "Job":
		return []string{fmt.Sprintf("{apiVersion: batch/v1, kind: Job, metadata: {name: %s}, spec: {parallelism: %d, %s}}", a.name, a.replicas, spec)}
	case "Deployment":
		spec += fmt.Sprint(", replicas: ", a.replicas)
	case "StatefulSet":
		spec += fmt.Sprint(", podManagementPolicy: Parallel, replicas: ", a.replicas)
	}

	if a.hasVolumes() {
		spec += ", volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]"
	}
	return []string{fmt.Sprintf("{apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {selector: {matchLabels: {app: %[2]s}}, %s}}", a.kind, a.name, spec)}
}

func (a app) podLabels(cluster string) string {
	labels := fmt.Sprintf("app: %s, cluster: %s", a.name, cluster)
	switch a.trait {
	case skipped:
		return labels + ", cluster.x-k8s.io/drain: skip"
	case awaited:
		return labels + ", cluster.x-k8s.io/drain: wait-completed"
	default:
		return labels
	}
}

func (a app) podSpec(cluster, firstNode string) string {
	spec := containers + a.constraints()
	if a.kind == "Job" {
		spec += ", restartPolicy: Never"
	}

	switch {
	case a.trait == returning, a.trait == tolerant, a.kind == "DaemonSet":
		spec += ", tolerations: [{operator: Exists}]"
	case a.toleratesDedicated:
		spec += ", tolerations: [{operator: Exists, key: " + dedicated + "}]"
	}

	// The scenarios share a scheduler.
	selector := "cluster: " + cluster
	if a.trait == returning {
		selector += ", kubernetes.io/hostname: " + firstNode
	} else if a.tier != "" {
		selector += ", tier: " + a.tier
	}
	return spec + ", nodeSelector: {" + selector + "}"
}

func (a app) constraints() string {
	const (
		affinity = ", affinity: {%s: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: %s, labelSelector: {matchLabels: {app: %s}}}]}}"
		spread   = ", topologySpreadConstraints: [{%s, whenUnsatisfiable: DoNotSchedule, topologyKey: %s, labelSelector: {matchLabels: {app: %s}}}]"
	)
	switch a.trait {
	case onePerNode:
		return fmt.Sprintf(affinity, "podAntiAffinity", corev1.LabelHostname, a.name)
	case onePerZone:
		return fmt.Sprintf(affinity, "podAntiAffinity", corev1.LabelTopologyZone, a.name)
	case avoidsFirst:
		return fmt.Sprintf(affinity, "podAntiAffinity", corev1.LabelHostname, "app0")
	case followsFirst:
		return fmt.Sprintf(affinity, "podAffinity", corev1.LabelHostname, "app0")
	case hostSpread:
		return fmt.Sprintf(spread, a.spreadOptions, corev1.LabelHostname, a.name)
	case zoneSpread:
		return fmt.Sprintf(spread, a.spreadOptions, corev1.LabelTopologyZone, a.name)
	default:
		return ""
	}
}
