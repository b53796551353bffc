package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMatch(t *testing.T) {
	for _, c := range []struct {
		want, got string
		ok        bool
	}{
		{`{"a": 1}`, `{"a": 1, "b": 2}`, true},
		{`{"a": 1}`, `{"a": 2}`, false},
		{`{"a": 1}`, `{"a": "1"}`, false},
		{`{"a": 1}`, `{}`, false},
		{`{"a": []}`, `{}`, true},
		{`{"a": false}`, `{}`, true},
		{`{"a": false}`, `{"a": true}`, false},
		{`{"$absent": ["a"]}`, `{"a": null}`, true},
		{`{"$absent": ["a"]}`, `{"a": 0}`, false},
		{`{"a": 1}`, `[]`, false},
		{`[1]`, `[1, 2]`, false},
		{`[]`, `null`, true},
		{`[{"a": 1}, 2]`, `[{"a": 1, "b": 1}, 2]`, true},
		{`{"$re": "^a(?!b)"}`, `"ac"`, true},
		{`{"$re": "^a(?!b)"}`, `"ab"`, false},
		{`{"$re": "1"}`, `1`, false},
		{`{"$in": [1, 2]}`, `2`, true},
		{`{"$in": [1, 2]}`, `3`, false},
		{`{"$len": 0}`, `null`, true},
		{`{"$len": 2}`, `[1]`, false},
		{`{"$set": [1, 2]}`, `[2, 1]`, true},
		{`{"$set": [1, 2]}`, `[2, 1, 1]`, false},
		{`{"$has": [{"a": 1}]}`, `[{"a": 2}, {"a": 1}]`, true},
		{`{"$has": [{"a": 1}]}`, `[{"a": 2}]`, false},
		{`{"$not": [{"a": 1}]}`, `[{"a": 2}]`, true},
		{`{"$not": [{"a": 1}]}`, `[{"a": 1}]`, false},
		{`{"$unknown": 1}`, `1`, false},
	} {
		var want, got any
		require.NoError(t, decoder([]byte(c.want)).Decode(&want))
		require.NoError(t, decoder([]byte(c.got)).Decode(&got))
		err := match(want, got, "$")
		assert.Equal(t, c.ok, err == nil, "%s matches %s: %v", c.want, c.got, err)
	}
}

func TestJudgeFindings(t *testing.T) {
	var doc any
	require.NoError(t, decoder([]byte(`{
		"findings": [{"severity": "error", "rule": "a/b", "subject": "Cluster/c"}, {"severity": "info", "rule": "a/c", "suppressed": true}],
		"items": [{"findings": [{"severity": "warning", "rule": "x/y"}]}]}`)).Decode(&doc))
	for _, c := range []struct {
		f  findings
		ok bool
	}{
		{findings{Exact: []string{"warning x/y", "error a/b Cluster/c"}}, true},
		{findings{Exact: []string{"error a/b Cluster/c"}}, false},
		{findings{Exact: []string{"error a/b Cluster/c"}, Ignore: []string{"x/*"}}, true},
		{findings{Exact: []string{}}, false},
		{findings{Has: []string{"error * Cluster/c"}}, true},
		{findings{Has: []string{"info *"}}, false},
		{findings{Lacks: []string{"info *"}}, true},
		{findings{Lacks: []string{"warning ?/y"}}, false},
	} {
		err := c.f.judge(doc)
		assert.Equal(t, c.ok, err == nil, "%+v: %v", c.f, err)
	}
}
