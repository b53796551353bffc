package rollout

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// edited is a change of one text in documents of the base.
type edited struct {
	from, to string
	want     Answer
}

// TestRowsOfThePage: every row of the table in docs/rollouts.md is tried on both of its
// columns, and so are the main pool kinds of docs/providers.md.
func TestRowsOfThePage(t *testing.T) {
	rows := map[string]struct {
		base    []string
		changes []edited
	}{
		"MachineDeployment": {[]string{sample.Workers{Machine: "failureDomain: a", Spec: "rollout: {after: 2026-09-20T10:00:00Z}"}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")}, []edited{
			{"v1.32.1", "v1.32.4", Yes},
			{"KubeadmConfigTemplate\n          name: prod-md-0", "KubeadmConfigTemplate\n          name: b", Yes},
			{"DockerMachineTemplate\n        name: prod-md-0", "DockerMachineTemplate\n        name: b", Yes},
			{"kind: DockerMachineTemplate\n        name", "kind: DevMachineTemplate\n        name", Yes},
			{"failureDomain: a", "failureDomain: b", Yes},
			{"T10:00:00Z", "T10:20:00Z", Yes},
			{"T10:00:00Z", "T11:00:00Z", No},
			{"  template:\n", "  template:\n    metadata: {labels: {a: b}, annotations: {c: d}}\n", No},
			{"failureDomain: a", "failureDomain: a\n      deletion: {nodeDrainTimeoutSeconds: 5}", No},
			{"failureDomain: a", "failureDomain: a\n      taints: [{key: example.com/a, effect: NoSchedule, propagation: Always}]", No},
			{"replicas: 4", "replicas: 5", No},
			{"rollout: {", "rollout: {strategy: {type: OnDelete}, ", No},
			{"node:1", "node:2", No},
		}},
		"KubeadmControlPlane": {[]string{sample.ControlPlane{Config: "{preKubeadmCommands: [a], clusterConfiguration: {dns: {imageTag: v1.11.3}}}"}.YAML()}, []edited{
			{"v1.32.1", "v1.32.4", Yes},
			{"name: prod-1", "name: prod-2", Yes},
			{"[a]", "[b]", Yes},
			{"  machineTemplate:", "  rollout: {after: 2026-09-20T10:00:00Z}\n  machineTemplate:", Yes},
			{"v1.11.3", "v1.11.4", No},
			{"  machineTemplate:", "  machineTemplate:\n    metadata: {labels: {a: b}}", No},
			{"        name: prod-1", "        name: prod-1\n      deletion: {nodeDrainTimeoutSeconds: 5}", No},
			{"replicas: 3", "replicas: 5", No},
			{"  kubeadmConfigSpec: {preKubeadmCommands: [a], clusterConfiguration: {dns: {imageTag: v1.11.3}}}\n", "", Refused},
		}},
		"Cluster with a topology": {documents(sample.Cluster{Pool: "failureDomain: a"}.YAML(), sample.Classes), []edited{
			{"v1.32.1", "v1.32.4", Yes},
			{"value: docker.io", "value: quay.io", Yes},
			{"failureDomain: a", "failureDomain: b", Yes},
			{"failureDomain: a", "failureDomain: a\n        rollout: {after: 2026-09-20T10:00:00Z}", Yes},
			{"failureDomain: a", "failureDomain: a\n        metadata: {labels: {a: b}}", No},
			{"failureDomain: a", "failureDomain: a\n        deletion: {nodeDrainTimeoutSeconds: 5}", No},
			{"failureDomain: a", "failureDomain: a\n        healthCheck: {enabled: false}", No},
			{"replicas: 2", "replicas: 5", No},
			{"    variables:\n    - name: registry\n      value: docker.io\n", "", No},
		}},
		"ClusterClass and its templates": {documents(sample.Cluster{}.YAML(), sample.Classes), []edited{
			{"/node:1", "/node:2", Yes},
			{"kind: KubeadmConfigTemplate\nmetadata:\n  name: general\n  namespace: default\nspec:\n  template:\n    spec: {}", "kind: KubeadmConfigTemplate\nmetadata:\n  name: general\n  namespace: default\nspec:\n  template:\n    spec: {preKubeadmCommands: [a]}", Yes},
			{"name: worker image", "name: image of workers", No},
		}},
		"MachinePool of another provider": {[]string{instancesOn("OtherMachinePool", "{}")}, []edited{
			{"v1.32.1", "v1.32.4", Yes},
			{"KubeadmConfig\n          name: prod-mp-0", "KubeadmConfig\n          name: b", Yes},
			{"OtherMachinePool\n        name: prod-mp-0", "OtherMachinePool\n        name: b", Yes},
			{"  clusterName: prod\n", "  clusterName: prod\n  replicas: 5\n", No},
			{"  template:\n    spec:", "  template:\n    metadata: {labels: {a: b}}\n    spec:", No},
		}},
		"AWSMachinePool": {documents(instancesOn("AWSMachinePool", "{minSize: 1, awsLaunchTemplate: {instanceType: a, rootVolume: {size: 8}}}")), []edited{
			{"instanceType: a", "instanceType: b", Yes},
			{"minSize: 1", "additionalTags: {a: b}, minSize: 1", Yes},
			{"KubeadmConfig\n          name: prod-mp-0", "KubeadmConfig\n          name: b", Yes},
			{"v1.32.1", "v1.32.4", Yes},
			{"minSize: 1", "minSize: 2", No},
			{"size: 8", "size: 9", No},
			{"minSize: 1", "mixedInstancesPolicy: {overrides: [{instanceType: c}]}, minSize: 1", No},
		}},
		"AWSManagedMachinePool": {documents(instancesOn("AWSManagedMachinePool", "{amiVersion: a, scaling: {minSize: 1}, awsLaunchTemplate: {instanceType: a}}"), "apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: KubeadmConfig\nmetadata: {name: prod-mp-0, namespace: default}\nspec: {preKubeadmCommands: [a]}\n"), []edited{
			{"v1.32.1", "v1.33.0", Yes},
			{"amiVersion: a", "amiVersion: b", Yes},
			{"instanceType: a", "instanceType: b", Yes},
			{"preKubeadmCommands: [a]", "preKubeadmCommands: [b]", Yes},
			{"minSize: 1", "minSize: 2", No},
			{"scaling:", "labels: {a: b}, taints: [{key: a}], scaling:", No},
		}},
		"AzureMachinePool": {documents(instancesOn("AzureMachinePool", "{template: {vmSize: a}}")), []edited{
			{"vmSize: a", "vmSize: a, image: {id: b}", Yes},
			{"v1.32.1", "v1.32.4", Yes},
			{"vmSize: a", "vmSize: b", Yes},
		}},
		"DockerMachinePool": {documents(instancesOn("DockerMachinePool", "{template: {preLoadImages: [a]}}")), []edited{
			{"preLoadImages: [a]", "customImage: b, preLoadImages: [a]", Yes},
			{"v1.32.1", "v1.32.4", Yes},
			{"preLoadImages: [a]", "preLoadImages: [b]", No},
		}},
		"GCPMachinePool": {documents(instancesOn("GCPMachinePool", "{instanceType: a}")), []edited{
			{"instanceType: a", "instanceType: b", Unknown},
			{"v1.32.1", "v1.32.4", Unknown},
			{"  clusterName: prod\n", "  clusterName: prod\n  replicas: 5\n", No},
		}},
		"MachinePool of a topology on AWS": {topologyOn("AWSMachinePool", "{minSize: 1, awsLaunchTemplate: {instanceType: a, rootVolume: {size: 8}}}"), []edited{
			{"instanceType: a", "instanceType: b", Yes},
			{"minSize: 1", "additionalTags: {a: b}, minSize: 1", Yes},
			{"v1.32.1", "v1.32.4", Yes},
			{"minSize: 1", "minSize: 2", No},
			{"size: 8", "size: 9", No},
			{"preKubeadmCommands: [a]", "preKubeadmCommands: [b]", No},
		}},
		"MachinePool of a topology on Azure": {topologyOn("AzureMachinePool", "{template: {vmSize: a}}"), []edited{
			{"vmSize: a", "vmSize: a, image: {id: b}", Yes},
			{"v1.32.1", "v1.32.4", Yes},
			{"vmSize: a", "vmSize: b", Yes},
			{"preKubeadmCommands: [a]", "preKubeadmCommands: [b]", No},
		}},
		"MachinePool of a topology elsewhere": {topologyOn("OtherMachinePool", "{instanceType: a}"), []edited{
			{"v1.32.1", "v1.32.4", Yes},
			{"replicas: 2", "replicas: 5", No},
			{"name: md-0\n", "name: md-0\n        metadata: {labels: {a: b}}\n", No},
			{"instanceType: a", "instanceType: b", Unknown},
		}},
		"Control plane of another provider": {[]string{"apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: OtherControlPlane\nmetadata: {name: prod, namespace: default, labels: {a: b}}\n" +
			"spec: {replicas: 3, version: v1.32.1, registrationMethod: address, infrastructureRef: {kind: DockerMachineTemplate, name: a}}\n"}, []edited{
			{"v1.32.1", "v1.32.4", Yes},
			{"name: a}}", "name: b}}", Yes},
			{"replicas: 3", "replicas: 5", No},
			{"a: b", "a: c", No},
			{"address", "internal-first", Unknown},
		}},
	}
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "rollouts.md"))
	require.NoError(t, err)
	_, table, found := strings.Cut(string(page), "| Object |")
	require.True(t, found)
	table, _, _ = strings.Cut(table, "\n\n")
	lines := strings.Split(table, "\n")[2:]
	for _, line := range lines {
		name := strings.TrimSpace(strings.Split(line, "|")[1])
		_, tried := rows[name]
		require.True(t, tried, "nothing tries the row %q", name)
	}
	for name, row := range rows {
		for _, e := range row.changes {
			t.Run(name+" "+e.to, func(t *testing.T) { e.try(t, row.base) })
		}
	}
}

