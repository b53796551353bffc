package partial

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"sigs.k8s.io/yaml"
)

func TestRememberedYAMLIsThatOfMarshal(t *testing.T) {
	compare := func(v any) {
		t.Helper()
		want, wantErr := yaml.Marshal(v)
		got, err := marshalYAML(v)
		assert.Equal(t, string(want), string(got))
		assert.Equal(t, wantErr != nil, err != nil)
	}

	values := []any{
		nil, "null", 1, 1.0, "1", int64(1) << 60, true, "true", "a\nb\n", "<&>", "\xff", "\x7f",
		[]any{},
		[]any(nil),
		map[string]any{},
		map[string]any{"b": 1, "a": []any{"1", 1}},
		func() {},
	}
	for range 2 {
		for _, v := range values {
			compare(v)
		}
	}

	// A template may edit a map between two calls.
	edited := map[string]any{"a": 1}
	compare(edited)
	edited["a"] = 2
	compare(edited)
}
