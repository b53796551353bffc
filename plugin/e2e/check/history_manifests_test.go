package check

import (
	"fmt"
	"strings"
)

// This file writes the manifests of a fleet.

// repositoryForm says how a repository declares its pools. Flux applies all forms.
type repositoryForm string

const (
	withClusterClass repositoryForm = "ClusterClass"
	withChart        repositoryForm = "chart"
	withHyperShift   repositoryForm = "HyperShift"
)

// kustomizationsPerCluster lets a pool move from one Kustomization to another.
const kustomizationsPerCluster = 2

// files returns the repository without its approvals, as a txtar archive.
func (f fleet) files() string {
	var out strings.Builder
	fmt.Fprintf(&out, "-- README.md --\nRevision %d\n-- .rollout-pin.yaml --\ngateScaleDown: true\n%s", f.readme, preflightsElsewhere)
	for c, name := range managementClusterNames {
		fmt.Fprintf(&out, "-- clusters/%s/sync.yaml --\n%s%s", name, historySource, historyKustomization("flux-system", "clusters/"+name))
		for k := range kustomizationsPerCluster {
			out.WriteString(poolsKustomization(c, k))
		}
		for k := range kustomizationsPerCluster {
			fmt.Fprintf(&out, "-- fleet/%s/%d/all.yaml --\n%s", name, k, f.manifests(c, k))
		}
		if f.form == withChart {
			fmt.Fprintf(&out, "-- charts/%s/Chart.yaml --\n{apiVersion: v2, name: pools, version: 1.0.0}\n", name)
			fmt.Fprintf(&out, "-- charts/%s/templates/pools.yaml --\n{{- range .Values.pools }}\n%s{{- end }}\n", name,
				historyMachineDeployment("{{ .name }}", "{{ .replicas }}", "{{ $.Values.patch }}", "{{ .image }}"))
		}
	}
	return out.String()
}

// manifests returns what Kustomization k applies to management cluster c.
func (f fleet) manifests(c, k int) string {
	cluster := f.clusters[c]
	// The ServiceAccount keeps a folder without pools from being empty.
	text := fmt.Sprintf("---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: audit-%d, namespace: prod}\n", k)
	var listItems string
	for p, pool := range cluster.pools {
		switch name := workerPoolNames[p]; {
		case pool.deleted || pool.kustomization != k:
		case f.form == withHyperShift:
			text += fmt.Sprintf(historyNodePool, name, pool.replicas, cluster.patchVersion, pool.image)
		case f.form == withChart:
			listItems += fmt.Sprintf("{name: %s, replicas: %d, image: %d}, ", name, pool.replicas, pool.image)
		case p == movablePool:
			text += historyMachineDeployment(name, pool.replicas, cluster.patchVersion, pool.image)
		default:
			listItems += fmt.Sprintf("{class: worker, name: %s, replicas: %d, failureDomain: zone-%d}, ", name, pool.replicas, pool.image)
		}
	}

	switch {
	case f.form == withChart:
		text += fmt.Sprintf(historyRelease, k, managementClusterNames[c], cluster.patchVersion, listItems)
	case f.form == withClusterClass && k == 0:
		text += fmt.Sprintf(historyTopology, cluster.patchVersion, listItems)
	case f.form == withHyperShift && k == 0:
		text += fmt.Sprintf(historyHostedCluster, cluster.mirror)
	}
	return text
}

func poolsKustomization(c, k int) string {
	return historyKustomization(fmt.Sprint("pools-", k), fmt.Sprintf("fleet/%s/%d", managementClusterNames[c], k))
}

func historyKustomization(name, folder string) string {
	return fmt.Sprintf(`---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %s, namespace: flux-system}
spec: {interval: 10m, path: ./%s, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`, name, folder)
}

// historyMachineDeployment takes numbers, or the expressions of a chart.
func historyMachineDeployment[V int | string](name string, replicas, patchVersion, image V) string {
	return fmt.Sprintf(`---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: "%[1]s", namespace: prod}
spec:
  clusterName: mill
  replicas: %[2]v
  selector: {}
  template:
    spec:
      clusterName: mill
      version: v1.34.%[3]v
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: "%[1]s-%[4]v"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerMachineTemplate
metadata: {name: "%[1]s-%[4]v", namespace: prod}
spec: {template: {spec: {customImage: "node-%[4]v"}}}
`, name, replicas, patchVersion, image)
}

const historySource = `---
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: "https://git.example.com/fleet.git", ref: {branch: main}}
`

const historyRelease = `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: pools-%d, namespace: prod}
spec:
  interval: 10m
  chart: {spec: {chart: ./charts/%s, version: "*", reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  values: {patch: %d, pools: [%s]}
`

const historyNodePool = `---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: %s, namespace: prod}
spec:
  clusterName: shop
  replicas: %d
  management: {upgradeType: Replace}
  release: {image: "registry.example.com/ocp-release:4.20.%d-multi"}
  platform: {type: AWS, aws: {subnet: {id: subnet-0a}, instanceType: m6i.large, ami: ami-%d}}
`

const historyHostedCluster = `---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: shop, namespace: prod}
spec:
  release: {image: "registry.example.com/ocp-release:4.20.999-multi"}
  pullSecret: {name: pull}
  platform: {type: AWS, aws: {region: eu-west-1}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: hypershift}
spec:
  selector: {matchLabels: {name: operator}}
  template:
    metadata:
      labels: {name: operator}
    spec:
      containers:
      - name: operator
        image: registry.example.com/hypershift-operator:v0.1.80
        command: [/usr/bin/hypershift-operator]
        args: [run, --registry-overrides=registry.example.com=mirror-%d.example.com]
`

// historyControlPlane exists only in the cluster.
const historyControlPlane = `---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: shop, namespace: prod, labels: {cluster.x-k8s.io/cluster-name: shop, topology.cluster.x-k8s.io/owned: ""}}
spec:
  replicas: 3
  version: v1.34.%[1]d
  kubeadmConfigSpec: {format: cloud-config}
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: standard}}
status: {version: v1.34.%[1]d, initialized: true, ready: true, replicas: 3, updatedReplicas: 3, readyReplicas: 3}
`

const historyTopology = `---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop, namespace: prod}
spec:
  topology:
    class: standard
    version: v1.34.%d
    controlPlane: {replicas: 3}
    workers: {machineDeployments: [%s]}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: standard, namespace: prod}
spec:
  infrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerClusterTemplate, name: standard}}
  controlPlane:
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: standard}
    machineInfrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: standard}}
  workers:
    machineDeployments:
    - class: worker
      template:
        bootstrap: {ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: standard}}
        infrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: standard}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerClusterTemplate
metadata: {name: standard, namespace: prod}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerMachineTemplate
metadata: {name: standard, namespace: prod}
spec: {template: {spec: {}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlaneTemplate
metadata: {name: standard, namespace: prod}
spec: {template: {spec: {kubeadmConfigSpec: {format: cloud-config}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: standard, namespace: prod}
spec: {template: {spec: {format: cloud-config}}}
`
