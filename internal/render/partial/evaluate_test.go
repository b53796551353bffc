package partial

import (
	"slices"
	"strings"
	"testing"

	"github.com/Masterminds/sprig/v3"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// evaluate runs a template in which .secret is an encrypted text, .on an encrypted flag, and
// .open a map that a wholly hidden source may change.
func evaluate(t *testing.T, text string) ([]Document, error) {
	t.Helper()
	return evaluateWith(t, text, func(*Evaluator) {})
}

func evaluateWith(t *testing.T, text string, configure func(*Evaluator)) (documents []Document, err error) {
	t.Helper()
	file, err := Parse("a.yaml", text)
	require.NoError(t, err)
	open := map[string]any{"web": map[string]any{"size": "small"}}
	MarkOverridable(open, nil)
	dot := map[string]any{
		"secret": Ciphertext("one", fillerText, true),
		"on":     Ciphertext("two", true, true),
		"open":   open,
		"pools":  map[string]any{"web": map[string]any{"key": Ciphertext("three", fillerText, true)}},
	}
	err = sandbox.Run(t.Context(), func(b *sandbox.Budget) error {
		functions := sprig.TxtFuncMap()
		for name, function := range sandbox.Builtins() {
			functions[name] = function
		}
		e := New(b, functions)
		configure(e)
		e.Add("a.yaml", file)
		documents, err = e.Execute("a.yaml", dot, true)
		return err
	})
	return documents, err
}

func oneDocument(t *testing.T, text string) Document {
	t.Helper()
	documents, err := evaluate(t, text)
	require.NoError(t, err)
	require.Len(t, documents, 1)
	return documents[0]
}

// seen is what the gate compares of the top-level field v: its stand-in if it is known, and else
// the digests of what is uncertain in and around it.
func seen(t *testing.T, text string) (digests []string) {
	t.Helper()
	d := oneDocument(t, text)
	for _, f := range d.Fields {
		if f.Causes.Sources != 0 && (len(f.Path) == 0 || f.Path[0] == "v") {
			digests = append(digests, f.Token+f.Layout)
		}
	}
	if digests == nil {
		_, value, _ := strings.Cut(d.Text, "\nv:")
		return []string{value}
	}
	return digests
}

// In each template, the real value of v can depend on what is written in place of EDIT.
func TestAnEditThatCanReachAFieldIsSeen(t *testing.T) {
	for name, test := range map[string]struct{ before, field, old, changed string }{
		"a branch that is not taken": {field: `{{ if not .on }}EDIT{{ end }}`},
		"the end of a branch":        {field: `{{ if .on }}aEDIT`, old: "{{ end }}b", changed: "b{{ end }}"},
		"indentation that is trimmed": {
			field: "|\n  {{ .secret | indent EDIT | trim }}", old: "2", changed: "4",
		},
		"space that is trimmed only with the stand-ins": {
			before: `{{ define "a" }}{{ if not .on }}a{{ end }}EDITb{{ end }}`, field: `{{ include "a" . | trim }}`, old: " ", changed: "  ",
		},
		"the position of a list item": {
			field: "EDIT", old: "\n- a{{ if not .on }}\n- b{{ end }}", changed: "{{ if not .on }}\n- b{{ end }}\n- a",
		},
		"a line whose parent is in a branch": {before: "a:\n{{- if not .on }}\nv:\n{{- end }}\n  b: EDIT", field: "1"},
		"an anchor":                          {before: "a: &a {{ .secret }}EDIT", field: "*a"},
		"a comment sign in a quoted text":    {field: "\"a\n  # {{ .secret }}EDIT\n  b\""},

		"the number of items before a hidden one": {
			field: "EDIT", old: "\n- a{{ range .open }}\n- b{{ end }}\n- a", changed: "\n- a\n- a{{ range .open }}\n- b{{ end }}",
		},
		"the indentation of a hidden text":  {field: "|\n    a\n{{ .secret | indent EDIT }}", old: "4", changed: "6"},
		"a value that a repeated key hides": {field: "\n  a:\n    b: EDIT\n{{- if .on }}\n  a: 1\n{{- end }}"},
		"a blank line in a block":           {field: "|\n  {{ .secret }}\nEDIT  b", old: "", changed: "\n"},
		"an anchor with a hidden name":      {before: "a: &{{ .secret }} EDIT", field: "*a"},

		"a default that a hidden map may lack":     {field: `{{ (merge (fromYaml .secret) (dict "size" "EDIT")).size }}`},
		"an entry that a hidden map may overwrite": {field: `{{ (mergeOverwrite (dict "size" "EDIT") (fromYaml .secret)).size }}`},
		"a nested default":                         {field: `{{ (merge (deepCopy .open) (dict "web" (dict "zone" "EDIT"))).web.zone }}`},
		"an entry under a hidden key":              {before: `{{ $m := dict "size" 1 }}{{ $_ := set $m .secret "EDIT" }}`, field: "{{ $m.size }}"},
		"the keys of a map":                        {field: `{{ keys (dict "EDIT" .secret) }}`},
		"an element before a hidden break":         {field: `{{ range list 1 "EDIT" }}{{ . }}{{ if $.on }}{{ break }}{{ end }}{{ end }}`},
		"the text for an empty collection":         {field: `{{ range fromYaml .secret }}x{{ else }}EDIT{{ end }}`},

		"a key that is left out of a hidden map": {field: `{{ omit .open "EDIT" | toYaml | nindent 2 }}`},

		"a write through values":       {before: `{{ range values .pools }}{{ $_ := set . "size" "EDIT" }}{{ end }}`, field: "{{ .pools.web.size }}"},
		"a write through a hidden key": {before: `{{ $_ := set (get .pools .secret) "size" "EDIT" }}`, field: "{{ .pools.web.size }}"},
		"a merge through a hidden key": {before: `{{ $_ := merge (index .pools .secret) (dict "size" "EDIT") }}`, field: "{{ .pools.web.size }}"},
		"a write after a selection":    {before: `{{ $p := get .pools .secret }}{{ $_ := set .pools.web "size" "EDIT" }}`, field: "{{ $p.size }}"},
		"a write to a hidden element":  {before: `{{ range .open }}{{ $_ := set . "size" "EDIT" }}{{ end }}`, field: "{{ .open.jobs.size }}"},
		"a read before or after a write": {
			before: `{{ $m := fromYaml .secret }}{{ $v := "" }}EDIT`, field: "{{ $v }}",
			old: `{{ $v = $m.a }}{{ $_ := set $m "a" 1 }}`, changed: `{{ $_ := set $m "a" 1 }}{{ $v = $m.a }}`,
		},

		"the output of a late iteration": {
			before: `{{ $a := 0 }}{{ $b := 0 }}{{ $c := 0 }}{{ $d := 0 }}`,
			field:  `{{ range splitList "," .secret }}{{ $d }}{{ $d = $c }}{{ $c = $b }}{{ $b = $a }}{{ $a = "EDIT" }}{{ end }}`,
		},
		"a branch of a late iteration": {
			before: `{{ $a := false }}{{ $b := false }}{{ $c := false }}`,
			field:  `{{ range (fromYaml .secret) }}{{ if $c }}EDIT{{ end }}{{ $c = $b }}{{ $b = $a }}{{ $a = true }}{{ end }}`,
		},

		"a map that a late iteration makes": {
			before: `{{ range .open }}{{ if not $.cache }}{{ $_ := set $ "cache" dict }}{{ end }}{{ $_ := set $.cache "size" (.size | default "EDIT") }}{{ end }}`,
			field:  "{{ .cache.size }}",
		},
		"a map that was made before its entry was removed": {
			before: `{{ $old := dict }}{{ range (fromYaml .secret) }}{{ if not $.cache }}{{ $_ := set $ "cache" dict }}{{ end }}` +
				`{{ if .keep }}{{ $old = $.cache }}{{ $_ := set $old "size" "EDIT" }}{{ $_ := unset $ "cache" }}{{ else }}{{ $_ := set $.cache "size" 1 }}{{ end }}{{ end }}`,
			field: "{{ $old.size }}",
		},
		"a map that is made again while it is empty": {
			before: `{{ if .on }}{{ $_ := set $ "cache" dict }}{{ end }}{{ $old := .cache | default dict }}{{ if not .cache }}{{ $_ := set $ "cache" dict }}{{ end }}` +
				`{{ if .on }}{{ $_ := set $old "size" "EDIT" }}{{ end }}{{ $_ := set .cache "size" 1 }}`,
			field: "{{ $old.size }}",
		},

		"a template that a hidden key selects": {
			before: `{{ define "large" }}EDIT{{ end }}{{ define "small" }}{{ end }}`, field: `{{ include (get (dict "hidden" "small" "x" "large") .secret) 1 }}`,
		},
		"a template whose name is set after the selection": {
			before: `{{ define "large" }}EDIT{{ end }}{{ $web := dict }}{{ $p := get (dict "x" $web) .secret }}{{ $_ := set $web "key" "large" }}`, field: `{{ include $p.key 1 }}`,
		},
		"a text that a hidden value selects for tpl": {
			before: `{{ $texts := dict "a" "{{ .size }}" }}`, field: `{{ tpl (get $texts .secret) (dict "size" "EDIT") }}`,
		},
		"a write by such a text": {
			before: "{{ $m := dict }}{{ $_ := tpl (get (dict \"a\" `{{ set . \"size\" \"EDIT\" }}`) .secret) $m }}", field: "{{ $m.size }}",
		},
		"a write by an encoded text": {
			before: "{{ $m := dict }}{{ $_ := tpl (get (dict \"a\" (b64enc `{{ set . \"size\" \"EDIT\" }}`)) .secret | b64dec) $m }}", field: "{{ $m.size }}",
		},
		"a template whose name is computed": {
			before: `{{ define "x.large" }}EDIT{{ end }}{{ define "x.small" }}{{ end }}`, field: `{{ include (print "x." .open.web.size) 1 }}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			if test.old+test.changed == "" {
				test.old, test.changed = "a", "b"
			}
			text := "kind: A\n" + test.before + "\nv: " + test.field + "\n"
			assert.NotEqual(t, seen(t, strings.ReplaceAll(text, "EDIT", test.old)), seen(t, strings.ReplaceAll(text, "EDIT", test.changed)))
		})
	}
}

func TestAnEditThatCannotReachAFieldIsNot(t *testing.T) {
	for name, test := range map[string]struct{ before, field string }{
		"another field":                 {"replicas: EDIT", "{{ .secret }}"},
		"another key of a selected map": {`{{ $_ := set (get .pools .secret) "replicas" "EDIT" }}`, "{{ .pools.web.key }}"},
		"another key of a hidden map":   {`{{ $m := fromYaml .secret }}{{ $_ := set $m "replicas" "EDIT" }}`, "{{ $m.size }}"},
		"another default":               {`{{ $m := merge (fromYaml .secret) (dict "replicas" "EDIT" "size" "small") }}`, "{{ $m.size }}"},
		"a write to a copy":             {`{{ $_ := set (deepCopy (get .pools .secret)) "key" "EDIT" }}`, "{{ .pools.web.key }}"},
		"another variable of a loop":    {`{{ $a := 0 }}{{ $b := 0 }}{{ range .open }}{{ $a = "EDIT" }}{{ $b = .size }}{{ end }}`, "{{ $b }}"},
		"a way through YAML":            {`{{ $m := dict "replicas" "EDIT" "key" .secret | toYaml | fromYaml }}`, "{{ $m.key }}"},
		"the context of a hidden text":  {"", `{{ tpl .secret (dict "replicas" "EDIT") }}`},
		"the context of a selected template": {
			`{{ define "small" }}{{ .size }}{{ end }}`, `{{ include (get .open .secret).size (dict "size" 1 "replicas" "EDIT") }}`,
		},
		"the last value of a map that a loop makes": {
			`{{ range .open }}{{ if not $.cache }}{{ $_ := set $ "cache" dict }}{{ end }}{{ $_ := set $.cache "size" "EDIT" }}{{ end }}{{ $_ := set .cache "size" 1 }}`,
			"{{ .cache.size }}",
		},
		"a default of a key that is set":  {"", `{{ (merge (dict "size" "large") (fromYaml .secret) (dict "size" "EDIT")).size }}`},
		"a default of an encrypted text":  {"", `{{ .secret | b64enc | default "EDIT" }}`},
		"an entry that is overwritten":    {"", `{{ (mergeOverwrite (dict "size" "EDIT") (dict "size" .secret)).size }}`},
		"a default that the map fills":    {"", `{{ (merge (dict "size" .secret) (dict "size" "EDIT")).size }}`},
		"a branch that fails":             {`{{ $v := 1 }}{{ if .on }}{{ $v = "EDIT" }}{{ fail "no" }}{{ end }}`, "{{ $v }}"},
		"a branch that another excludes":  {"", `{{ if .on }}{{ if not .on }}EDIT{{ end }}{{ end }}x`},
		"a part of a condition that held": {"", `{{ if and .on .open.more }}{{ if not .on }}EDIT{{ end }}{{ end }}x`},
		"another element of a list":       {"", `{{ first (list .secret "EDIT") }}`},
		"the keys of a map with a secret": {"", `{{ len (dict "a" .secret "b" "EDIT") }}`},
		"a sibling in a branch":           {"{{- if not .on }}\na: EDIT\n{{- end }}", "1"},
		"an anchor in a block of text":    {"a: &a 1\nb: |\n  &a {{ .secret }}EDIT", "*a"},
		"another anchor":                  {"a: &a {{ .secret }}\nb: &b EDIT", "*a"},
	} {
		t.Run(name, func(t *testing.T) {
			text := "kind: A\n" + test.before + "\nv: " + test.field + "\n"
			assert.Equal(t, seen(t, strings.ReplaceAll(text, "EDIT", "a")), seen(t, strings.ReplaceAll(text, "EDIT", "b")))
		})
	}
}

// kindNames writes a computed kind as "?".
func kindNames(kinds []Scalar) (names []string) {
	for _, kind := range kinds {
		if kind.Computed {
			kind.Text = "?"
		}
		names = append(names, kind.Text)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestKindsOfADocument(t *testing.T) {
	for name, test := range map[string]struct {
		text         string
		kinds, items []string
	}{
		"both sides of a branch":      {text: "kind: {{ if .on }}A{{ else }}B{{ end }}", kinds: []string{"A", "B"}},
		"a suffix after a branch":     {text: "kind: {{ if .on }}A{{ else }}B{{ end }}Pool", kinds: []string{"?", "B"}},
		"a separator before a branch": {text: "---\n{{- if not .on }}\nkind: A\n{{- else }}\nkind: B\n{{- end }}\nspec: {}", kinds: []string{"A", "B"}},
		"an encoded map":              {text: `{{ dict "kind" .secret | toYaml }}`, kinds: []string{"?"}},
		"a text at the margin":        {text: "kind: A\n{{ .open.more }}", kinds: []string{"?", "A"}},
		"a list that is not rendered": {text: "{{ if not .on }}\nkind: List\nitems:\n- kind: A\n{{ end }}", kinds: []string{"List"}, items: []string{"A"}},
		"a list of hidden items":      {text: "kind: List\nitems:\n{{- toYaml .open.more | nindent 2 }}", kinds: []string{"List"}, items: []string{"?"}},
	} {
		t.Run(name, func(t *testing.T) {
			d := oneDocument(t, test.text)
			assert.Equal(t, test.kinds, kindNames(d.Kinds))
			assert.Equal(t, test.items, kindNames(d.Items.Kinds))
		})
	}
}

func TestWhatCannotBeFollowedEndsTheEvaluation(t *testing.T) {
	for text, want := range map[string]string{
		`{{ newFunction .secret }}`: "it is unknown what the function newFunction does",
		`{{ $l := splitList "," "b,a" }}{{ if .on }}{{ sortAlpha $l }}{{ end }}`: "sorts a list",
	} {
		_, err := evaluate(t, text)
		require.ErrorIs(t, err, sandbox.ErrRefused)
		assert.ErrorContains(t, err, want)
	}
}
