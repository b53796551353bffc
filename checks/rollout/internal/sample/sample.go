// Package sample writes the manifests that the examples of the rules and the tests share.
package sample

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// ControlPlane is a KubeadmControlPlane of an example. Empty fields have defaults.
type ControlPlane struct {
	Version, Infra, Config string
	Replicas               int
}

// YAML is the manifest.
func (p ControlPlane) YAML() string {
	return model.ExampleObject(wellknown.ControlPlaneV1Beta2, "KubeadmControlPlane", "prod", fmt.Sprintf(`  labels:
    cluster.x-k8s.io/cluster-name: prod
spec:
  replicas: %d
  version: %s
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: %s
  kubeadmConfigSpec: %s
`, cmp.Or(p.Replicas, 3), cmp.Or(p.Version, "v1.32.1"), cmp.Or(p.Infra, "prod-1"), cmp.Or(p.Config, "{format: cloud-config}")))
}

// Workers is a MachineDeployment of an example.
type Workers struct {
	Version, Config, Infra string
	Replicas               int
	// Spec and Machine are extra YAML lines for the spec and for the Machines' spec.
	Spec, Machine string
}

// YAML is the manifest.
func (w Workers) YAML() string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachineDeployment", "prod-md-0", fmt.Sprintf(`spec:
  clusterName: prod
  replicas: %d
  selector: {}
%s  template:
    spec:
      clusterName: prod
      version: %s
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: %s
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: %s
%s`, cmp.Or(w.Replicas, 4), Indent(w.Spec, "  "), cmp.Or(w.Version, "v1.32.1"), cmp.Or(w.Config, "prod-md-0"), cmp.Or(w.Infra, "prod-md-0"), Indent(w.Machine, "      ")))
}

// Indent puts a prefix before each line.
func Indent(text, by string) string {
	if text == "" {
		return ""
	}
	return by + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+by) + "\n"
}

// MachineTemplate is what Machines of an example are made from.
func MachineTemplate(name, image string) string {
	return model.ExampleObject(wellknown.InfrastructureV1Beta2, "DockerMachineTemplate", name, fmt.Sprintf(`spec:
  template:
    spec:
      customImage: %s
`, image))
}

// Update is an example of a change.
func Update(changed, base []string) model.Example {
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml",
		Files: "-- new.yaml --\n" + strings.Join(changed, "---\n") + "-- base.yaml --\n" + strings.Join(base, "---\n"),
	}
}

// Cluster is a Cluster with a topology of an example; its class is in Classes.
type Cluster struct {
	Version, Registry string
	Replicas          int
	// Pool holds extra YAML lines for the entry md-0.
	Pool string
}

// YAML is the manifest.
func (c Cluster) YAML() string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "Cluster", "prod", fmt.Sprintf(`spec:
  topology:
    classRef:
      name: general
    version: %s
    controlPlane:
      replicas: %d
    variables:
    - name: registry
      value: %s
    workers:
      machineDeployments:
      - class: worker
        name: md-0
        replicas: 2
%s      - class: worker
        name: md-1
        replicas: 3
`, cmp.Or(c.Version, "v1.32.1"), cmp.Or(c.Replicas, 3), cmp.Or(c.Registry, "docker.io"), Indent(c.Pool, "        ")))
}

// Classes is a ClusterClass of an example with its templates.
var Classes = model.ExampleObject(wellknown.ClusterAPIV1Beta2, "ClusterClass", "general", "spec:\n"+
	"  infrastructure:\n"+TemplateRef("    ", "infrastructure", "DockerClusterTemplate")+
	"  controlPlane:\n"+TemplateRef("    ", "controlplane", "KubeadmControlPlaneTemplate")+
	"    machineInfrastructure:\n"+TemplateRef("      ", "infrastructure", "DockerMachineTemplate")+
	"  workers:\n    machineDeployments:\n"+WorkerClass("worker")+`  variables:
  - name: registry
    required: false
    schema:
      openAPIV3Schema:
        type: string
        default: docker.io
  patches:
  - name: worker image
    definitions:
    - selector:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DockerMachineTemplate
        matchResources:
          machineDeploymentClass:
            names:
            - worker
      jsonPatches:
      - op: add
        path: /spec/template/spec/customImage
        valueFrom:
          template: '{{ .registry }}/node:1'
