package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Arguments of most examples.
const (
	sampleArgs  = "check -f new.yaml --base base.yaml --feature-gates " + PinningGate + "=true"
	createArgs  = "check -f new.yaml --base none"
	sampleClass = "class-a"
)

// exampleCluster builds the Cluster manifests in the examples of the rules. A pool is written as
// "md-0", "md-0@v1.31.4" (pinned) or "mp-0" (a MachinePool). "+key" adds an annotation to its entry.
type exampleCluster struct {
	version     string
	pools       []string
	annotations []string // lines "key: value"
	class       string
	status      string // as YAML
}

func cluster(version string, pools ...string) exampleCluster {
	return exampleCluster{version: version, pools: pools, class: sampleClass}
}

func (s exampleCluster) withAnnotations(lines ...string) exampleCluster {
	s.annotations = append([]string{}, lines...)
	return s
}

func (s exampleCluster) withStatus(status string) exampleCluster {
	s.status = status
	return s
}

// manifest returns the Cluster as it is in git.
func (s exampleCluster) manifest() string { return s.yaml("") }

// stored returns the Cluster as an API server returns it.
func (s exampleCluster) stored() string { return s.yaml("  resourceVersion: \"4711\"\n") }

func (s exampleCluster) yaml(meta string) string {
	var b strings.Builder
	b.WriteString(model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Cluster", "prod", meta))
	if len(s.annotations) > 0 {
		b.WriteString("  annotations:\n    " + strings.Join(s.annotations, "\n    ") + "\n")
	}
	fmt.Fprintf(&b, "spec:\n  topology:\n    classRef:\n      name: %s\n    version: %s\n", s.class, s.version)
	s.writeWorkers(&b)
	return b.String() + s.status
}

func (s exampleCluster) writeWorkers(b *strings.Builder) {
	if len(s.pools) > 0 {
		b.WriteString("    workers:\n")
	}
	for _, kind := range workerKinds {
		head := "      " + kind.listField + ":\n"
		for _, p := range s.pools {
			if strings.HasPrefix(p, "mp") != (kind.Lane == MachinePool) {
				continue
			}
			b.WriteString(head)
			head = ""
			writeEntry(b, p)
		}
	}
}

func writeEntry(b *strings.Builder, pool string) {
	pool, annotation, _ := strings.Cut(pool, "+")
	name, pin, pinned := strings.Cut(pool, "@")
	fmt.Fprintf(b, "      - class: workers\n        name: %s\n", name)
	if pinned {
		fmt.Fprintf(b, "        version: %s\n", pin)
	}
	if annotation != "" {
		fmt.Fprintf(b, "        metadata:\n          annotations:\n            %s: \"\"\n", annotation)
	}
}

// controlPlaneYAML is an existing control plane with a desired and a running version.
func controlPlaneYAML(spec, status string) string {
	return model.ExampleObject(wellknown.ControlPlaneV1Beta2, "KubeadmControlPlane", "prod", fmt.Sprintf(`  labels:
    cluster.x-k8s.io/cluster-name: prod
spec:
  version: %s
status:
  version: %s
`, spec, status))
}

// workerYAML is the existing MachineDeployment or MachinePool of a pool.
func workerYAML(pool, version string) string {
	kind, label := "MachineDeployment", wellknown.TopologyDeploymentNameLabel
	if strings.HasPrefix(pool, "mp") {
		kind, label = "MachinePool", wellknown.TopologyPoolNameLabel
	}
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, kind, "prod-"+pool, fmt.Sprintf(`  labels:
    cluster.x-k8s.io/cluster-name: prod
    topology.cluster.x-k8s.io/owned: ""
    %s: %s
spec:
  clusterName: prod
  template:
    spec:
      version: %s
`, label, pool, version))
}

// machineYAML is an observed Machine of a MachineDeployment.
func machineYAML(pool, version, kubelet string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Machine", "prod-"+pool+"-abcde", fmt.Sprintf(`  labels:
    cluster.x-k8s.io/cluster-name: prod
    %s: %s
spec:
  clusterName: prod
  version: %s
status:
  nodeInfo:
    kubeletVersion: %s
`, wellknown.TopologyDeploymentNameLabel, pool, version, kubelet))
}

// classYAML is a ClusterClass with the versions that it lists.
func classYAML(name string, versions ...string) string {
	text := model.ExampleObject(wellknown.ClusterAPIV1Beta2, "ClusterClass", name, `spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: cluster}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: control-plane}
  workers:
`)
	templateKinds := map[plan.Lane]string{MachineDeployment: "DockerMachineTemplate", MachinePool: "DockerMachinePoolTemplate"}
	for _, kind := range workerKinds {
		text += "    " + kind.listField + `:
    - class: workers
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: workers
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: ` + templateKinds[kind.Lane] + `, name: workers}
`
	}
	if len(versions) > 0 {
		text += "  kubernetesVersions:\n  - " + strings.Join(versions, "\n  - ") + "\n"
	}
	return text
}

// classList is the list of all classes, as a cluster returns it.
func classList(name string) string {
	return fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClassList
items:
- metadata:
    name: %s
    namespace: default
`, name)
}

// example compares two sides; several documents make up one file.
func example(args string, newDocs []string, baseDocs ...string) model.Example {
	text := "-- new.yaml --\n" + strings.Join(newDocs, "---\n")
	if len(baseDocs) > 0 {
		text += "-- base.yaml --\n" + strings.Join(baseDocs, "---\n")
	}
	return model.Example{Args: args, Files: text}
}

// updateExample changes a Cluster. observed are other objects in the old state.
func updateExample(to, from exampleCluster, observed ...string) model.Example {
	return example(sampleArgs, []string{to.manifest()}, append([]string{from.stored()}, observed...)...)
}

func withFlag(e model.Example, flag string) model.Example {
	e.Args += " " + flag
	return e
}

func withPinningGateOff(e model.Example) model.Example {
	e.Args = strings.Replace(e.Args, PinningGate+"=true", PinningGate+"=false", 1)
	return e
}

func createExample(s exampleCluster) model.Example {
	return example(createArgs+" --feature-gates "+PinningGate+"=true", []string{s.manifest()})
}

// crdYAML is the CRD of Clusters, cut down to the pools; field is the schema of
// the pin, empty for a CRD without it.
func crdYAML(field string) string {
	var b strings.Builder
	b.WriteString(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusters.cluster.x-k8s.io
spec:
  versions:
  - name: v1beta2
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              topology:
                properties:
                  workers:
                    properties:
`)
	for _, kind := range workerKinds {
		fmt.Fprintf(&b, "                      %s:\n                        items:\n                          properties:\n", kind.listField)
		b.WriteString("                            name: {type: string}\n")
		if field != "" {
			b.WriteString("                            " + field + "\n")
		}
	}
	return b.String()
}

var clusterWithoutTopology = model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Cluster", "prod", `  resourceVersion: "4711"
spec:
  paused: false
`)

func coreProviderYAML(release string) string {
	return model.ExampleObject("clusterctl.cluster.x-k8s.io/v1alpha3", "Provider", "cluster-api", "version: "+release+"\n")
}

// draftProfileExample pins a deferred pool under the draft implementation, with the update checks disabled.
func draftProfileExample(to exampleCluster) model.Example {
	e := updateExample(to.withAnnotations(skipVersionAnnotation+`: ""`), cluster("v1.32.0", "md-0+"+wellknown.DeferUpgradeAnnotation), controlPlaneYAML("v1.32.0", "v1.32.0"), workerYAML("md-0", "v1.31.0"))
	return withFlag(e, shell.Command("--profile %s", string(DraftImpl)))
}
