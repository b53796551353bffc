package helm

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

const encryptedText = "ENC[AES256_GCM,data:b25l,iv:aXY=,tag:dGFn,type:str]"

func noAnswer(partial.Call) partial.Answer { return partial.Answer{} }

// uncertainFields returns the tokens of what depends on unknown inputs. The condition of a
// document has the empty path.
func uncertainFields(m Manifest) map[string]string {
	tokens := map[string]string{}
	for _, d := range m.Documents {
		for _, f := range append(d.Fields, d.Guard) {
			if f.Causes.Sources != 0 {
				tokens[strings.Join(f.Path, ".")] += f.Token
			}
		}
	}
	return tokens
}

// With stand-ins that are the real values, the evaluator must print what Helm's engine prints.
func TestEvaluatorAgreesWithTheEngine(t *testing.T) {
	compared := 0
	for seed := range uint64(40) {
		g := generator{Rand: rand.New(rand.NewPCG(seed, 0))}
		f := g.chart("c")
		// The evaluator holds this struct by a pointer, which %T shows.
		f["templates/_helpers.tpl"] = strings.ReplaceAll(f["templates/_helpers.tpl"], ".KubeVersion", ".KubeVersion.Version")
		c := load(t, f)
		release := Release{Values: g.values(2)}
		want, err := c.runEngine(t.Context(), release, runOptions{})
		if err != nil {
			continue
		}
		for _, release.Overrides = range []map[string]any{nil, release.Values, {}} {
			got, err := c.evaluate(t.Context(), release, runOptions{})
			require.NoError(t, err, "seed %d", seed)
			for name, text := range want.texts {
				if compared++; isManifest(name) {
					assert.Equal(t, strings.Fields(string(normalizeDocuments(text))), strings.Fields(string(normalizeDocuments(got.texts[name]))), "seed %d", seed)
				}
			}
		}
	}
	assert.Positive(t, compared)
}

func TestSkippingTheEngineChangesNoResult(t *testing.T) {
	const asks = "kind: A\nversion: {{ .Capabilities.KubeVersion.Minor }}\n"
	with := func(name, text string) files {
		return files{"Chart.yaml": chartYAML("c"), "templates/asks.yaml": asks, name: text}
	}
	charts := map[string]files{
		"an undefined function": with("templates/a.yaml", "{{ if false }}{{ nothing }}{{ end }}"),
		"a syntax error":        with("templates/a.yaml", "{{ if }}"),
		"a failure":             with("templates/a.yaml", `{{ fail "no" }}`),
		"a failure in a branch": with("templates/a.yaml", `{{ if .Capabilities.KubeVersion.Minor }}{{ fail "no" }}{{ end }}`),
		"a random value":        with("templates/a.yaml", "kind: {{ randAlpha 5 }}"),
		"a schema":              with("values.schema.json", `{"required": ["absent"]}`),
	}
	for seed := range uint64(20) {
		f := generator{Rand: rand.New(rand.NewPCG(seed, 0))}.chart("c")
		f["templates/asks.yaml"] = asks
		charts[fmt.Sprint("seed ", seed)] = f
	}
	release, skipped := Release{UnknownKubeVersion: true}, 0
	for name, f := range charts {
		c := load(t, f)
		if r, _ := c.runEngine(t.Context(), release, runOptions{maySkipEngine: true}); r.skippedEngine {
			skipped++
		}
		got, err := c.Render(t.Context(), release)
		shortcut.Without(func() {
			want, wantErr := c.Render(t.Context(), release)
			assert.Equal(t, wantErr, err, name)
			assert.Equal(t, want, got, name)
		})
	}
	assert.Greater(t, skipped, len(charts)/2)
}

func TestOnlyTheFieldThatUsesALookupIsUncertain(t *testing.T) {
	for _, use := range []string{
		`{{ if $s }}{{ $s.data.token | b64dec }}{{ end }}`,
		`{{ with $s.data }}{{ .token }}{{ end }}`,
		`{{ index $s "data" (print "to" "ken") }}`,
		`{{ get ($s.data | default dict) "token" }}`,
		`{{ eq (dig "data" "size" "" $s) "big" }}`,
		`{{ if not $s }}{{ fail "absent" }}{{ end }}{{ $s.spec.version }}`,
		`{{ $v := 1 }}{{ range $s.items }}{{ $v = 2 }}{{ end }}{{ $v }}`,
		`{{ $_ := set $ "found" $s }}{{ tpl "{{ .found.kind }}" $ }}`,
	} {
		m := renderOne(t, `{{ $s := lookup "v1" "Node" "" "a" }}`+"kind: A\nspec:\n  known: 1\n  list:\n  - a\n  - v: "+use+"\n  last: 2\n", Release{Lookup: noAnswer})
		fields := uncertainFields(m)
		assert.Len(t, fields, 1, use)
		assert.Contains(t, fields, "spec.list.1.v", use)
	}
}

