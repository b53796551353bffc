package rollout

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var now = time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)

func snapshot(t *testing.T, docs ...string) *model.Snapshot {
	t.Helper()
	b := model.NewBuilder()
	for i, doc := range docs {
		at := model.Origin{File: "f.yaml", Document: i}
		if plain, ok := new(tree.Scanner).Scan([]byte(doc), tree.Options{Line: 1, Depth: 100}); ok { // as sources do
			b.Add(model.ObjectOf(model.ValueOf(plain), at))
			continue
		}
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node), doc)
		b.Add(model.NewObject(&node, at))
	}
	return b.Snapshot()
}

func evaluate(t *testing.T, changed, base []string) ([]Rollout, model.Result) {
	t.Helper()
	return Evaluate(Input{New: snapshot(t, changed...), Base: snapshot(t, base...), Now: now, Selects: func(*model.Object) bool { return true }})
}

// lacks reports whether evidence is missing, other than templates that the test leaves out, with their arguments.
func lacks(result model.Result) bool {
	return slices.ContainsFunc(result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID != "reference" && n.ID != "arguments" })
}

// one is the verdict about a single object, with the paths of its causes.
func one(t *testing.T, changed, base string) (Rollout, string) {
	t.Helper()
	list, result := evaluate(t, []string{changed}, []string{base})
	require.Len(t, list, 1)
	require.Equal(t, list[0].Rolls == Unknown, lacks(result), "unknown and not evaluated go together")
	var paths []string
	for _, c := range list[0].Because {
		assert.NotZero(t, c.Line)
		paths = append(paths, c.Path)
	}
	return list[0], strings.Join(paths, " ")
}

func TestMachineDeployments(t *testing.T) {
	const passed, future = "2026-09-20T10:00:00Z", "2026-12-01T00:00:00Z"
	for name, test := range map[string]struct {
		from, to sample.Workers
		want     Answer
		because  string
	}{
		"nothing":               {want: No},
		"version":               {to: sample.Workers{Version: "v1.32.4"}, want: Yes, because: "spec.template.spec.version"},
		"version without v":     {to: sample.Workers{Version: "1.32.1"}, want: No},
		"version gets its v":    {from: sample.Workers{Version: "1.32.1"}, want: No},
		"neither has a v":       {from: sample.Workers{Version: "1.32.1"}, to: sample.Workers{Version: "1.32.1"}, want: No},
		"version lowered":       {to: sample.Workers{Version: "v1.31.4"}, want: Yes, because: "spec.template.spec.version"},
		"bootstrap reference":   {to: sample.Workers{Config: "b"}, want: Yes, because: "spec.template.spec.bootstrap.configRef.name"},
		"machine template":      {to: sample.Workers{Infra: "b"}, want: Yes, because: "spec.template.spec.infrastructureRef.name"},
		"failure domain":        {to: sample.Workers{Machine: "failureDomain: b"}, want: Yes, because: "spec.template.spec.failureDomain"},
		"failure domain gone":   {from: sample.Workers{Machine: "failureDomain: b"}, want: Yes, because: "spec.template.spec.failureDomain"},
		"replicas":              {to: sample.Workers{Replicas: 9}, want: No},
		"minimum ready":         {to: sample.Workers{Machine: "minReadySeconds: 5"}, want: No},
		"readiness gates":       {to: sample.Workers{Machine: "readinessGates: [{conditionType: A}]"}, want: No},
		"taints":                {to: sample.Workers{Machine: "taints: [{key: example.com/a, effect: NoSchedule, propagation: Always}]"}, want: No},
		"deletion timeouts":     {to: sample.Workers{Machine: "deletion: {nodeDrainTimeoutSeconds: 1, nodeDeletionTimeoutSeconds: 1, nodeVolumeDetachTimeoutSeconds: 1}"}, want: No},
		"strategy":              {to: sample.Workers{Spec: "rollout: {strategy: {type: OnDelete}}"}, want: No},
		"paused in old words":   {to: sample.Workers{Spec: "paused: no"}, want: No},
		"rollout time passed":   {to: sample.Workers{Spec: "rollout: {after: " + passed + "}"}, want: Yes, because: "spec.rollout.after"},
		"rollout time to come":  {to: sample.Workers{Spec: "rollout: {after: " + future + "}"}, want: No, because: "spec.rollout.after"},
		"rollout time stays":    {from: sample.Workers{Spec: "rollout: {after: " + future + "}"}, to: sample.Workers{Replicas: 9, Spec: "rollout: {after: " + future + "}"}, want: No},
		"rollout time was used": {from: sample.Workers{Spec: "rollout: {after: " + passed + "}"}, to: sample.Workers{Spec: "rollout: {after: " + passed + "}"}, want: No},
		"two causes": {
			to: sample.Workers{Version: "v1.32.4", Infra: "b", Replicas: 5}, want: Yes,
			because: "spec.template.spec.version spec.template.spec.infrastructureRef.name",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, because := one(t, test.to.YAML(), test.from.YAML())
			assert.Equal(t, test.want, got.Rolls)
			assert.Equal(t, test.because, because)
		})
	}
}

