package model

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// Stored approvals hold digests of this text.
func TestCanonicalText(t *testing.T) {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(`{z: [1, "a\"\\\n", é, "\x7f", ~], b: {twice: 1, skipped: 1, twice: 2, status: ""}, status: 1}`), &node))
	skip := func(key string, _ Value) bool { return key == "skipped" }
	require.Equal(t,
		`{"b":{"status":!!str"","twice":!!int"2",},"z":[!!int"1",!!str"a\"\\\n",!!str"é",!!str"\x7f",!!null"",],}`,
		NewValue(&node).Canonical(skip, "status"))
}
