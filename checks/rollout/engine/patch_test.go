package engine

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kuberand "k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/yaml"
)

const patchedClass = `
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: c, namespace: ns}
spec:
  infrastructure: {templateRef: {apiVersion: %[1]s, kind: ClusterTemplate, name: t}}
  controlPlane:
    templateRef: {apiVersion: %[1]s, kind: PlaneTemplate, name: t}
    machineInfrastructure: &machine {templateRef: {apiVersion: %[1]s, kind: MachineTemplate, name: t}}
  workers:
    machineDeployments: &workers
    - {class: a, infrastructure: *machine, bootstrap: &config {templateRef: {apiVersion: %[1]s, kind: ConfigTemplate, name: t}}}
    - {class: b, infrastructure: *machine, bootstrap: *config}
    machinePools: *workers
  variables: [{name: size, required: true, schema: {openAPIV3Schema: {type: integer}}}]
  patches: [%[2]s]
`

const patchedCluster = `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: ns, labels: {a: b}}
spec:
  topology:
    classRef: {name: c}
    version: v1.33.1
    variables: [{name: size, value: 1}]
    controlPlane:
      replicas: 3
      metadata: {labels: {c: d}}
      rollout: {after: "2026-01-01T00:00:00Z"}
      deletion: {nodeDrainTimeoutSeconds: 1, nodeVolumeDetachTimeoutSeconds: 2, nodeDeletionTimeoutSeconds: 3}
      readinessGates: [{conditionType: Up}]
      taints: [{key: k, effect: NoSchedule, propagation: Always}]
      variables: {overrides: [{name: size, value: 2}]}
    workers:
      machineDeployments: &workers
      - {class: a, name: one, replicas: 2}
      - {class: a, name: two, variables: {overrides: [{name: size, value: 3}]}}
      - {class: b, name: three}
      machinePools: *workers
`

const patchedTemplate = `spec: {template: {metadata: {labels: {e: f}}, spec: {kubeadmConfigSpec: {list: [a], map: {key: 1.5}}, machineTemplate: {}}}}`

func randomPatch(random *rand.Rand, apiVersion string) string {
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	path := templateSpecPath + "/kubeadmConfigSpec" + pick("/new", "/list/-", "/list/0", "/map/key", "/map/other", "/list")
	if random.IntN(10) == 0 {
		path = pick(templateSpecPath, templateSpecPath+"/replicas", templateSpecPath+"/machineTemplate/metadata", "/spec/template/metadata/labels/e")
	}
	return fmt.Sprintf(`{name: p, enabledIf: %q, definitions: [{selector: {apiVersion: %s, kind: %sTemplate, matchResources: {%s, %s}}, jsonPatches: [{op: %s, path: %s, %s}]}]},`,
		pick("", "", "{{ gt (int .size) 1 }}", "{{ if .builtin.controlPlane }}yes{{ end }}"), apiVersion, pick("Cluster", "Plane", "Machine", "Config"),
		pick("controlPlane: true", "infrastructureCluster: true"),
		pick("machineDeploymentClass", "machinePoolClass")+": {names: ["+pick("a", "b", "'*'")+"]}",
		pick("add", "add", "add", "replace", "remove"), path,
		pick("value: '<a>'", "value: [{}, 2]", "valueFrom: {variable: size}", "valueFrom: {template: '{{ toJson . }}'}", "valueFrom: {template: 'null'}",
			"valueFrom: {template: '{{ toJson $ }}'}", "valueFrom: {variable: builtin.cluster.name}", "valueFrom: {template: '{{ $.size }}'}",
			`valueFrom: {template: '{{ $_ := set . "size" 9 }}[on, {{ .size }}, 010]'}`, "valueFrom: {template: '{{ .absent }}'}"))
}

func TestPatchSpecsEqualsTheFullEngine(t *testing.T) {
	parse := func(text string) (out Object) {
		require.NoError(t, yaml.Unmarshal([]byte(text), &out))
		return out
	}
	cluster, err := decodeCluster(parse(patchedCluster))
	require.NoError(t, err)
	other, err := decodeCluster(parse(strings.NewReplacer("shop", "bank", "value: 1", "value: 4").Replace(patchedCluster)))
	require.NoError(t, err)
	held := map[string]string{"MachineDeployment/two": "v1.33.0"}
	random, compared := rand.New(rand.NewPCG(1, 2)), 0
	for i := range 120 {
		apiVersion := fmt.Sprintf("example.com/v1beta%d", 1+i%2)
		var patches strings.Builder
		for range 4 {
			patches.WriteString(randomPatch(random, apiVersion))
		}
		class := parse(fmt.Sprintf(patchedClass, apiVersion, &patches))
		template := func(schema.GroupKind, string) Object {
			return parse("apiVersion: " + apiVersion + "\n" + patchedTemplate)
		}
		b, err := NewBlueprint(class, template)
		require.NoError(t, err)
		unused, err := NewBlueprint(class, template)
		require.NoError(t, err)
		if b.fastPatches == nil {
			continue
		}
		_, _ = b.generatePatched(other.DeepCopy(), nil, b.patchSpecs) // fills the caches
		kuberand.Seed(1)                                              // the names of templates
		want, refused := b.generatePatched(cluster.DeepCopy(), held, b.runPatchEngine)
		kuberand.Seed(1)
		got, err := b.generatePatched(cluster.DeepCopy(), held, b.patchSpecs)
		require.Equal(t, unused.templates, b.templates, "Clusters share the templates, so nothing may write into them")
		if refused != nil {
			require.Error(t, err, patches.String())
			continue
		}
		require.NoError(t, err, patches.String())
		require.Equal(t, want, got, patches.String())
		compared++
	}
	require.Greater(t, compared, 40)
}

func TestEqualAgreesWithDeepEqual(t *testing.T) {
	values := []any{
		nil, "1", int64(1), 1.0, true, Object(nil),
		Object{},
		[]any(nil),
		[]any{},
		[]string{"1"},
		[]any{"1"},
		Object{"a": nil},
		Object{"b": nil},
		Object{"a": []any{int64(1)}},
		Object{"a": []any{1.0}},
	}
	for i, a := range values {
		for j, b := range values {
			require.Equal(t, i == j, Equal(a, b), "%#v and %#v", a, b)
		}
	}
}

func TestAlignedViewLeavesItsInputsAlone(t *testing.T) {
	pool := func(name, image string) Made {
		ref := Object{"template": Object{"spec": Object{"infrastructureRef": Object{"name": name}}}}
		return Made{
			Object:    Object{"metadata": Object{"name": name}, "spec": ref},
			Templates: map[string]Object{infrastructureRef: {"kind": "MachineTemplate", "spec": Object{"image": image}}},
		}
	}
	old, same, edited := pool("a", "1"), pool("b", "1"), pool("c", "2")
	before, after, _ := AlignedView(old, same)
	require.Equal(t, before, after)
	before, after, _ = AlignedView(old, edited)
	require.NotEqual(t, before, after)
	require.Equal(t, []Made{pool("a", "1"), pool("b", "1"), pool("c", "2")}, []Made{old, same, edited})
}