func TestTemplatesNamedAnew(t *testing.T) {
	list, _ := evaluate(t, []string{sample.Workers{Infra: "b"}.YAML(), sample.MachineTemplate("b", "node:2")}, []string{sample.Workers{}.YAML(), sample.MachineTemplate("prod-md-0", "node:1")})
	require.Len(t, list[0].Because, 2)
	assert.Equal(t, "spec.template.spec.infrastructureRef.name prod-md-0 -> b", list[0].Cause())
	inside := list[0].Inside()[0]
	assert.Equal(t, "spec.template.spec.customImage node:1 -> node:2", inside.String())
	assert.Equal(t, []string{"DockerMachineTemplate b"}, inside.Via)
}

// Machines of an older template are replaced whatever changes, so no edit is the cause.
func TestRolloutUnderWay(t *testing.T) {
	older := strings.NewReplacer(
		"kind: MachineDeployment\n", "kind: MachineSet\n", "  name: prod-md-0\n  namespace", "  name: prod-md-0-a\n  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: prod-md-0}]\n  namespace",
	).Replace(sample.Workers{Version: "v1.31.4"}.YAML())
	list, _ := evaluate(t, []string{sample.Workers{Replicas: 5}.YAML()}, []string{sample.Workers{}.YAML(), older})
	require.Len(t, list, 1)
	assert.Equal(t, Yes, list[0].Rolls)
	assert.True(t, list[0].UnderWay)
	assert.Empty(t, list[0].Because)
}

// Where each of two edits leaves the same open, both are named.
func TestEditsOfOneEffect(t *testing.T) {
	pool, _, _ := strings.Cut(sample.ScaleSet("v1.32.1", ""), "---\n")
	changed := strings.Replace(pool, "spec:\n", "spec:\n  failureDomains: [a]\n", 1)
	changed = strings.Replace(changed, "    spec:\n", "    spec:\n      readinessGates: [{conditionType: A}]\n", 1)
	got, because := one(t, changed, pool)
	assert.Equal(t, Unknown, got.Rolls)
	assert.Equal(t, "spec.failureDomains spec.template.spec.readinessGates[0].conditionType", because)
}

func TestEmptyPools(t *testing.T) {
	none := func(text string) string {
		return strings.NewReplacer("  replicas: 4\n", "  replicas: 0\n", "        replicas: 2\n", "        replicas: 0\n").Replace(text)
	}
	plain, _ := one(t, none(sample.Workers{Version: "v1.32.4"}.YAML()), none(sample.Workers{}.YAML()))
	assert.Equal(t, No, plain.Rolls)
	got, _ := evaluate(t, documents(none(sample.Cluster{Registry: "mirror"}.YAML()), sample.Classes), documents(none(sample.Cluster{}.YAML()), sample.Classes))
	assert.Equal(t, "plane=no md-0=no md-1=yes", verdicts(got))
}

func TestKubeadmControlPlanes(t *testing.T) {
	const spec = "spec.kubeadmConfigSpec."
	for name, test := range map[string]struct {
		from, to sample.ControlPlane
		want     Answer
		because  string
	}{
		"nothing":              {want: No},
		"version":              {to: sample.ControlPlane{Version: "v1.32.4"}, want: Yes, because: "spec.version"},
		"machine template":     {to: sample.ControlPlane{Infra: "b"}, want: Yes, because: "spec.machineTemplate.spec.infrastructureRef.name"},
		"commands":             {to: sample.ControlPlane{Config: "{preKubeadmCommands: [a]}"}, want: Yes, because: spec + "preKubeadmCommands"},
		"an argument":          {to: sample.ControlPlane{Config: "{clusterConfiguration: {apiServer: {extraArgs: [{name: v, value: '2'}]}}}"}, want: Yes, because: spec + "clusterConfiguration.apiServer.extraArgs[0].value"},
		"replicas":             {to: sample.ControlPlane{Replicas: 5}, want: No},
		"an even number":       {to: sample.ControlPlane{Replicas: 4}, want: Refused},
		"two minors":           {to: sample.ControlPlane{Version: "v1.34.0"}, want: Refused},
		"dns":                  {to: sample.ControlPlane{Config: "{clusterConfiguration: {dns: {imageTag: v1.11.4}}}"}, want: No},
		"discovery":            {to: sample.ControlPlane{Config: "{joinConfiguration: {discovery: {tlsBootstrapToken: a}}}"}, want: No},
		"health check timeout": {to: sample.ControlPlane{Config: "{initConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 5}}, joinConfiguration: {timeouts: {controlPlaneComponentHealthCheckSeconds: 5}}}"}, want: No},
		"an empty list":        {to: sample.ControlPlane{Config: "{files: [], clusterConfiguration: {featureGates: {}}}"}, want: No},
		"init like join":       {to: sample.ControlPlane{Config: "{initConfiguration: {skipPhases: [a]}}"}, want: Unknown, because: spec + "initConfiguration.skipPhases"},
		"the first machine alone": {
			from: sample.ControlPlane{Config: "{initConfiguration: {skipPhases: [a]}}"}, to: sample.ControlPlane{Config: "{initConfiguration: {skipPhases: [b]}}"},
			want: Unknown, because: spec + "initConfiguration.skipPhases",
		},
		"join and init": {
			to:   sample.ControlPlane{Config: "{initConfiguration: {nodeRegistration: {name: a}}, joinConfiguration: {nodeRegistration: {name: a}}}"},
			want: Yes, because: spec + "joinConfiguration.nodeRegistration.name",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, because := one(t, test.to.YAML(), test.from.YAML())
			assert.Equal(t, test.want, got.Rolls)
			assert.Equal(t, test.because, because)
		})
	}
}

