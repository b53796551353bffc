package chart_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// knowledge says of each opaque field of a unit what stands in its place.
func knowledge(u *render.Unit) (fields []string) {
	for _, o := range u.Objects {
		for _, field := range o.Opaque {
			text := field.Field
			switch {
			case field.Random:
				text += " is random"
			case field.Masked:
				text += " is a stand-in"
			case field.Assumed:
				text += " is assumed"
			}
			fields = append(fields, text)
		}
	}
	return lists.SortedUnique(fields)
}

const (
	encryptedValue = "values: {size: '" + ciphertext + "'}"
	lookedUp       = `{{ dig "data" "a" "b" (lookup "v1" "ConfigMap" "default" "facts") }}`
)

func TestWhatStandsInAnUnknownField(t *testing.T) {
	const overridable = `{{ .Values.size | default "a" }}`
	for name, tc := range map[string]struct {
		spec, values string
		want         []string
	}{
		"the default, if hidden values may override it": {"size: " + overridable, hiddenValues, []string{"spec.size is assumed"}},
		"a stand-in for an encrypted value":             {"size: {{ .Values.size }}", encryptedValue, []string{"spec.size is a stand-in"}},
		"a stand-in for a lookup":                       {"size: " + lookedUp, "", []string{"spec.size is a stand-in"}},
		"a name stays comparable":                       {"name: " + lookedUp, "", []string{"spec.name"}},
		"hidden values are taken not to pause":          {"paused: {{ .Values.paused | default false }}", hiddenValues, nil},
		"a lookup may pause":                            {"paused: " + lookedUp, "", []string{"spec.paused is a stand-in"}},
		"a random value stays random":                   {"size: a{{ randAlpha 8 }}\n  zone: " + overridable, hiddenValues, []string{"spec.size is random", "spec.zone is assumed"}},
		"unless a lookup keeps it":                      {`size: {{ dig "data" "a" (randAlpha 8) (lookup "v1" "Secret" "default" "a") }}`, "", []string{"spec.size is a stand-in"}},
		"a key with a dot is quoted":                    {"a.b: " + overridable, hiddenValues, []string{`spec["a.b"] is assumed`}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, tc.want, knowledge(unitOf(t, released(pool(tc.spec), tc.values))))
		})
	}
}

func TestOnlyTheObjectWithAnUnknownFieldIsMarked(t *testing.T) {
	other := strings.Replace(pool("size: a"), "workers", "other", 1)
	u := unitOf(t, released(pool("version: "+lookedUp)+other, ""))
	require.Len(t, u.Objects, 2)
	assert.Len(t, u.Objects[0].Opaque, 1)
	assert.Len(t, u.Objects[0].Placeholders, 1, "an unknown version is not parsed")
	assert.Empty(t, u.Objects[1].Opaque)
}

func TestWhichLookupsAndCiphertextsCanReplaceMachines(t *testing.T) {
	const value = "VALUE"
	config := func(kind, key string) string { return object("v1", kind, "settings", "data:\n  "+key+": "+value) }
	child := func(spec string) string {
		return object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "child", "spec:\n  "+spec)
	}
	const toEdge = "\n  kubeConfig: {secretRef: {name: edge}}"
	for name, tc := range map[string]struct {
		template string
		want     bool
	}{
		"one in a pool":                       {pool("size: " + value), true},
		"not in its number of replicas":       {pool("replicas: " + value), false},
		"not in a workload":                   {workload + "spec:\n  a: " + value, false},
		"not in an add-on of Cluster API":     {object("addons.cluster.x-k8s.io/v1beta2", "ClusterResourceSet", "a", "spec:\n  a: "+value), false},
		"one in a unit":                       {child("a: " + value), true},
		"not in a unit for another cluster":   {child("a: " + value + toEdge), false},
		"not in such a Giant Swarm App":       {object("application.giantswarm.io/v1alpha1", "App", "a", "spec:\n  a: "+value+"\n  kubeConfig: {inCluster: false, secret: {name: edge}}"), false},
		"one in a local Giant Swarm App":      {object("application.giantswarm.io/v1alpha1", "App", "a", "spec:\n  a: "+value+"\n  kubeConfig: {inCluster: true, secret: {name: edge}}"), true},
		"one in the values of a unit":         {config("ConfigMap", "a") + child("from: settings"), true},
		"not in values that it does not name": {config("ConfigMap", "a") + child("from: other"), false},
		"not in those of a remote unit":       {config("ConfigMap", "a") + child("from: settings"+toEdge), false},
		"one in what a NodePool names":        {config("ConfigMap", "a") + object("hypershift.openshift.io/v1beta1", "NodePool", "a", "spec:\n  config: [{name: settings}]"), true},
		"not in what Cluster API names":       {config("ConfigMap", "config") + pool("from: settings"), false},
		"one in a node configuration alone":   {config("ConfigMap", "config"), true},
		"one in a tuning alone":               {config("ConfigMap", "tuning"), true},
		"not in a Secret with such a key":     {config("Secret", "config"), false},
	} {
		for input, action := range map[string]string{"lookup": lookedUp, "encrypted": "{{ .Values.size }}"} {
			t.Run(name+"/"+input, func(t *testing.T) {
				u := unitOf(t, released(textedit.First(tc.template, value, action), encryptedValue))
				require.NotEmpty(t, u.Objects)
				reaches := func(gap render.Gap) bool {
					return strings.HasPrefix(gap.Reason, "a field that can replace machines") && strings.Contains(gap.Reason, input)
				}
				assert.Equal(t, tc.want, slices.ContainsFunc(u.Gaps, reaches))
			})
		}
	}
}