// A token changes with what the stand-ins do not show, and with nothing else.
func TestTokensCoverTheBranchesThatAreNotTaken(t *testing.T) {
	for _, use := range []string{
		`{{ if eq .Values.mode "big" }}{{ .Values.size }}{{ end }}`,
		`{{ $v := "" }}{{ if eq .Values.mode "big" }}{{ $v = .Values.size }}{{ end }}{{ $v }}`,
		`{{ $a := "" }}{{ $b := "" }}{{ $c := "" }}{{ range splitList "," .Values.mode }}{{ $c = $b }}{{ $b = $a }}{{ $a = $.Values.size }}{{ end }}{{ $c }}`,
		`{{ range list "a" "b" }}{{ if ne . $.Values.mode }}{{ continue }}{{ end }}{{ $.Values.size }}{{ end }}`,
		`{{ index (dict "big" .Values.size) .Values.mode }}`,
		`{{ $m := dict }}{{ $_ := set $m .Values.mode .Values.size }}{{ $m.big }}`,
		`{{ $m := fromYaml .Values.mode }}{{ $_ := set $m.inner "k" .Values.size }}{{ $m.inner.k | len }}`,
	} {
		tokens := func(size string, count int) map[string]string {
			values := map[string]any{"mode": encryptedText, "size": size, "count": count}
			return uncertainFields(renderOne(t, "kind: A\nreplicas: {{ .Values.count }}\nv: "+use+"\n", Release{Values: values, Decrypted: true}))
		}
		assert.NotEqual(t, tokens("s", 1), tokens("m", 1), use)
		assert.Equal(t, tokens("s", 1), tokens("s", 2), use)
	}
}

func TestErrorsOfTplQuoteNoPartOfAPassword(t *testing.T) {
	for _, password := range []string{"a{{hunter2}}b", "a{{ $hunter2 }}", `{{ "hunter2 }}`, "{{ 0hunter2 }}", `{{ include "hunter2" . }}`, "{{ .Values.password.hunter2 }}"} {
		failed := renderError(t, files{"templates/a.yaml": "a: {{ tpl .Values.password . }}"}, Release{Values: map[string]any{"password": password}})
		assert.NotContains(t, failed.Error(), "hunter2")
		assert.Equal(t, "c/templates/a.yaml", failed.File)
	}
}

func TestStandInsPassTheSchema(t *testing.T) {
	f := files{
		"values.schema.json": `{"required": ["key"], "properties": {"key": {"pattern": "^[0-9]+$"}, "size": {"enum": ["s"]}}}`,
		"templates/a.yaml":   `key: {{ required "no key" .Values.key | b64enc }}`,
	}
	for _, release := range []Release{{Values: map[string]any{"key": encryptedText}, Decrypted: true}, {Overrides: map[string]any{}}} {
		out, err := load(t, f).Render(t.Context(), release)
		require.NoError(t, err)
		assert.Contains(t, uncertainFields(out.Manifests[0]), "key")
	}
	wrong := Release{Values: map[string]any{"key": encryptedText, "size": "m"}, Decrypted: true}
	assert.Contains(t, renderError(t, f, wrong).Problem, "size")
}

func TestHiddenValuesMayEnableASubchart(t *testing.T) {
	c := load(t, files{
		"Chart.yaml":                  chartYAML("c") + "dependencies: [{name: sub, version: 1.0.0, condition: sub.enabled}]\n",
		"values.yaml":                 "sub: {enabled: false}",
		"charts/sub/Chart.yaml":       chartYAML("sub"),
		"charts/sub/templates/a.yaml": "apiVersion: v1\nkind: A\n",
	})
	out, err := c.Render(t.Context(), Release{Overrides: map[string]any{}})
	require.NoError(t, err)
	require.Len(t, out.Manifests, 1)
	assert.Empty(t, out.Manifests[0].Text)
	assert.Equal(t, []partial.Scalar{{Text: "A"}}, out.Manifests[0].Documents[0].Kinds)

	off := map[string]any{"sub": map[string]any{"enabled": false}}
	out, err = c.Render(t.Context(), Release{Values: off, Overrides: off})
	require.NoError(t, err)
	assert.Empty(t, out.Manifests)
}

func TestFailureThatNoHiddenValueAverts(t *testing.T) {
	f := files{"templates/a.yaml": "a: {{ .Values.key.inner }}\n{{ fail \"always\" }}"}
	failed := renderError(t, f, Release{Overrides: map[string]any{}})
	assert.Equal(t, "c/templates/a.yaml:2: always", fmt.Sprint(failed))
}