// rewrittenCluster is the Cluster of the examples with another text.
func rewrittenCluster(t *testing.T, from, to string) string {
	t.Helper()
	require.Contains(t, sample.Cluster{}.YAML(), from)
	return strings.Replace(sample.Cluster{}.YAML(), from, to, 1)
}

func TestReplicasTakenAway(t *testing.T) {
	scaled := func(text string) string {
		return strings.NewReplacer("  namespace: default\n", "  namespace: default\n  annotations: {"+wellknown.AutoscalerMinSizeAnnotation+": '1', "+wellknown.AutoscalerMaxSizeAnnotation+": '9'}\n", "  replicas: 4\n", "").Replace(text)
	}
	for name, v := range map[string]struct {
		changed, base string
		want          int
	}{
		"from a topology":                   {rewrittenCluster(t, "        replicas: 2\n", ""), sample.Cluster{}.YAML(), 1},
		"from a topology for an autoscaler": {rewrittenCluster(t, "        replicas: 2\n", "        metadata: {annotations: {"+wellknown.AutoscalerMinSizeAnnotation+": '1', "+wellknown.AutoscalerMaxSizeAnnotation+": '9'}}\n"), sample.Cluster{}.YAML(), 0},
		"and the autoscaler may have fewer": {rewrittenCluster(t, "        replicas: 2\n", "        metadata: {annotations: {"+wellknown.AutoscalerMinSizeAnnotation+": '1', "+wellknown.AutoscalerMaxSizeAnnotation+": '1'}}\n"), sample.Cluster{}.YAML(), 1},
		"from the control plane of one":     {rewrittenCluster(t, "    controlPlane:\n      replicas: 3\n", ""), sample.Cluster{}.YAML(), 1},
		"a pool":                            {strings.Replace(sample.Workers{}.YAML(), "  replicas: 4\n", "", 1), sample.Workers{}.YAML(), 1},
		"a control plane":                   {strings.Replace(sample.ControlPlane{}.YAML(), "  replicas: 3\n", "", 1), sample.ControlPlane{}.YAML(), 1},
		"for an autoscaler":                 {scaled(sample.Workers{}.YAML()), sample.Workers{}.YAML(), 0},
		"one machine":                       {strings.Replace(sample.Workers{}.YAML(), "  replicas: 4\n", "", 1), sample.Workers{Replicas: 1}.YAML(), 0},
		"as a cluster has it":               {strings.Replace(sample.Workers{}.YAML(), "  replicas: 4\n", "", 1), strings.Replace(sample.Workers{}.YAML(), "metadata:\n", "metadata:\n  resourceVersion: '1'\n", 1), 0},
	} {
		_, result := evaluate(t, documents(v.changed, sample.Classes), documents(v.base, sample.Classes))
		assert.Len(t, result.Findings, v.want, name)
	}

	for _, v := range []struct {
		known   []string
		assumed bool
	}{{documents(sample.Classes), false}, {nil, true}} {
		changed, base := rewrittenCluster(t, "        replicas: 2\n", ""), sample.Cluster{}.YAML()
		_, result := evaluate(t, append(documents(changed), v.known...), append(documents(base), v.known...))
		require.Len(t, result.Findings, 1)
		assert.Equal(t, v.assumed, result.Findings[0].Assumed, "the class may scale it")
	}
}

func TestSizesThatAreLeftOpen(t *testing.T) {
	unsized := strings.Replace(sample.Workers{}.YAML(), "  replicas: 4\n", "", 1)
	for use, want := range map[model.Use]bool{model.ValueGiven: true, model.FieldDropped: false} {
		s := snapshot(t, unsized)
		s.All()[0].Placeholders = []model.Placeholder{{Name: "SIZE", Use: use}}
		assert.Equal(t, want, compare.DesiredMachines(s.All()[0], nil) != nil, "a pool without replicas has one machine, unless a variable says how many")
	}
}
