package check

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/common"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/engine"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// hiding is a way to keep values out of git.
type hiding int

const (
	inValuesSecret hiding = iota
	inCiphertext
	inVariables
	inGeneratorParameters
)

// generatedAddOn is one revision of a release, with its real values.
type generatedAddOn struct {
	template string
	values   map[string]string
	// hiddenKeys are the values that the plugin cannot read.
	hiddenKeys []string
	hiding     hiding
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// generateTemplate returns objects whose names, with the team "shop", may be those that the NodePool uses.
func generateTemplate(random *rand.Rand) string {
	text := oneOf(random, "", `{{ $_ := required "set it" .Values.password }}`, `{{ if not .Values.password }}{{ fail "set it" }}{{ end }}`)
	for range 1 + random.IntN(2) {
		kind, suffix, more := "Namespace", "pools", ""
		if random.IntN(2) == 0 {
			kind, suffix, more = "ConfigMap", "config", "\n  namespace: shop-pools\ndata:\n  config: {{ .Values.size | quote }}"
		}
		name := oneOf(random, "shop-SUFFIX", "agent-SUFFIX", "{{ .Release.Name }}-SUFFIX", "{{ .Values.team }}-SUFFIX",
			`{{ required "set it" .Values.team }}-SUFFIX`, `{{ printf "%s-SUFFIX" (.Values.team | default "none" | trunc 4) | quote }}`)
		condition := oneOf(random, "true", `eq (toString .Values.mode) "full"`, `ne (toString .Values.mode) "lean"`)
		text += fmt.Sprintf("\n{{- if %s }}\n---\napiVersion: v1\nkind: %s\nmetadata:\n  name: %s%s\n{{- end }}", condition, kind, strings.ReplaceAll(name, "SUFFIX", suffix), more)
	}
	return text
}

func generateValues(random *rand.Rand) map[string]string {
	return map[string]string{
		"team": oneOf(random, "shop", "shop", "blog"), "mode": oneOf(random, "full", "lean"),
		"size": oneOf(random, "small", "large"), "password": "sunshine",
	}
}

// release returns what git has of the add-on.
func (a generatedAddOn) release(t *testing.T) string {
	t.Helper()
	readable := maps.Clone(a.values)
	for _, key := range a.hiddenKeys {
		switch a.hiding {
		case inValuesSecret:
			delete(readable, key)
		case inCiphertext:
			readable[key] = fmt.Sprintf("ENC[AES256_GCM,data:%x,iv:AAAA,tag:AAAA,type:str]", a.values[key])
		case inVariables:
			readable[key] = "${" + key + "}"
		case inGeneratorParameters:
			readable[key] = "{{.metadata.labels." + key + "}}"
		}
	}
	values, err := json.Marshal(readable)
	require.NoError(t, err)

	switch a.hiding {
	case inGeneratorParameters:
		return addOnSet(string(values))
	case inValuesSecret:
		return addOnRelease("values: "+string(values), valuesSecret)
	}
	return addOnRelease("values: " + string(values))
}

// objectsOfPool renders the real values with Helm. It returns the content of what the NodePool uses, by kind.
func (a generatedAddOn) objectsOfPool(t *testing.T) map[string]string {
	t.Helper()
	c := &chart.Chart{Metadata: &chart.Metadata{Name: "agent"}, Templates: []*common.File{{Name: "templates/more.yaml", Data: []byte(a.template)}}}
	values := common.Values{}
	for key, value := range a.values {
		values[key] = value
	}
	texts, err := engine.Engine{}.RenderWithContext(t.Context(), c, common.Values{"Values": values, "Release": common.Values{"Name": "agent"}})
	require.NoError(t, err)

	used := map[string]string{}
	for document := range strings.SplitSeq(texts["agent/templates/more.yaml"], "\n---") {
		var o corev1.ConfigMap
		require.NoError(t, yaml.Unmarshal([]byte(document), &o))
		if strings.HasPrefix(o.Name, "shop-") {
			used[o.Kind] = o.Kind + o.Data["config"]
		}
	}
	return used
}

// generateEdit returns an add-on before and after an edit of its chart or values.
func generateEdit(random *rand.Rand) (before, after generatedAddOn) {
	before = generatedAddOn{
		template:   generateTemplate(random),
		values:     generateValues(random),
		hiddenKeys: []string{"password", oneOf(random, "password", "team", "mode"), oneOf(random, "password", "mode", "size")},
		hiding:     oneOf(random, inValuesSecret, inCiphertext, inVariables, inGeneratorParameters),
	}
	after = before
	if random.IntN(2) == 0 {
		after.template = generateTemplate(random)
		return before, after
	}
	after.values = generateValues(random)
	if before.hiding != inCiphertext { // No commit can edit a value that is outside git.
		for _, key := range before.hiddenKeys {
			after.values[key] = before.values[key]
		}
	}
	return before, after
}

func TestAnAddOnPassesOnlyIfHelmChangesNothingOfAPool(t *testing.T) {
	const seeds = 120
	var harmful, passedUntraced int
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			random := rand.New(rand.NewPCG(seed, 0))
			before, after := generateEdit(random)
			used, usedAfter, release := before.objectsOfPool(t), after.objectsOfPool(t), after.release(t)
			if random.IntN(5) == 0 {
				usedAfter, release = nil, "" // The add-on is removed.
			} else if before.template != after.template {
				release = withNextChart(release)
			}

			// As the manual assumes, the add-on takes over nothing that git also delivers.
			files := addOnChart("1.0.0", before.template) + addOnChart("1.1.0", after.template)
			inGit := map[string]string{"ConfigMap": poolConfigInGit, "Namespace": poolNamespaceInGit}
			for _, kind := range slices.Sorted(maps.Keys(inGit)) {
				if used[kind]+usedAfter[kind] == "" {
					files += inGit[kind]
				}
			}

			editAddOn(t, files, before.release(t), release)
			got := gateAddOn(t, "--changed-only")
			require.Contains(t, []int{0, 1}, got.Code, got.Stderr)
			changesExisting := func(kind string) bool { return used[kind] != "" && used[kind] != usedAfter[kind] }
			if changesExisting("Namespace") || changesExisting("ConfigMap") {
				harmful++
				assert.Equal(t, 1, got.Code, "before: %+v\nafter: %+v\nremoved: %t", before, after, release == "")
			} else if got.Code == 0 && gateAddOn(t, "--changed-only", "--require-complete").Code == 1 {
				passedUntraced++
			}
		})
	}
	t.Logf("%d harmful edits; %d others pass only without tracing", harmful, passedUntraced)
	if sweep.IsWhole() {
		assert.Greater(t, harmful, seeds/10)
		assert.Greater(t, passedUntraced, seeds/20)
	}
}
