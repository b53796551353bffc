package rollout

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	deferAnnotation = "topology.cluster.x-k8s.io/defer-upgrade"
	holdAnnotation  = "topology.cluster.x-k8s.io/hold-upgrade-sequence"
)

// documents splits a stream.
func documents(stream ...string) []string {
	return strings.Split(strings.Join(stream, "---\n"), "---\n")
}

// verdicts are written as "control plane=no md-0=yes md-1=no".
func verdicts(list []Rollout) string {
	var out []string
	for _, r := range list {
		name := r.Pool
		if name == "" {
			name = "plane"
		}
		out = append(out, fmt.Sprintf("%s=%s", name, r.Rolls))
	}
	return strings.Join(out, " ")
}

func TestTopologies(t *testing.T) {
	edit := func(text string, pairs ...string) string {
		out := strings.NewReplacer(pairs...).Replace(text)
		require.NotEqual(t, text, out, "the edit changes nothing")
		return out
	}
	base := sample.Cluster{}.YAML()
	renamed := edit(sample.Classes, "    - class: worker\n      bootstrap:\n        templateRef:\n          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\n          kind: KubeadmConfigTemplate\n          name: general\n",
		"    - class: worker\n      bootstrap:\n        templateRef:\n          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\n          kind: KubeadmConfigTemplate\n          name: other\n")
	config := func(name, content string) string {
		return "---\napiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: KubeadmConfigTemplate\nmetadata: {name: " + name + ", namespace: default}\nspec: {template: {spec: " + content + "}}\n"
	}
	for name, test := range map[string]struct {
		cluster, class string
		want, because  string
	}{
		"nothing":              {want: "plane=no md-0=no md-1=no"},
		"a variable":           {cluster: sample.Cluster{Registry: "mirror"}.YAML(), want: "plane=no md-0=yes md-1=yes", because: "spec.topology.variables[0].value"},
		"a variable's default": {cluster: edit(base, "    variables:\n    - name: registry\n      value: docker.io\n", ""), want: "plane=no md-0=no md-1=no"},
		"version":              {cluster: sample.Cluster{Version: "v1.32.4"}.YAML(), want: "plane=yes md-0=yes md-1=yes", because: "spec.topology.version"},
		"failure domain":       {cluster: sample.Cluster{Pool: "failureDomain: b"}.YAML(), want: "plane=no md-0=yes md-1=no", because: "spec.topology.workers.machineDeployments[0].failureDomain"},
		"rollout time":         {cluster: sample.Cluster{Pool: "rollout: {after: 2026-09-20T10:00:00Z}"}.YAML(), want: "plane=no md-0=yes md-1=no", because: "spec.topology.workers.machineDeployments[0].rollout.after"},
		"rollout time to come": {cluster: sample.Cluster{Pool: "rollout: {after: 2026-12-20T10:00:00Z}"}.YAML(), want: "plane=no md-0=no md-1=no", because: "spec.topology.workers.machineDeployments[0].rollout.after"},
		"labels":               {cluster: sample.Cluster{Pool: "metadata: {labels: {a: b}, annotations: {c: d}}"}.YAML(), want: "plane=no md-0=no md-1=no"},
		"timeouts":             {cluster: sample.Cluster{Pool: "deletion: {nodeDrainTimeoutSeconds: 5}"}.YAML(), want: "plane=no md-0=no md-1=no"},
		"health checks":        {cluster: sample.Cluster{Pool: "healthCheck: {enabled: false}"}.YAML(), want: "plane=no md-0=no md-1=no"},
		"replicas":             {cluster: edit(base, "replicas: 2", "replicas: 9"), want: "plane=no md-0=no md-1=no"},
		"a pool renamed":       {cluster: edit(base, "name: md-1", "name: md-9"), want: "plane=no md-0=no md-1=yes md-9=no", because: "spec.topology.workers.machineDeployments[1]"},
		"deferred":             {cluster: sample.Cluster{Version: "v1.32.4", Pool: "metadata: {annotations: {" + deferAnnotation + ": ''}}"}.YAML(), want: "plane=yes md-0=no md-1=yes", because: "spec.topology.version"},
		"a patch":              {class: edit(sample.Classes, "/node:1", "/node:2"), want: "plane=no md-0=yes md-1=yes", because: "spec.patches[0].definitions[0].jsonPatches[0].valueFrom.template"},
		"refused, and a patch": {cluster: edit(base, "name: registry", "name: unheard"), class: edit(sample.Classes, "/node:1", "/node:2"), want: "plane=no md-0=yes md-1=yes", because: "spec.patches[0].definitions[0].jsonPatches[0].valueFrom.template"},
		"a patch rewritten":    {class: edit(sample.Classes, "{{ .registry }}", "{{.registry}}"), want: "plane=no md-0=no md-1=no"},
		"a template renamed":   {class: renamed + config("other", "{}"), want: "plane=no md-0=no md-1=no"},
		"another template":     {class: renamed + config("other", "{postKubeadmCommands: [a]}"), want: "plane=no md-0=yes md-1=yes", because: "spec.template.spec.postKubeadmCommands"},
		"a template edited":    {class: sample.Classes[:len(sample.Classes)-len("{}\n")] + "{preKubeadmCommands: [a]}\n", want: "plane=no md-0=yes md-1=yes", because: "spec.template.spec.preKubeadmCommands"},
		"an extension's patch": {
			cluster: sample.Cluster{Registry: "mirror"}.YAML(), want: "plane=unknown md-0=unknown md-1=unknown", because: "spec.topology.variables[0].value",
			class: edit(sample.Classes, "  patches:\n", "  patches:\n  - name: theirs\n    external: {generatePatchesExtension: a.b}\n"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			before := documents(base, sample.Classes)
			if strings.Contains(test.class, "external:") {
				before = documents(base, test.class)
			}
			after := documents(or(test.cluster, base), or(test.class, sample.Classes))
			got, result := evaluate(t, after, before)
			assert.Equal(t, test.want, verdicts(got))
			assert.Equal(t, strings.Contains(test.want, "unknown"), len(result.NotEvaluated) > 0)
			for _, r := range got {
				for _, c := range r.Because {
					assert.Equal(t, test.because, c.Path)
					assert.NotZero(t, c.Line)
				}
				assert.Equal(t, r.Rolls != No || r.Replaces(), len(r.Because) > 0)
			}
		})
	}
}

