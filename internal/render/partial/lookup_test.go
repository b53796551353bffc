package partial

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// answer knows the ConfigMap "found", apart from its status, and that "absent" does not exist.
func answer(call Call) Answer {
	switch call.Name {
	case "found", "small":
		return Answer{Known: true, Object: map[string]any{"data": map[string]any{"size": "large"}}, Unknown: [][]string{{"status"}}}
	case "absent":
		return Answer{Known: true, Object: map[string]any{}}
	}
	return Answer{}
}

func configMap(name string) string { return `(lookup "v1" "ConfigMap" "a" ` + name + `)` }

func TestLookup(t *testing.T) {
	found := configMap(`"found"`)
	call := func(name string) []Call {
		return []Call{{APIVersion: "v1", Kind: "ConfigMap", Namespace: "a", Name: name}}
	}
	for name, test := range map[string]struct {
		field, text string
		sources     Source
		unanswered  []Call
	}{
		"an answer":                 {field: "{{ " + found + ".data.size }}", text: "large"},
		"nothing is found":          {field: "{{ empty " + configMap(`"absent"`) + " }}", text: "true"},
		"no answer":                 {"{{ len " + configMap(`"other"`) + " }}", "0", Lookup, call("other")},
		"a field without an answer": {"{{ empty " + found + ".status }}", "true", Lookup, call("found")},
		"a name that is assumed":    {field: "{{ " + configMap(".open.web.size") + ".data.size }}", text: "large", sources: Assumed},
		"an encrypted name": {
			"{{ len " + configMap(".secret") + " }}", "0", Encrypted | Lookup,
			[]Call{{APIVersion: "v1", Kind: "ConfigMap", Namespace: "a", Name: fillerText, Indirect: true}},
		},
		"a call that only other values make": {field: "{{ if .open.more }}{{ len " + configMap(`"other"`) + " }}{{ end }}a", text: "a", sources: Assumed},
		"each call gets its own object":      {field: "{{ $_ := set " + found + `.data "size" 1 }}{{ ` + found + ".data.size }}", text: "large"},
	} {
		t.Run(name, func(t *testing.T) {
			var evaluator *Evaluator
			documents, err := evaluateWith(t, "v: "+test.field+"\n", func(e *Evaluator) { evaluator, e.Lookup = e, answer })
			require.NoError(t, err)
			assert.Equal(t, "v: "+test.text+"\n", documents[0].Text)
			causes := documents[0].Fields[0].Causes
			assert.Equal(t, test.sources, causes.Sources)
			assert.Equal(t, test.unanswered, causes.CallsIn(evaluator.Unanswered))
		})
	}
}

func TestAWriteToASharedAnswerEndsTheEvaluation(t *testing.T) {
	found := configMap(`"found"`)
	_, err := evaluateWith(t, "{{ $first := "+found+" }}{{ $_ := set "+found+` "a" 1 }}`, func(e *Evaluator) { e.Lookup = answer })
	require.ErrorIs(t, err, sandbox.ErrRefused)
	assert.ErrorContains(t, err, "looks up more than once")
}

func TestLookupFindsNothingWithoutACluster(t *testing.T) {
	d := oneDocument(t, "v: {{ len "+configMap(`"found"`)+" }}\n")
	assert.Equal(t, "v: 0\n", d.Text)
	assert.False(t, d.Uncertain())
}
