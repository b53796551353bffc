package chart_test

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func pool(spec string) string {
	return "---\napiVersion: cluster.x-k8s.io/v1beta2\nkind: MachineDeployment\nmetadata:\n  name: workers\nspec:\n  " + spec + "\n"
}

// released is a chart with one template, and a HelmRelease of it.
func released(template, spec string) string {
	return pipelinetest.Chart("pool", template) + "-- flux.yaml --\n" + pipelinetest.Object(manifest.HelmRelease, "name: u", "chart: {spec: {chart: ./pool}}, "+spec)
}

const (
	hiddenValues = "valuesFrom: [{kind: Secret, name: absent}]"
	hiddenGap    = "latent, only fields: it uses Helm values that are encrypted or not in the repository"
	lookup       = `{{ $found := lookup "v1" "ConfigMap" "default" "facts" }}` + "\n"
)

func TestWhyAReleaseFails(t *testing.T) {
	required := pool(`size: {{ required "set size" .Values.size }}`)
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"a template of pools does not parse": {Files: released(pool("size: {{ end }}"), ""), Want: []string{"broken, any objects: ..."}},
		"its values are all known":           {Files: released(required, ""), Want: []string{"rejects values, any objects: ..."}},
		"nothing says what its values are":   {Files: pipelinetest.Chart("pool", required), Want: []string{"lacks values, any objects: ..."}},
		"an add-on holds no pool even then": {
			Files: released("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ end }}", ""),
			Want:  []string{"broken, only listed: ..."},
		},
		"a dependency is not downloaded": {
			Files: released(pool("size: a"), "") + "-- pool/Chart.yaml --\n{apiVersion: v2, name: pool, version: 1.0.0, dependencies: [{name: base, version: 1.0.0, repository: 'https://charts.example.com'}]}",
			Want:  []string{"unavailable, any objects: its chart depends on the remote chart base"},
		},
	})
}

func TestWhatIsNotKnownOfARelease(t *testing.T) {
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"nothing, if its inputs are known": {Files: released(pool("size: {{ .Values.size }}"), "values: {size: a}"), Want: []string{"default/workers {size:a}"}},
		"a field that hidden values may set": {
			Files: released(pool(`size: {{ .Values.size | default "a" }}`), hiddenValues),
			Want:  []string{"default/workers {size:a} unknown: spec.size", hiddenGap},
		},
		"a pool that hidden values may switch on": {
			Files: released("{{ if .Values.on }}\n"+pool("size: a")+"{{ end }}", hiddenValues),
			Want:  []string{"latent, any objects: all.yaml may produce a MachineDeployment that was not rendered...", hiddenGap},
		},
		"a field from a lookup": {
			Files: released(lookup+pool(`size: {{ if $found }}a{{ else }}b{{ end }}`), ""),
			Want:  []string{"default/workers {size:ENC[not known]} unknown: spec.size", "latent, only fields: a field that can replace machines depends on a `lookup` of ConfigMap default/facts"},
		},
		"a field from the version of the cluster": {
			Files: released(pool(`size: {{ if semverCompare ">1.0.0" .Capabilities.KubeVersion.Version }}a{{ end }}`), ""),
			Want:  []string{"default/workers {size:a} unknown: spec.size"},
		},
	})
}

func TestRandomOutput(t *testing.T) {
	field := pipelinetest.Unit(t, pipelinetest.Options(), released(pool("size: a{{ randAlpha 8 }}"), ""), "u")
	require.Len(t, field.Objects, 1)
	require.Len(t, field.Objects[0].Opaque, 1)
	assert.True(t, field.Objects[0].Opaque[0].Random)

	// One of the two branches is that of the first render.
	var hidden []render.Gap
	for _, condition := range []string{"lt", "ge"} {
		files := released(fmt.Sprintf("{{ if %s (randInt 0 2) 1 }}\n%s{{ end }}", condition, pool("size: a")), "")
		hidden = append(hidden, pipelinetest.Unit(t, pipelinetest.Options(), files, "u").Gaps...)
	}
	require.NotEmpty(t, hidden, "whether the pool exists is random")
	for _, gap := range hidden {
		assert.Equal(t, render.MattersIfChanged, gap.Cause, gap.Reason)
		assert.Equal(t, render.AnyObjects, gap.Extent, gap.Reason)
	}
}

func TestWhichHooksReachTheCluster(t *testing.T) {
	hook := func(events string) string {
		return released(pipelinetest.Object(pipelinetest.Pool, "name: workers, annotations: {helm.sh/hook: '"+events+"'}", ""), "")
	}
	kept := []string{"default/workers {}"}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"one of an upgrade":       {Files: hook("post-upgrade"), Want: kept},
		"one of several events":   {Files: hook("test, Pre-Install"), Want: kept},
		"not a test":              {Files: hook("test")},
		"not one of a removal":    {Files: hook("pre-delete")},
		"not with an unknown one": {Files: hook("pre-install,later")},
	})
}

