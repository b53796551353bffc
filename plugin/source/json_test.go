package source

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A YAML parser takes "\ud83d\ude00" for two characters that do not exist.
func TestJSONWithSurrogatePairs(t *testing.T) {
	s := loadText(t, `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"b": "\ud83d\ude00"}}`)
	o, ok := s.Get(configMaps, "default", "a")
	require.True(t, ok)
	require.Equal(t, "😀", o.Get("data", "b").Text())
}

func TestJSONOrYAML(t *testing.T) {
	for name, text := range map[string]string{
		"flow style":      "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
		"trailing comma":  `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a",},}`,
		"with a remark":   "{\"apiVersion\": \"v1\", # remark\n\"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"a\"}}",
		"after a marker":  "---\n{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"a\"}}\n...\n",
		"tabs":            "{\n\t\"apiVersion\": \"v1\",\n\t\"kind\": \"ConfigMap\",\n\t\"metadata\": {\"name\": \"a\"}\n}",
		"on the marker":   "--- {\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"a\"}}",
		"two on one line": `{"a": 1} {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}`,
	} {
		t.Run(name, func(t *testing.T) {
			_, ok := loadText(t, text).Get(configMaps, "default", "a")
			require.True(t, ok)
		})
	}
	for text, want := range map[string]string{
		"{\n\"a\": 1,\n\"b\": [1,\n": "standard input:4:1: not valid JSON: it ends too early",
		"{a: b,\nc: [d}\n":           "standard input:2: not valid YAML: missing ',' or ']'",
		"{}\n{\"a\": [hunter2}\n":    "standard input:2:8: not valid JSON: an unexpected character; check the commas, quotes and brackets up to there",
	} {
		_, err := Load(context.Background(), Options{Filenames: []string{"-"}, Stdin: strings.NewReader(text)})
		require.ErrorContains(t, err, want, text)
	}
}

func TestJSONListLeavesOutUnwantedItems(t *testing.T) {
	text := jsonList(40)
	all := loadText(t, text)
	s, err := Load(context.Background(), Options{Filenames: []string{"-"}, Stdin: strings.NewReader(text), Kinds: func(gk model.GroupKind) bool { return gk.Kind == "Secret" }})
	require.NoError(t, err)
	require.Len(t, s.All(), 10)
	require.Subset(t, placesOf(all), placesOf(s))
	require.Equal(t, all.Stats(), s.Stats())
}