`) + MinimalTemplate("infrastructure", "DockerClusterTemplate", " {}") + MinimalTemplate("controlplane", "KubeadmControlPlaneTemplate", "\n      kubeadmConfigSpec: {format: cloud-config}") +
	MinimalTemplate("infrastructure", "DockerMachineTemplate", " {}") + MinimalTemplate("bootstrap", "KubeadmConfigTemplate", " {}")

// TemplateRef refers to one of the templates in Classes, which are all named "general".
func TemplateRef(indent, group, kind string) string {
	return indent + "templateRef:\n" + indent + "  apiVersion: " + group + ".cluster.x-k8s.io/v1beta2\n" + indent + "  kind: " + kind + "\n" + indent + "  name: general\n"
}

// MinimalTemplate is a template named "general" with the given spec.
func MinimalTemplate(group, kind, spec string) string {
	return "---\n" + model.ExampleObject(group+".cluster.x-k8s.io/v1beta2", kind, "general", "spec:\n  template:\n    spec:"+spec+"\n")
}

// WorkerClass is a class of workers in Classes.
func WorkerClass(name string) string {
	return "    - class: " + name + "\n      bootstrap:\n" + TemplateRef("        ", "bootstrap", "KubeadmConfigTemplate") +
		"      infrastructure:\n" + TemplateRef("        ", "infrastructure", "DockerMachineTemplate")
}

// HostedControlPlane is a control plane without machines.
func HostedControlPlane(release string) string {
	return model.ExampleObject("controlplane.cluster.x-k8s.io/v1alpha1", "KamajiControlPlane", "prod", "spec:\n  version: "+release+"\n")
}

// ScaleSet is a MachinePool on Azure, with its infrastructure.
func ScaleSet(version, image string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachinePool", "prod-mp-0", fmt.Sprintf(`spec:
  clusterName: prod
  replicas: 3
  template:
    spec:
      clusterName: prod
      version: %s
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfig
          name: prod-mp-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachinePool
        name: prod-mp-0
`, version)) +
		"---\n" + model.ExampleObject(wellknown.InfrastructureV1Beta1, "AzureMachinePool", "prod-mp-0", fmt.Sprintf(`spec:
  location: westeurope
  template:
    vmSize: Standard_D2s_v3
    image: {id: %q}
`, image))
}

// OnImage is a control plane on vSphere whose image is named after a version.
func OnImage(release, image string) []string {
	name := "kube-" + strings.ReplaceAll(image, ".", "-")
	return []string{
		strings.Replace(ControlPlane{Version: release, Infra: name}.YAML(), "DockerMachineTemplate", "VSphereMachineTemplate", 1),
		model.ExampleObject(wellknown.InfrastructureV1Beta2, "VSphereMachineTemplate", name, "spec:\n  template:\n    spec:\n      template: ubuntu-2404-kube-"+image+"\n"),
	}
}

// KubeadmProvider installs a release of the kubeadm bootstrap provider.
func KubeadmProvider(release string) string {
	return model.ExampleObject(wellknown.ClusterAPIOperatorV1Alpha2, "BootstrapProvider", "kubeadm", "spec:\n  version: "+release+"\n")
}

// HealthCheck is a MachineHealthCheck that remediates nodes on which a condition is False.
func HealthCheck(condition string) string {
	return model.ExampleObject(wellknown.ClusterAPIV1Beta2, "MachineHealthCheck", "prod", `spec:
  clusterName: prod
  selector:
    matchLabels: {cluster.x-k8s.io/deployment-name: prod-md-0}
  checks:
    unhealthyNodeConditions:
    - {type: `+condition+`, status: "False", timeoutSeconds: 300}
`)
}

// CloudProviderFlag is a kubeadm configuration that Kubernetes v1.33 refuses.
const CloudProviderFlag = "{clusterConfiguration: {apiServer: {extraArgs: [{name: cloud-provider, value: external}]}}}"
