package document

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestJSONIsThatOfMarshalIndent(t *testing.T) {
	texts := []string{"", `\`, `\\`, `"`, `\"`, `{"a":[1,2]}`, "ü\n"}
	for _, value := range []any{nil, 1, "a", []int{}, map[string]any{`k":`: map[string]any{}, "b": [][]int{{}, {1, 2}}}, texts, slices.Repeat(texts, 3000)} {
		want, err := json.MarshalIndent(value, "", "  ")
		require.NoError(t, err)
		var got bytes.Buffer
		require.NoError(t, EncodeJSON(&got, value, "  "))
		require.Equal(t, string(want)+"\n", got.String())
	}
}