func or(text, other string) string {
	if text == "" {
		return other
	}
	return text
}

// An upgrade that has not arrived yet is still to come, whatever else changes.
func TestUpgradeUnderWay(t *testing.T) {
	owned := "metadata:\n  labels:\n    cluster.x-k8s.io/cluster-name: prod\n    topology.cluster.x-k8s.io/deployment-name: md-0\n"
	waiting := strings.Replace(sample.Workers{Version: "v1.31.4"}.YAML(), "metadata:\n", owned, 1)
	base := strings.Replace(sample.Cluster{}.YAML(), "spec:\n", "spec:\n  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: prod}\n", 1)
	got, _ := evaluate(t, []string{sample.Cluster{}.YAML()}, append(documents(base, sample.Classes), waiting, sample.ControlPlane{Version: "v1.31.4"}.YAML()))
	assert.Equal(t, "plane=yes md-0=yes md-1=no", verdicts(got))
	assert.Equal(t, "prod-md-0", got[1].Name)
}

// A pool that the change releases runs the version of the topology or an older one:
// only what was observed can tell.
func TestReleasedPools(t *testing.T) {
	const annotations = "spec.topology.workers.machineDeployments[0].metadata"
	for name, annotation := range map[string]string{"deferred": deferAnnotation, "held": holdAnnotation} {
		held := "metadata: {annotations: {" + annotation + ": ''}}"
		later := map[string]string{"deferred": "no", "held": "unknown"}[name] // the sequence holds at the pool
		base := documents(sample.Cluster{Pool: held}.YAML(), sample.Classes)
		for _, v := range []struct{ what, changed, want, because string }{
			{"released", sample.Cluster{}.YAML(), "plane=no md-0=unknown md-1=" + later, annotations},
			{"released, scaled and labelled", strings.Replace(sample.Cluster{Pool: "metadata: {labels: {a: b}}"}.YAML(), "replicas: 3", "replicas: 5", 1), "plane=no md-0=unknown md-1=" + later, annotations},
			{"released and raised", sample.Cluster{Version: "v1.32.4"}.YAML(), "plane=yes md-0=yes md-1=yes", "spec.topology."}, // the version and the annotation
			{"still kept", strings.Replace(sample.Cluster{Pool: held}.YAML(), "replicas: 3", "replicas: 5", 1), "plane=no md-0=no md-1=no", ""},
		} {
			t.Run(name+" "+v.what, func(t *testing.T) {
				got, result := evaluate(t, documents(v.changed, sample.Classes), base)
				assert.Equal(t, v.want, verdicts(got))
				assert.Equal(t, strings.Contains(v.want, "unknown"), len(result.NotEvaluated) > 0)
				for _, r := range got {
					for _, c := range r.Because {
						assert.Contains(t, c.Path, v.because)
					}
				}
			})
		}
	}
}

