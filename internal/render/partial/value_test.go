package partial

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOpenLeavesOverridesKnown(t *testing.T) {
	section := func() map[string]any { return map[string]any{"set": 1, "other": 1} }
	own, global, subchartGlobal := section(), section(), section()
	values := map[string]any{"own": own, "global": global, "subchart": map[string]any{"global": subchartGlobal}}
	MarkOverridable(values, map[string]any{"own": map[string]any{"set": 1}, "global": map[string]any{"set": 1}})
	for name, m := range map[string]map[string]any{"own": own, "global": global, "global of a subchart": subchartGlobal} {
		assert.False(t, isSymbolic(m["set"]), name)
		assert.True(t, isSymbolic(m["other"]), name)
		assert.Contains(t, m, unknownEntriesKey, name)
	}
}

func TestSwitch(t *testing.T) {
	for name, test := range map[string]struct {
		first, second any
		known         bool
	}{
		"a visible condition":               {true, Ciphertext("a", true, true), true},
		"an encrypted one":                  {Ciphertext("a", true, true), true, false},
		"an encrypted one after a text":     {"yes", Ciphertext("a", true, true), false},
		"a visible one after a missing one": {missing{}, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			values := map[string]any{"first": test.first, "second": test.second}
			enabled := new(Evaluator).SubchartEnabled(true, values, [][]string{{"first"}, {"second"}}, true)
			assert.Equal(t, test.known, !isSymbolic(enabled))
		})
	}
}