func TestAChartThatNoUnitNames(t *testing.T) {
	sized := pipelinetest.Chart("pool", pool("size: {{ .Values.size }}")) + "-- pool/values.yaml --\nsize: default\n"
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"it is rendered with its defaults": {Files: sized, Want: []string{"default/workers {size:default}"}},
		"or once with each file in ci": {
			Files: sized + "-- pool/ci/a-values.yaml --\nsize: a\n-- pool/ci/b-values.yaml --\nsize: b\n",
			Want:  []string{"default/workers {size:a}", "default/workers {size:b}"},
		},
		"a script may use a file with its keys": {
			Files: sized + "-- prod/values.yaml --\nsize: large\n-- other/values.yaml --\nimage: web\n",
			Want:  []string{"default/workers {size:default}", "latent, any objects: this file looks like values..."},
		},
		"other values may switch a template on": {
			Files: sized + "-- pool/templates/more.yaml --\n{{ if .Values.more }}\n" + pool("size: a") + "{{ end }}",
			Want:  []string{"default/workers {size:default}", "latent, any objects: the edited template text..."},
		},
		"unless that holds only an unrelated kind": {
			Files: sized + "-- pool/templates/more.yaml --\n{{ if .Values.more }}\napiVersion: v1\nkind: Service\n{{ end }}",
			Want:  []string{"default/workers {size:default}"},
		},
	})
}

func TestWhatAFailedReleaseMayHold(t *testing.T) {
	const fails, extra = `{{ fail "no" }}` + "\n", "---\n{{ toYaml .Values.extra }}\n"
	const poolInValues = "values: {extra: {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool}}"
	for name, tc := range map[string]struct {
		files string
		want  render.Extent
	}{
		"what its templates name":                {released(fails+workload+extra, ""), render.OnlyListed},
		"a pool in its values":                   {released(fails+workload+extra, poolInValues), render.AnyObjects},
		"a pool whose kind its values name":      {released(fails+object("{{ .Values.api }}", "{{ .Values.kind }}", "a", ""), "values: {kind: MachinePool}"), render.AnyObjects},
		"objects from encrypted values":          {released(fails+workload+extra, encryptedValue), render.AnyObjects},
		"none if no template prints documents":   {released(fails+workload, encryptedValue), render.OnlyListed},
		"none if only its notes do":              {released(fails+workload, encryptedValue) + file("pool/templates/NOTES.txt", extra), render.OnlyListed},
		"none from a hidden source of an add-on": {released(fails+workload+extra, hiddenValues), render.OnlyListed},
		"any from it without workloads":          {released(fails+service+extra, hiddenValues), render.AnyObjects},
		"an add-on without its values file":      {applied(workload, "valueFiles: [absent.yaml]"), render.OnlyListed},
		"a pool in another of its values files": {
			applied(workload, "valueFiles: [absent.yaml, /a.yaml]") + file("a.yaml", poolInValues), render.AnyObjects,
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := unitOf(t, tc.files)
			require.False(t, u.Rendered())
			assert.Equal(t, tc.want, u.Gaps[0].Extent)
		})
	}
}

func TestHowTheOutputOfAReleaseIsRead(t *testing.T) {
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"the last of two keys wins":      {Files: released(pool("size: a\n  size: b"), ""), Want: []string{"default/workers {size:b}"}},
		"broken YAML breaks the release": {Files: released(pool("size: a: b"), ""), Want: []string{"broken, any objects: ..."}},
		"unless its values are unknown":  {Files: pipelinetest.Chart("pool", pool("size: a: b")), Want: []string{"lacks values, any objects: ..."}},
		"a library chart has no output": {
			Files: released(pool("size: a"), "") + file("pool/Chart.yaml", "{apiVersion: v2, name: pool, version: 1.0.0, type: library}"),
			Want:  []string{"unavailable, any objects: it is a library chart..."},
		},
	})
}

func TestWhichCopiesOfASecretAreConcealed(t *testing.T) {
	const secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {values.yaml: 'word: Hunter2-Hunter2'}}\n"
	for name, tc := range map[string]struct {
		template string
		want     []string
	}{
		"one in a pool":        {pool("a: {{ .Values.word }}"), []string{"Hunter2-Hunter2"}},
		"an encoded one":       {pool("a: {{ b64enc .Values.word }}"), []string{base64.StdEncoding.EncodeToString([]byte("Hunter2-Hunter2"))}},
		"none in a Secret":     {object("v1", "Secret", "a", "stringData:\n  a: {{ .Values.word }}"), nil},
		"none if it is unused": {pool("a: b"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			var concealed []string
			options := pipelinetest.Options()
			options.Conceal = func(name, value string) {
				if name != "" {
					concealed = append(concealed, value)
				}
			}
			pipelinetest.Units(t, options, released(tc.template, "valuesFrom: [{kind: Secret, name: s}]")+secret)
			assert.ElementsMatch(t, tc.want, lists.SortedUnique(concealed))
		})
	}
}
