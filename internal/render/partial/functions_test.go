package partial

import (
	"strings"
	"testing"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// withStandIns is what text/template gives if the stand-ins are the real values.
func withStandIns(t *testing.T, text string) (string, error) {
	t.Helper()
	dot := map[string]any{
		"secret": fillerText, "on": true,
		"open":  map[string]any{"web": map[string]any{"size": "small"}},
		"pools": map[string]any{"web": map[string]any{"key": fillerText}},
	}
	var out strings.Builder
	err := sandbox.Run(t.Context(), func(b *sandbox.Budget) error {
		parsed := template.Must(template.New("").Option("missingkey=zero").Funcs(sprig.TxtFuncMap()).Funcs(encodings(b)).Parse(text))
		return parsed.Execute(&out, dot)
	})
	return strings.ReplaceAll(out.String(), noValue, ""), err
}

func TestTheTextIsThatOfTheStandIns(t *testing.T) {
	for name, field := range map[string]string{
		"equality":               `{{ eq 1 2 }} {{ eq 1 2 1 }} {{ eq "a" "a" }} {{ ne true false }} {{ eq .none .none }} {{ eq .none 1 }} {{ eq .secret "hidden" }}`,
		"order":                  `{{ lt 1 1 }} {{ le 1 1 }} {{ gt 1 1 }} {{ ge 1 1 }} {{ lt 1.5 2.5 }} {{ gt "b" "a" }} {{ lt (int64 1) 2 }}`,
		"constants":              `{{ typeOf 1 }} {{ typeOf 1.0 }} {{ typeOf 1e3 }} {{ typeOf 0xe }} {{ typeOf 'e' }}`,
		"and, or":                `{{ and 1 0 2 }} {{ or 0 "" 3 }} {{ 4 | and 1 }} {{ 5 | or }} {{ and .on .secret }} {{ or (not .on) "b" }}`,
		"defaults":               `{{ default 1 .none }} {{ default 1 .open.web.size }} {{ coalesce .open.none "" 2 }} {{ empty .open }}`,
		"ternary":                `{{ ternary 1 2 .on }} {{ ternary 1 2 false }}`,
		"types":                  `{{ kindIs "string" .secret }} {{ kindOf .open }} {{ typeOf .open.web.size }} {{ kindOf (ternary 1 "a" .on) }}`,
		"fields":                 `{{ .open.web.size }} {{ (.open).web.size }} {{ (.open.none).size }} {{ (semver "1.2.3").Minor }} {{ (split "-" "a-b")._1 }}`,
		"index":                  `{{ index .open "web" "size" }} {{ index (list 1 2) 1 }} {{ index (dict "hidden" 3) .secret }} {{ index (split "-" "a") "none" }}`,
		"get, dig, hasKey":       `{{ get .open.web "size" }} {{ dig "web" "none" 1 .open }} {{ hasKey .open "web" }} {{ hasKey .open "none" }}`,
		"pick, omit":             `{{ pick .open.web "size" "none" }} {{ omit .open "web" }} {{ omit .pools.web "none" }}`,
		"keys, values":           `{{ keys .open }} {{ len .open }} {{ values .pools.web }} {{ pluck "key" .pools.web }} {{ values .open.web }}`,
		"set, unset":             `{{ set (dict) .secret 1 }} {{ unset .open "web" }} {{ set (fromYaml "a: 1") "b" .secret }} {{ dict .secret 1 }}`,
		"set on a hidden map":    `{{ $m := fromYaml (print "a: " .secret) }}{{ $_ := set $m "b" 1 }}{{ $_ := unset $m "a" }}{{ $m }}`,
		"merge":                  `{{ merge (dict "a" "" "b" 1 "web" (dict "c" 2)) (dict "a" .secret "b" .secret "d" .none) .open }}`,
		"mergeOverwrite":         `{{ mergeOverwrite (dict "a" 1 "b" .secret "web" (dict "size" 2 "c" 3)) (dict "a" .on "b" 2) .open }}`,
		"merge into hidden":      `{{ merge (fromYaml (print "a: " .secret)) (dict "a" 1 "b" 2) }}`,
		"merge into a choice":    `{{ mustMerge (ternary (dict "a" 1) (dict) .on) (dict "a" 2 "b" .secret) }}`,
		"deepCopy":               `{{ $copy := deepCopy .pools }}{{ $_ := set $copy.web "key" 1 }}{{ .pools }} {{ $copy }}`,
		"lists":                  `{{ append (list 1) .secret }} {{ concat (list .on) (list 2) }} {{ rest (list 1 .secret) }} {{ chunk 1 (list 1 .on) }}`,
		"sortAlpha":              `{{ sortAlpha (list "z" .secret) }} {{ $l := splitList "," "b,a" }}{{ $_ := sortAlpha $l }}{{ $l }}`,
		"indent":                 `a{{ .secret | indent 2 }}{{ print .secret "\nb" | nindent 4 }}`,
		"trim":                   `[{{ print " " .secret " " | trim }}]`,
		"a way through YAML":     `{{ $m := dict "a" 1 "b" .secret | toYaml | fromYaml }}{{ typeOf $m.a }} {{ $m.b }} {{ list .on | toJson | fromJsonArray }}`,
		"range with a key":       `{{ range $k, $v := .open }}{{ $k }}={{ $v.size }}{{ end }} {{ range $i, $v := list "a" "b" }}{{ $i }}{{ $v }}{{ end }}`,
		"range without a key":    `{{ range $v := list "a" "b" }}{{ $v }}{{ end }} {{ range 2 }}{{ . }}{{ end }} {{ range split "-" "a-b" }}{{ . }}{{ end }}`,
		"range that assigns":     `{{ $v := 0 }}{{ range $v = list 1 2 }}{{ end }}{{ $v }}`,
		"range over hidden text": `{{ $n := 0 }}{{ range splitList "d" .secret }}{{ . }},{{ $n = add1 $n }}{{ end }}{{ $n }}`,
		"range with else":        `{{ range list }}a{{ else }}b{{ end }}{{ range .open }}c{{ else }}d{{ end }}`,
		"break, continue":        `{{ range list 1 2 3 4 }}{{ if eq . 1 }}{{ continue }}{{ end }}{{ . }}{{ if and $.on (eq . 3) }}{{ break }}{{ end }}{{ end }}`,
		"with":                   `{{ with .open.web }}{{ .size }}{{ end }}{{ with .open.none }}a{{ else }}{{ .secret }}{{ end }}`,
		"assignment in a branch": `{{ $v := 1 }}{{ if .on }}{{ $v = 2 }}{{ end }}{{ if not .on }}{{ $v = 3 }}{{ end }}{{ $v }}`,
		"template":               `{{ define "a" }}{{ .size }}{{ end }}{{ template "a" .open.web }}`,
		"a map on first use":     `{{ range .open }}{{ if not $.m }}{{ $_ := set $ "m" dict }}{{ end }}{{ $_ := set $.m "a" .size }}{{ end }}{{ .m }}`,
	} {
		t.Run(name, func(t *testing.T) {
			text := "v: x" + field + "\n"
			want, err := withStandIns(t, text)
			require.NoError(t, err)
			assert.Equal(t, want, oneDocument(t, text).Text)
		})
	}
}

func TestAFailureThatNoHiddenValueAverts(t *testing.T) {
	for name, field := range map[string]string{
		"a field of nil":         `{{ .none.a.b }}`,
		"a field of a number":    `{{ (len "a").size }}`,
		"a failing receiver":     `{{ (fail "no").size }}`,
		"unlike types":           `{{ eq 1 "a" }}`,
		"the order of nil":       `{{ lt .none 1 }}`,
		"too few arguments":      `{{ upper }}`,
		"too many arguments":     `{{ upper "a" "b" }}`,
		"the wrong type":         `{{ upper 1 }}`,
		"or without an operand":  `{{ or }}`,
		"set on a text":          `{{ set "a" "b" .secret }}`,
		"a key that is a number": `{{ set (dict) 1 .secret }}`,
		"merge with a list":      `{{ merge (dict "a" .secret) (list 1) }}`,
		"range over a text":      `{{ range "a" }}{{ end }}`,
		"both sides of a branch": `{{ if .on }}{{ fail "a" }}{{ else }}{{ fail "b" }}{{ end }}`,
	} {
		t.Run(name, func(t *testing.T) {
			_, err := withStandIns(t, field)
			require.Error(t, err)
			_, err = evaluate(t, "a: 1\nv: "+field)
			assert.ErrorContains(t, err, "a.yaml:2")
		})
	}
}

func TestRequired(t *testing.T) {
	for field, fails := range map[string]bool{".none": true, `""`: true, "0": false, ".secret": false, ".open.none": false} {
		_, err := evaluate(t, `v: {{ required "set it" `+field+` }}`)
		if fails {
			assert.ErrorIs(t, err, ErrRequested, field)
		} else {
			assert.NoError(t, err, field)
		}
	}
}