// The topology controller leaves a deferred pool alone until its upgrade comes.
func TestChangesOfDeferredPools(t *testing.T) {
	held := "metadata: {annotations: {" + deferAnnotation + ": ''}}"
	running := func(version string) string {
		return textedit.First(sample.Workers{Version: version}.YAML(), "metadata:\n", "metadata:\n  labels: {cluster.x-k8s.io/cluster-name: prod, topology.cluster.x-k8s.io/deployment-name: md-0}\n")
	}
	for name, v := range map[string]struct {
		changed, base sample.Cluster
		runs, want    string
	}{
		"the upgrade begins with the change": {sample.Cluster{Version: "v1.32.4", Registry: "mirror", Pool: held}, sample.Cluster{Pool: held}, "", "plane=yes md-0=no md-1=yes"},
		"perhaps it is behind":               {sample.Cluster{Registry: "mirror", Pool: held}, sample.Cluster{Pool: held}, "", "plane=no md-0=unknown md-1=yes"},
		"it is behind":                       {sample.Cluster{Registry: "mirror", Pool: held}, sample.Cluster{Pool: held}, "v1.31.4", "plane=no md-0=no md-1=yes"},
		"it is not behind":                   {sample.Cluster{Registry: "mirror", Pool: held}, sample.Cluster{Pool: held}, "v1.32.1", "plane=no md-0=yes md-1=yes"},
		"it is deferred from now on":         {sample.Cluster{Registry: "mirror", Pool: held}, sample.Cluster{}, "", "plane=no md-0=yes md-1=yes"},
	} {
		t.Run(name, func(t *testing.T) {
			base := documents(v.base.YAML(), sample.Classes)
			if v.runs != "" {
				base = append(base, running(v.runs))
			}
			got, _ := evaluate(t, documents(v.changed.YAML(), sample.Classes), base)
			assert.Equal(t, v.want, verdicts(got))
		})
	}
}

// Patches may read the labels of the Cluster.
func TestLabelsAsCauses(t *testing.T) {
	labelled := func(value string) []string {
		r := strings.NewReplacer("kind: Cluster\nmetadata:\n", "kind: Cluster\nmetadata:\n  labels: {site: "+value+", team: "+value+"}\n", "{{ .registry }}/node:1", "{{ .builtin.cluster.metadata.labels.site }}/node:1")
		return documents(r.Replace(sample.Cluster{}.YAML()), r.Replace(sample.Classes))
	}
	got, _ := evaluate(t, labelled("b"), labelled("a"))
	assert.Equal(t, "plane=no md-0=yes md-1=yes", verdicts(got))
	require.Len(t, got[1].Because, 1)
	assert.Equal(t, "metadata.labels.site", got[1].Because[0].Path)
	assert.Equal(t, 4, got[1].Because[0].Line)
}

