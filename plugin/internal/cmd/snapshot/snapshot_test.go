package snapshot

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func parsed(t *testing.T, text string) *yaml.Node {
	t.Helper()
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &document))
	return document.Content[0]
}

func TestJSONHasWhatTheYAMLLibraryDecodes(t *testing.T) {
	n := parsed(t, `{a: [1, 1.30, "1.30", yes, true, ~, 0x10, 2026-03-01, {}, []], b: {c: !!binary aGk=}}`)
	var decoded any
	require.NoError(t, n.Decode(&decoded))
	want, err := json.Marshal(decoded)
	require.NoError(t, err)

	got, err := nodeJSON(n)
	require.NoError(t, err)
	assert.Equal(t, string(want), string(got))
}

// The library compares all pairs of keys without allocating. A repeated key, which Run refuses
// earlier, shows whether it has compared any.
func TestJSONComparesNoKeys(t *testing.T) {
	got, err := nodeJSON(parsed(t, `{spec: [{a: 1, a: 1}]}`))
	require.NoError(t, err)
	assert.JSONEq(t, `{"spec": [{"a": 1}]}`, string(got))
}
