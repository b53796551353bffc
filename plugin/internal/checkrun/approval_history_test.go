package checkrun

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func TestSearchOfABlobAgreesWithTheParser(t *testing.T) {
	for _, c := range []struct{ name, text string }{
		{"plain", "NodePool/a/b"},
		{"an escape", `"NodePool/a/\x24{b}"`},
		{"an escaped line break", "\"NodePool/\\\n  a/b\""},
		{"a folded space", "my\n  folder"},
		{"a doubled quote", "'team''s'"},
		{"UTF-16", "\xff\xfea\x00b\x00"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var value string
			require.NoError(t, yaml.Unmarshal([]byte(c.text), &value))
			assert.True(t, approvalBlob{text: []byte(c.text)}.mayHaveValue(value))
		})
	}
	assert.False(t, approvalBlob{text: []byte("NodePool/a/b")}.mayHaveValue("NodePool/a/c"))
}