// What a pause or the strategy OnDelete held back is not in the manifests.
func TestEarlierChangesMayWait(t *testing.T) {
	owner := func(more string) string {
		return "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: prod, namespace: default}\nspec: {" + more + "controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: prod}}\n"
	}
	held := strings.Replace(sample.Cluster{}.YAML(), "spec:\n", "spec:\n  paused: true\n", 1)
	for name, v := range map[string]struct {
		changed, base []string
		want          string
	}{
		"a pool unpaused":         {[]string{sample.Workers{}.YAML()}, []string{sample.Workers{Spec: "paused: true"}.YAML()}, "plane=unknown"},
		"no longer by hand":       {[]string{sample.Workers{}.YAML()}, []string{sample.Workers{Spec: "rollout: {strategy: {type: OnDelete}}"}.YAML()}, "plane=unknown"},
		"a Cluster unpaused":      {[]string{owner(""), sample.ControlPlane{}.YAML()}, []string{owner("paused: true, "), sample.ControlPlane{}.YAML()}, "plane=unknown"},
		"a topology unpaused":     {documents(sample.Cluster{}.YAML(), sample.Classes), documents(held, sample.Classes), "plane=unknown md-0=unknown md-1=unknown"},
		"a topology stays paused": {documents(held, sample.Classes), documents(held, sample.Classes), "plane=no md-0=no md-1=no"},
		"an entry unpaused":       {documents(sample.Cluster{}.YAML(), sample.Classes), documents(sample.Cluster{Pool: "metadata: {annotations: {cluster.x-k8s.io/paused: ''}}"}.YAML(), sample.Classes), "plane=no md-0=unknown md-1=no"},
	} {
		t.Run(name, func(t *testing.T) {
			got, _ := evaluate(t, v.changed, v.base)
			assert.Equal(t, v.want, verdicts(got))
		})
	}
}

// Without the class only what the Cluster itself says is certain.
func TestTopologyWithoutClass(t *testing.T) {
	base := sample.Cluster{}.YAML()
	for name, test := range map[string]struct{ changed, want string }{
		"nothing":    {base, "plane=no md-0=no md-1=no"},
		"version":    {sample.Cluster{Version: "v1.32.4"}.YAML(), "plane=yes md-0=yes md-1=yes"},
		"a variable": {sample.Cluster{Registry: "mirror"}.YAML(), "plane=unknown md-0=unknown md-1=unknown"},
		"one pool":   {sample.Cluster{Pool: "metadata: {labels: {a: b}}"}.YAML(), "plane=no md-0=unknown md-1=no"},
	} {
		t.Run(name, func(t *testing.T) {
			got, result := evaluate(t, []string{test.changed}, []string{base})
			assert.Equal(t, test.want, verdicts(got))
			assert.Equal(t, strings.Contains(test.want, "unknown"), len(result.NotEvaluated) > 0)
		})
	}
}

// A class that the base lacks may have been another one.
func TestClassOfTheInputAlone(t *testing.T) {
	got, _ := evaluate(t, documents(sample.Cluster{}.YAML(), sample.Classes), []string{sample.Cluster{}.YAML()})
	assert.Equal(t, "plane=unknown md-0=unknown md-1=unknown", verdicts(got))
}

// A class reaches every Cluster of the base that uses it.
func TestClassReachesClustersOfTheBase(t *testing.T) {
	var base []string
	for i := range 3 {
		base = append(base, strings.Replace(sample.Cluster{}.YAML(), "name: prod", fmt.Sprintf("name: c%d", i), 1))
	}
	changed := strings.Replace(sample.Classes, "/node:1", "/node:2", 1)
	base = append(base, documents(sample.Classes)...)
	got, _ := evaluate(t, documents(changed), base)
	require.Len(t, got, 9)
	for _, r := range got {
		assert.Equal(t, r.Pool != "", r.Rolls == Yes, "%s %s", r.Cluster, r.Pool)
	}
}

// What cannot be read is not the same on both sides only because neither can be read.
func TestUnreadableNumbers(t *testing.T) {
	const number = "99999999999999999999999"
	changed := strings.Replace(sample.Classes, "/node:1", "/node:2", 1)
	for name, broken := range map[string]*strings.Replacer{
		"Cluster":  strings.NewReplacer("value: docker.io", "value: "+number),
		"class":    strings.NewReplacer("  patches:\n", "  other: "+number+"\n  patches:\n"),
		"template": strings.NewReplacer("    spec: {}\n", "    spec: {other: "+number+"}\n"),
	} {
		t.Run(name, func(t *testing.T) {
			got, _ := evaluate(t, documents(broken.Replace(sample.Cluster{}.YAML()), broken.Replace(changed)), documents(broken.Replace(sample.Cluster{}.YAML()), broken.Replace(sample.Classes)))
			assert.Equal(t, "plane=unknown md-0=unknown md-1=unknown", verdicts(got))
		})
	}
}

