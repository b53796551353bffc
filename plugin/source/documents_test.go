package source

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestPositionsWithOddLineBreaks(t *testing.T) {
	for name, test := range map[string]struct {
		text         string
		line, column int
	}{
		"LF":                  {"a: b\n\nz: x\n", 3, 4},
		"CRLF":                {"a: b\r\n\r\nz: x\r\n", 3, 4},
		"byte order mark":     {"\ufeffa: b\n\nz: x\n", 3, 4},
		"mark, first line":    {"\ufeffz: x\n", 1, 4},
		"line separator":      {"a: \"b\u2028c\"\nz: x\n", 2, 4},
		"next line":           {"a: \"b\u0085c\"\nz: x\n", 2, 4},
		"carriage return":     {"a: b\rz: x\n", 1, 9},
		"after a directive":   {"%YAML 1.2\n---\nz: x\n", 3, 4},
		"after documents":     {"b: c\n---\n# d\n\nz: x\n", 5, 4},
		"wide characters":     {"é: {\"ü\": 1, z: x}\n", 1, 16},
		"content at a marker": {"--- {z: x}\n", 1, 9},
	} {
		t.Run(name, func(t *testing.T) {
			docs, err := ParseDocuments("x.yaml", []byte(test.text))
			require.NoError(t, err)
			var at []int
			for _, d := range docs {
				find(d.Value, "z", func(v model.Value) { at = []int{v.Line(), v.Column()} })
			}
			require.Equal(t, []int{test.line, test.column}, at)
		})
	}
}

func find(v model.Value, key string, visit func(model.Value)) {
	for name, field := range v.Fields() {
		if name == key {
			visit(field)
		}
		find(field, key, visit)
	}
}