func (e edited) try(t *testing.T, base []string) {
	t.Helper()
	changed, found := make([]string, len(base)), false
	for i, doc := range base {
		if changed[i] = doc; !found {
			changed[i], found = strings.Replace(doc, e.from, e.to, 1), strings.Contains(doc, e.from)
		}
	}
	require.True(t, found, "the edit changes nothing")
	list, result := evaluate(t, changed, base)
	require.NotEmpty(t, list)
	answers := map[Answer]int{}
	for _, r := range list {
		answers[r.Rolls]++
	}
	if e.want == No {
		assert.Len(t, list, answers[No], "%+v %+v", list, result.NotEvaluated)
	} else {
		assert.NotZero(t, answers[e.want], "%+v %+v", list, result.NotEvaluated)
	}
}

// instancesOn is a MachinePool with the infrastructure of a provider.
func instancesOn(kind, spec string) string {
	pool, _, _ := strings.Cut(sample.ScaleSet("v1.32.1", ""), "---\n")
	return textedit.First(pool, "AzureMachinePool", kind) + "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta1\nkind: " + kind + "\nmetadata: {name: prod-mp-0, namespace: default}\nspec: " + spec + "\n"
}

// topologyOn is a Cluster whose class makes MachinePools of a provider.
func topologyOn(kind, spec string) []string {
	class := textedit.First(sample.Classes, "machineDeployments:", "machinePools:")
	head, templates, _ := strings.Cut(class, "  patches:")
	i := strings.LastIndex(head, "DockerMachineTemplate")
	head = head[:i] + kind + "Template" + head[i+len("DockerMachineTemplate"):]
	_, templates, _ = strings.Cut(templates, "---\n")
	templates = strings.TrimSuffix(templates, "spec: {}\n") + "spec: {preKubeadmCommands: [a]}\n"
	return documents(textedit.First(sample.Cluster{}.YAML(), "machineDeployments:", "machinePools:"), head, templates,
		"apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: "+kind+"Template\nmetadata: {name: general, namespace: default}\nspec: {template: {spec: "+spec+"}}\n")
}

// findingsOf lists "severity message" of one rule.
func findingsOf(t *testing.T, rule string, changed, base []string) string {
	t.Helper()
	_, result := evaluate(t, changed, base)
	var out []string
	for _, f := range result.Findings {
		if f.Rule == rule {
			out = append(out, string(f.Severity)+" "+f.Message)
		}
	}
	return strings.Join(out, "\n")
}

// newFindings is findingsOf for objects that a whole base lacks.
func newFindings(t *testing.T, rule string, changed []string) string {
	t.Helper()
	found := ofRule(rule, Input{New: snapshot(t, changed...), Base: snapshot(t), Whole: true})
	return strings.Join(lists.Map(found, func(f model.Finding) string { return string(f.Severity) + " " + f.Message }), "\n")
}