// An entry without content is refused, also beside two that are alike.
func TestEmptyEntry(t *testing.T) {
	empty := strings.Replace(sample.Cluster{}.YAML(), "machineDeployments:\n", "machineDeployments:\n      - null\n", 1)
	got, _ := evaluate(t, documents(empty, strings.Replace(sample.Classes, "/node:1", "/node:2", 1)), documents(empty, sample.Classes))
	assert.NotContains(t, verdicts(got), "=no")
}

// The configuration of a control plane cannot be taken away as a whole.
func TestConfigurationTakenAway(t *testing.T) {
	const written = "      kubeadmConfigSpec: {format: cloud-config}"
	full := textedit.First(sample.Classes, written, "      kubeadmConfigSpec: {preKubeadmCommands: [a]}")
	// The content of a template cannot be edited: the class has to name another one.
	renamed := strings.NewReplacer("kind: KubeadmControlPlaneTemplate\n      name: general", "kind: KubeadmControlPlaneTemplate\n      name: next",
		"kind: KubeadmControlPlaneTemplate\nmetadata:\n  name: general", "kind: KubeadmControlPlaneTemplate\nmetadata:\n  name: next")
	for name, v := range map[string]struct{ class, want string }{
		"shortened": {sample.Classes, "plane=yes md-0=no md-1=no"},
		"gone":      {textedit.First(sample.Classes, "    spec:\n"+written, "    spec: {}"), "plane=refused md-0=no md-1=no"},
	} {
		t.Run(name, func(t *testing.T) {
			got, _ := evaluate(t, documents(sample.Cluster{}.YAML(), renamed.Replace(v.class)), documents(sample.Cluster{}.YAML(), full))
			assert.Equal(t, v.want, verdicts(got))
		})
	}
}

// A class that names the same template in a newer API version makes the same of it.
func TestReferencesInANewVersion(t *testing.T) {
	arguments := strings.LastIndex(sample.Classes, "    spec: {}\n")
	now := sample.Classes[:arguments] + "    spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: a, value: b}]}}}\n"
	old := strings.Replace(now, "apiVersion: bootstrap.cluster.x-k8s.io/v1beta2", "apiVersion: bootstrap.cluster.x-k8s.io/v1beta1", 1)
	require.NotEqual(t, now, old)
	got, _ := evaluate(t, documents(sample.Cluster{}.YAML(), now), documents(sample.Cluster{}.YAML(), old))
	assert.Equal(t, "plane=no md-0=no md-1=no", verdicts(got))

	old = strings.ReplaceAll(sample.Classes, "controlplane.cluster.x-k8s.io/v1beta2", "controlplane.cluster.x-k8s.io/v1beta1")
	got, _ = evaluate(t, documents(sample.Cluster{}.YAML(), sample.Classes), documents(sample.Cluster{}.YAML(), old))
	assert.Equal(t, "plane=no md-0=no md-1=no", verdicts(got), "the reference to the machines has another place")
	edited := textedit.First(sample.Classes, "    machineInfrastructure:\n"+sample.TemplateRef("      ", "infrastructure", "DockerMachineTemplate"), "    machineInfrastructure:\n"+strings.Replace(sample.TemplateRef("      ", "infrastructure", "DockerMachineTemplate"), "name: general", "name: plane", 1)) + "---\n" + sample.MachineTemplate("plane", "node:2")
	got, _ = evaluate(t, documents(sample.Cluster{}.YAML(), edited), documents(sample.Cluster{}.YAML(), old))
	assert.Equal(t, "plane=yes md-0=no md-1=no", verdicts(got))
	assert.Equal(t, "spec.template.spec.customImage", got[0].Because[0].Path)
}

