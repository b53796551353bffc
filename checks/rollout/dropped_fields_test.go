package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Three kubeadm configurations in v1beta1, and the first one as the conversion writes it in v1beta2.
const (
	withTimeout      = "{clusterConfiguration: {apiServer: {certSANs: [a], timeoutForControlPlane: 20m}}}"
	withRetryJoin    = "{clusterConfiguration: {apiServer: {certSANs: [a]}}, useExperimentalRetryJoin: true}"
	withNeitherField = "{clusterConfiguration: {apiServer: {certSANs: [a]}}}"
	withMovedTimeout = `{clusterConfiguration: {apiServer: {certSANs: [a]}},
    initConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 1200}},
    joinConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 1200}}}`
)

// installedCore returns the objects that show a release of Cluster API, or none for an unknown release.
func installedCore(release string) []string {
	if release == "" {
		return nil
	}
	return []string{"apiVersion: operator.cluster.x-k8s.io/v1alpha2\nkind: CoreProvider\nmetadata: {name: cluster-api, namespace: capi-system}\nspec: {version: " + release + "}\n"}
}

// v1beta1ControlPlane takes a kubeadm configuration, and further fields of the metadata.
func v1beta1ControlPlane(config string, metadata ...string) string {
	return `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {` + strings.Join(append(metadata, "name: shop, namespace: default"), ", ") + `}
spec:
  replicas: 3
  version: v1.32.1
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: shop}}
  kubeadmConfigSpec: ` + config + "\n"
}

func v1beta2ControlPlane(config string) string {
	return `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop, namespace: default}
spec:
  replicas: 3
  version: v1.32.1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}}}
  kubeadmConfigSpec: ` + config + "\n"
}

func causePaths(r Rollout) []string {
	return lists.Map(r.Because, func(c Cause) string { return c.Path })
}

func TestDroppedFieldsOfAControlPlane(t *testing.T) {
	const (
		timeoutPath   = "spec.kubeadmConfigSpec.clusterConfiguration.apiServer.timeoutForControlPlane"
		retryJoinPath = "spec.kubeadmConfigSpec.useExperimentalRetryJoin"
		stored        = `resourceVersion: "1"`
		converted     = "annotations: {cluster.x-k8s.io/conversion-data: '{}'}"
		ownsRetryJoin = `managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: controlplane.cluster.x-k8s.io/v1beta1,
  fieldsV1: {"f:spec": {"f:kubeadmConfigSpec": {"f:useExperimentalRetryJoin": {}}}}}]`
	)
	timeout, retryJoin, neither := v1beta1ControlPlane(withTimeout), v1beta1ControlPlane(withRetryJoin), v1beta1ControlPlane(withNeitherField)
	shorterTimeout := strings.Replace(timeout, "20m", "10m", 1)
	for _, test := range []struct {
		name, release, old, changed string
		want                        Answer
		wantCause                   string
	}{
		{"an added timeout", "v1.10.10", neither, timeout, Yes, timeoutPath},
		{"another timeout", "v1.10.10", timeout, shorterTimeout, Yes, timeoutPath},
		{"a removed timeout", "v1.10.10", timeout, neither, Yes, timeoutPath},
		{"a respelled timeout", "v1.10.10", timeout, strings.Replace(timeout, "20m", "1200s", 1), No, ""},
		{"the last release that compares the timeout", "v1.11.3", timeout, neither, Yes, timeoutPath},
		{"the first release that ignores the timeout", "v1.11.4", timeout, neither, No, ""},
		{"a timeout under an unknown release", "", timeout, neither, Unknown, timeoutPath},

		{"a removed retry", "v1.10.10", retryJoin, neither, Yes, retryJoinPath},
		{"a removed retry that was off", "v1.10.10", strings.Replace(retryJoin, "true", "false", 1), neither, No, ""},
		{"the first release without the retry", "v1.11.0", retryJoin, neither, No, ""},
		{"a retry under an unknown release", "", retryJoin, neither, Unknown, retryJoinPath},

		{"a migration under an unknown release", "", retryJoin, v1beta2ControlPlane(withNeitherField), No, ""},
		{"a migration that comes with the upgrade", "v1.10.10", retryJoin, v1beta2ControlPlane(withNeitherField), No, ""},
		{"a migration that keeps the timeout", "v1.11.3", timeout, v1beta2ControlPlane(withMovedTimeout), No, ""},
		{"another timeout than that of a v1beta2 dump", "v1.11.3", v1beta2ControlPlane(withMovedTimeout), shorterTimeout, Yes, timeoutPath},

		{"a cluster that converted the object", "", v1beta1ControlPlane(withNeitherField, stored, converted), retryJoin, No, ""},
		{"a cluster that dropped the applied retry", "", v1beta1ControlPlane(withNeitherField, stored, ownsRetryJoin), retryJoin, No, ""},
		{"a cluster that kept the applied retry", "", v1beta1ControlPlane(withRetryJoin, stored, ownsRetryJoin), neither, Unknown, retryJoinPath},
		{"a cluster that never had the retry", "", v1beta1ControlPlane(withNeitherField, stored), retryJoin, Unknown, retryJoinPath},

		{"an upgrade keeps the cause that baselines store", "v1.10.10", timeout, strings.Replace(neither, "v1.32.1", "v1.32.4", 1), Yes, "spec.version"},
	} {
		t.Run(test.name, func(t *testing.T) {
			list, _ := evaluate(t, []string{test.changed}, append(installedCore(test.release), test.old))

			require.Len(t, list, 1)
			assert.Equal(t, test.want, list[0].Rolls)
			assert.Equal(t, test.wantCause, strings.Join(causePaths(list[0]), " "))
		})
	}
}