func TestAnyEditUnsettlesWhatDependsOnALookup(t *testing.T) {
	custom := func(action string) string { return object("example.com/v1", "Widget", "a", "spec:\n  a: "+action) }
	for name, tc := range map[string]struct {
		template string
		want     bool
	}{
		"a field of a pool":                {pool("size: " + lookedUp), true},
		"a field of a custom resource":     {custom(lookedUp), true},
		"whether a custom resource exists": {lookup + when("$found", custom("a")), true},
		"not a field of a workload":        {workload + "spec:\n  a: " + lookedUp, false},
		"not whether a ConfigMap exists":   {lookup + when("$found", object("v1", "ConfigMap", "a", "")), false},
		"not an encrypted field of a pool": {pool("size: {{ .Values.size }}"), false},
		"not one of a custom resource":     {custom("{{ .Values.size }}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			token := func(unrelated string) string {
				u := unitOf(t, released(tc.template, encryptedValue+", releaseName: "+unrelated))
				if len(u.Objects) > 0 {
					return u.Objects[0].Tokens()
				}
				require.NotEmpty(t, u.Gaps)
				return u.Gaps[0].Digests.Inputs
			}
			assert.Equal(t, tc.want, token("a") != token("b"))
		})
	}
}

func TestWhatADocumentThatIsNotRenderedMayBe(t *testing.T) {
	const extra = "{{ range .Values.extraObjects }}\n---\n{{ toYaml . }}\n{{ end }}\n"
	const anything, listed = "any objects", "only listed"
	for name, tc := range map[string]struct{ template, values, want string }{
		"nothing, for a workload":               {when(".Values.on", workload), hiddenValues, ""},
		"a ConfigMap by its name":               {when(".Values.on", object("v1", "ConfigMap", "a", "")), hiddenValues, listed},
		"a unit":                                {when(".Values.on", object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "a", "")), hiddenValues, anything},
		"anything that hidden values list":      {service + extra, hiddenValues, anything},
		"no pool by assumption, in an add-on":   {workload + extra, hiddenValues, listed + " by assumption"},
		"anything, if the chart also has pools": {workload + pool("size: a") + extra, hiddenValues, anything},
		"anything of an encrypted type":         {workload + object("{{ .Values.size }}", "{{ .Values.size }}", "a", ""), encryptedValue + ", " + hiddenValues, anything},
	} {
		t.Run(name, func(t *testing.T) {
			got := ""
			for _, gap := range unitOf(t, released(tc.template, tc.values)).Gaps {
				if !strings.Contains(gap.Reason, "that was not rendered") {
					continue
				}
				got = map[render.Extent]string{render.AnyObjects: anything, render.OnlyListed: listed}[gap.Extent]
				if gap.Assumption != "" {
					got += " by assumption"
				}
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestAnUnknownItemHasItsIndex(t *testing.T) {
	assert.Contains(t, knowledge(unitOf(t, released(pool("sizes:\n  - a\n  - "+lookedUp), ""))), "spec.sizes[1] is a stand-in")
}

func TestAFieldStaysUnknownIfAPostRendererRenamesItsObject(t *testing.T) {
	const rename = `postRenderers: [{kustomize: {patches: [{target: {name: workers}, patch: '[{"op": "replace", "path": "/metadata/name", "value": "other"}]'}]}}]`
	u := unitOf(t, released(pool("size: "+lookedUp), rename))
	require.Equal(t, "other", u.Objects[0].Name)
	assert.Equal(t, []string{"spec.size is a stand-in"}, knowledge(u))
}

func TestWhereADocumentThatIsNotRenderedIsReported(t *testing.T) {
	template, options := when(".Values.on", pool("size: a")), pipelinetest.Options()
	options.Remote = pipelinetest.Published(t, map[string]string{"pool": template})
	published := file("flux.yaml",
		pipelinetest.Object(manifest.HelmRelease, "name: u", "chart: {spec: {chart: pool, sourceRef: {kind: HelmRepository, name: charts}}}, "+hiddenValues),
		pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "HelmRepository"}, "name: charts", "url: 'https://charts.example.com'"))
	for name, tc := range map[string]struct{ files, want string }{
		"at the template of a local chart":     {released(template, hiddenValues), "pool/templates/all.yaml"},
		"at the definition of a published one": {published, "flux.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			gaps := pipelinetest.Unit(t, options, tc.files, "u").Gaps
			require.NotEmpty(t, gaps)
			assert.Equal(t, tc.want, gaps[0].File)
		})
	}
}