// A change that also moves objects to the new API version has its own causes alone.
func TestCausesBesideANewVersion(t *testing.T) {
	old := strings.NewReplacer("cluster.x-k8s.io/v1beta2\nkind: Cluster\n", "cluster.x-k8s.io/v1beta1\nkind: Cluster\n", "    classRef:\n      name: general\n", "    class: general\n").Replace(sample.Cluster{}.YAML())
	require.Contains(t, old, "v1beta1")
	got, _ := evaluate(t, documents(sample.Cluster{Registry: "mirror"}.YAML(), sample.Classes), documents(old, sample.Classes))
	assert.Equal(t, "plane=no md-0=yes md-1=yes", verdicts(got))
	require.Len(t, got[1].Because, 1)
	assert.Equal(t, "spec.topology.variables[0].value", got[1].Because[0].Path)

	class := strings.NewReplacer("cluster.x-k8s.io/v1beta2\nkind: ClusterClass", "cluster.x-k8s.io/v1beta1\nkind: ClusterClass", "templateRef:", "ref:").Replace(sample.Classes)
	head, rest, _ := strings.Cut(class, "      bootstrap:\n")
	worker, tail, found := strings.Cut(rest, "  variables:\n")
	require.True(t, found)
	class = head + "      template:\n" + sample.Indent("      bootstrap:\n"+worker, "  ") + "  variables:\n" + tail
	got, _ = evaluate(t, documents(sample.Cluster{}.YAML(), strings.Replace(sample.Classes, "/node:1", "/node:2", 1)), documents(sample.Cluster{}.YAML(), class))
	assert.Equal(t, "plane=no md-0=yes md-1=yes", verdicts(got))
	require.Len(t, got[1].Because, 1)
	assert.Equal(t, "spec.patches[0].definitions[0].jsonPatches[0].valueFrom.template", got[1].Because[0].Path)
}

func TestOldVersionsAreConverted(t *testing.T) {
	old := `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: prod-md-0, namespace: default}
spec:
  clusterName: prod
  replicas: 4
  strategy: {type: OnDelete}
  selector: {}
  template:
    spec:
      clusterName: prod
      version: v1.32.1
      nodeDrainTimeout: 10s
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: prod-md-0}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: prod-md-0}
`
	same, _ := one(t, sample.Workers{Spec: "rollout: {strategy: {type: OnDelete}}"}.YAML(), old)
	assert.Equal(t, No, same.Rolls, "the same in another version")
	drained, _ := one(t, strings.Replace(old, "10s", "20s", 1), old)
	assert.Equal(t, No, drained.Rolls)
	raised, because := one(t, strings.Replace(old, "v1.32.1", "v1.32.4", 1), old)
	assert.Equal(t, Yes, raised.Rolls)
	assert.Equal(t, OnDelete, raised.How)
	assert.Equal(t, "spec.template.spec.version", because)
	moved, because := one(t, sample.Workers{Version: "v1.32.4"}.YAML(), old)
	assert.Equal(t, Yes, moved.Rolls)
	assert.Equal(t, "spec.template.spec.version", because)
}

func TestOtherKinds(t *testing.T) {
	pool := `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: prod-mp-0, namespace: default}
spec:
  clusterName: prod
  replicas: 4
  template:
    metadata: {labels: {a: b}}
    spec:
      clusterName: prod
      version: v1.32.1
      bootstrap: {dataSecretName: a}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: OtherMachinePool, name: a}
`
	plane := `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: OtherControlPlane
metadata: {name: prod, namespace: default, labels: {cluster.x-k8s.io/cluster-name: prod}}
spec: {replicas: 3, version: v1.32.1, registrationMethod: address}
`
	owner := `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: prod, namespace: default}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: OtherControlPlane, name: prod}}
`
	for name, test := range map[string]struct {
		object, from, to string
		want             Answer
	}{
		"pool version":       {pool, "v1.32.1", "v1.32.4", Yes},
		"pool bootstrap":     {pool, "dataSecretName: a", "dataSecretName: b", Yes},
		"pool reference":     {pool, "OtherMachinePool, name: a", "OtherMachinePool, name: b", Yes},
		"pool replicas":      {pool, "replicas: 4", "replicas: 5", No},
		"pool labels":        {pool, "a: b", "a: c", No},
		"pool domains":       {pool, "  replicas", "  failureDomains: [a]\n  replicas", Unknown},
		"plane version":      {plane, "v1.32.1", "v1.32.4", Yes},
		"plane replicas":     {plane, "replicas: 3", "replicas: 5", No},
		"plane other fields": {plane, "address", "internal-first", Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			got, result := evaluate(t, []string{textedit.First(test.object, test.from, test.to), owner}, []string{test.object, owner})
			require.Len(t, got, 1)
			assert.Equal(t, test.want, got[0].Rolls)
			if test.want == Unknown {
				assert.Equal(t, "provider", result.NotEvaluated[0].ID)
			}
		})
	}
}