const v1beta1Topology = `apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop, namespace: default}
spec:
  topology:
    class: small
    version: v1.32.1
    controlPlane: {replicas: 3}
    variables: [{name: timeout, value: 20m}]
    workers: {machineDeployments: [{class: worker, name: batch, replicas: 2}, {class: worker, name: web, replicas: 2}]}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: small, namespace: default}
spec:
  infrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerClusterTemplate, name: small}}
  controlPlane:
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: small}
    machineInfrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: small}}
  workers:
    machineDeployments:
    - class: worker
      template:
        bootstrap: {ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: small}}
        infrastructure: {ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: small}}
  variables: [{name: timeout, required: true, schema: {openAPIV3Schema: {type: string}}}]
  patches:
  - name: timeout
    definitions:
    - selector: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}
      jsonPatches:
      - {op: add, path: /spec/template/spec/kubeadmConfigSpec/clusterConfiguration/apiServer/timeoutForControlPlane, valueFrom: {variable: timeout}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlaneTemplate
metadata: {name: small, namespace: default}
spec: {template: {spec: {kubeadmConfigSpec: {clusterConfiguration: {apiServer: {certSANs: [a]}}}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: small, namespace: default}
spec: {template: {spec: {preKubeadmCommands: [a], useExperimentalRetryJoin: true}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerClusterTemplate
metadata: {name: small, namespace: default}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerMachineTemplate
metadata: {name: small, namespace: default}
spec: {template: {spec: {}}}
`

func TestDroppedFieldsOfATopology(t *testing.T) {
	// Each change also scales the workers, which is no cause.
	scaled := strings.ReplaceAll(v1beta1Topology, "replicas: 2", "replicas: 4")
	shorterTimeout := strings.Replace(scaled, "value: 20m", "value: 10m", 1)
	withoutRetry := strings.Replace(scaled, ", useExperimentalRetryJoin: true", "", 1)
	for _, test := range []struct {
		name, release, changed string
		// want has the answers for the control plane and the two worker pools.
		want      []Answer
		wantCause string
	}{
		{"a variable with the timeout", "v1.10.10", shorterTimeout, []Answer{Yes, No, No}, "spec.topology.variables[0].value"},
		{"the variable under an unknown release", "", shorterTimeout, []Answer{Unknown, No, No}, "spec.topology.variables[0].value"},
		{"the variable under a newer release", "v1.14.2", shorterTimeout, []Answer{No, No, No}, ""},
		{"the retry of the workers", "v1.10.10", withoutRetry, []Answer{No, Yes, Yes}, "spec.template.spec.useExperimentalRetryJoin"},
		{"the retry under an unknown release", "", withoutRetry, []Answer{No, Unknown, Unknown}, "spec.template.spec.useExperimentalRetryJoin"},
		{"the retry under a newer release", "v1.14.2", withoutRetry, []Answer{No, No, No}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			list, _ := evaluate(t, documents(test.changed), append(installedCore(test.release), documents(v1beta1Topology)...))

			assert.Equal(t, test.want, lists.Map(list, func(r Rollout) Answer { return r.Rolls }))
			assert.Equal(t, test.wantCause, strings.Join(lists.Distinct(lists.FlatMap(list, causePaths)), " "))
		})
	}
}
