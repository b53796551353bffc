package model_test

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	kubernetes "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// FuzzValue compares the reading of a scalar with the one of Kubernetes: what
// it takes for no text is told as ambiguous, and numbers and booleans are equal.
func FuzzValue(f *testing.F) {
	for _, seed := range []string{
		"v1.30", "1.30", "1_000", "0o17", "0o+0", "0o-7", "017", "0x1F", "1e3", "yes", "Off", "~", "", "'1.30'", "!!str 1.30", "2026-01-01", ".inf", "-.5",
		"190:20:30", "|\n  1", "0b11", "+1", "9223372036854775808", "!!int '1'", "!!float 1", "1.", "\"true\"", "NULL", "!!bool yes", "!!null x",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, scalar string) {
		text := []byte("a: " + scalar)
		var node yaml.Node
		if yaml.Unmarshal(text, &node) != nil {
			return
		}
		v := model.NewValue(&node).Get("a")
		want, ok := kubernetesReads(text)
		if !ok || !v.IsScalar() || strings.Contains(scalar, "!") && !strings.Contains(scalar, "!!") {
			return // tags of one's own, and "!" alone, mean something else to each reader
		}
		if number, ok := v.Int(); ok {
			require.Equal(t, json.Number(strconv.Itoa(number)), want)
		}
		if value, ok := v.Bool(); ok {
			require.Equal(t, value, want)
		}
		if s, ok := want.(string); ok {
			require.Equal(t, s, v.Text())
			return
		}
		require.True(t, v.Ambiguous(), "%v (%T)", want, want)
	})
}

// kubernetesReads decodes the field a as kubectl does.
func kubernetesReads(text []byte) (value any, ok bool) {
	var object map[string]any
	err := kubernetes.Unmarshal(text, &object, func(d *json.Decoder) *json.Decoder { d.UseNumber(); return d })
	value, ok = object["a"]
	return value, err == nil && ok
}