func TestPoolBesideATopology(t *testing.T) {
	pool, _, _ := strings.Cut(strings.Replace(sample.ScaleSet("v1.32.1", ""), "AzureMachinePool", "OtherMachinePool", 1), "---\n")
	list, _ := evaluate(t, []string{strings.Replace(pool, "v1.32.1", "v1.32.4", 1)}, []string{pool, sample.Cluster{}.YAML(), sample.Classes})
	require.Len(t, list, 1)
	assert.Equal(t, Yes, list[0].Rolls, "no topology writes it back")
}

func TestControlPlaneWithoutCluster(t *testing.T) {
	const plane = "apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KThreesControlPlane\nmetadata: {name: a, namespace: default}\nspec: {replicas: 3, version: v1.32.1}\n"
	got, _ := one(t, strings.Replace(plane, "v1.32.1", "v1.32.4", 1), plane)
	assert.Equal(t, Yes, got.Rolls)
}

// A patch that wrote the name of each pool writes that of one into all.
func TestNameBecomesText(t *testing.T) {
	const text = "'{{ .registry }}/node:1'"
	named, fixed := textedit.First(sample.Classes, text, "'{{ .builtin.machineDeployment.topologyName }}'"), textedit.First(sample.Classes, text, "md-0")
	list, _ := evaluate(t, strings.Split(fixed, "---\n"), append(strings.Split(named, "---\n"), sample.Cluster{}.YAML()))
	require.Len(t, list, 3)
	assert.Equal(t, []Answer{No, No, Yes}, []Answer{list[0].Rolls, list[1].Rolls, list[2].Rolls})
}

// A class may do something else to each of the Clusters that differ in their names alone.
func TestChangedClassOfSeveral(t *testing.T) {
	const text = "'{{ .registry }}/node:1'"
	before := textedit.First(sample.Classes, text, "a")
	var base []string
	for _, name := range []string{"one", "two", "zwei"} {
		base = append(base, strings.Replace(sample.Cluster{}.YAML(), "name: prod", "name: "+name, 1))
	}
	for name, want := range map[string][]Answer{"one": {No, Yes, Yes}, "two": {Yes, No, Yes}, "none": {Yes, Yes, Yes}} {
		for _, is := range []string{`{{ if eq .builtin.cluster.name "NAME" }}`, `{{ $c := .builtin.cluster }}\n{{- if eq $c.name "NAME" }}`, `{{ if contains "NAME" (toJson .builtin.cluster) }}`, `{{ if contains "NAME" (toJson .) }}`} {
			is = strings.ReplaceAll(strings.Replace(is, "NAME", name, 1), `"`, `\"`)
			after := textedit.First(sample.Classes, text, `"`+is+`a{{ else }}b{{ end }}"`)
			got, _ := evaluate(t, documents(after), append(documents(before), base...))
			require.Len(t, got, 9)
			assert.Equal(t, want, []Answer{got[1].Rolls, got[4].Rolls, got[7].Rolls}, is)
		}
	}
}

// A Cluster that cannot be read is none of the kind of those that can.
func TestChangedClassOfUnreadable(t *testing.T) {
	broken := strings.NewReplacer("name: prod", "name: another", "spec:\n", "spec:\n  paused: 'yes'\n").Replace(sample.Cluster{}.YAML())
	got, _ := evaluate(t, documents(strings.Replace(sample.Classes, "node:1", "node:2", 1)), append(documents(sample.Classes), broken, sample.Cluster{}.YAML()))
	require.Len(t, got, 6)
	assert.Equal(t, []Answer{Unknown, Yes}, []Answer{got[1].Rolls, got[4].Rolls})
	broken = strings.Replace(sample.Cluster{}.YAML(), "replicas: 3\n", "replicas: many\n", 2) // that of md-1, too
	broken = strings.Replace(broken, "replicas: many\n", "replicas: 3\n", 1)
	got, _ = evaluate(t, documents(sample.Classes, broken), documents(sample.Classes, broken))
	assert.Equal(t, "plane=unknown md-0=unknown md-1=unknown", verdicts(got))
}

// Objects keep the names that they were made with, also where patches write them.
func TestNamesThatStay(t *testing.T) {
	const text = "'{{ .registry }}/node:1'"
	for _, test := range []struct{ text, naming string }{{"'{{ .builtin.machineDeployment.name }}'", ""}, {"'{{ .builtin.machineDeployment.name }}'", "{{ .cluster.name }}-{{ .random }}"}} {
		class := textedit.First(sample.Classes, text, test.text)
		if test.naming != "" {
			class = strings.Replace(class, "    - class: worker\n", "    - class: worker\n      naming: {template: '"+test.naming+"'}\n", 1)
		}
		require.NotEqual(t, sample.Classes, class)
		scaled := strings.Replace(sample.Cluster{}.YAML(), "replicas: 2", "replicas: 5", 1)
		got, _ := evaluate(t, documents(scaled, class), documents(sample.Cluster{}.YAML(), class))
		assert.Equal(t, "plane=no md-0=no md-1=no", verdicts(got))
	}
}

// A long name of a Cluster is no reason to refuse a pool that has a version of its own.
func TestLongNameOfPinnedPool(t *testing.T) {
	long := strings.Replace(sample.Cluster{Pool: "version: v1.31.4"}.YAML(), "name: prod\n", "name: "+strings.Repeat("p", 62)+"\n", 1)
	got, result := Evaluate(Input{New: snapshot(t, documents(long, sample.Classes)...), Pins: true, Selects: func(*model.Object) bool { return true }})
	assert.Equal(t, "plane=no md-0=no md-1=no", verdicts(got))
	assert.Empty(t, result.Findings)
}

// A Cluster may be new to the base and refer to a control plane that is there.
func TestNewClusterOfExistingControlPlane(t *testing.T) {
	adopting := strings.Replace(sample.Cluster{Replicas: 5}.YAML(), "spec:\n", "spec:\n  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: prod}\n", 1)
	got, _ := evaluate(t, []string{adopting}, []string{sample.ControlPlane{}.YAML()})
	assert.Equal(t, "plane=no md-0=no md-1=no", verdicts(got))
}

func TestLabelsThatAnUnknownClassMayRead(t *testing.T) {
	labelled := func(label string) string {
		return textedit.First(sample.Cluster{}.YAML(), "  namespace: default\n", "  namespace: default\n  labels: {"+label+"}\n")
	}
	for label, want := range map[string]Answer{"example.com/tier: gold": Unknown, "example.com/tier: silver": No, "example.com/tier: silver, topology.cluster.x-k8s.io/a: b": No, "example.com/other: a": Unknown} {
		list, _ := evaluate(t, []string{labelled(label)}, []string{labelled("example.com/tier: silver")})
		require.Len(t, list, 3)
		assert.Equal(t, want, list[1].Rolls, label)
	}
}

func TestClassThatNobodyKnows(t *testing.T) {
	moved := strings.Replace(sample.Cluster{}.YAML(), "name: general", "name: generall", 1)
	require.NotEqual(t, sample.Cluster{}.YAML(), moved)
	got, result := evaluate(t, documents(moved, sample.Classes), documents(sample.Cluster{}.YAML(), sample.Classes))
	assert.Equal(t, "plane=unknown md-0=unknown md-1=unknown", verdicts(got))
	assert.Contains(t, result.NotEvaluated[0].Because, "generall")
}
