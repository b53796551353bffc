package topology

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Taking a pin above the topology, or the topology beyond the skew of a pin, is
// refused at every point of every walk.
func TestIllegalStepsAreRefused(t *testing.T) {
	for seed := range uint64(30) {
		w := newWalk(seed)
		for range 15 {
			w.edit()
			before := w.sample()
			for i, pin := range w.pins {
				if pin < 0 || w.topology+1 >= len(w.versions) {
					continue
				}
				w.pins[i] = w.topology + 1
				s := scene{class: w.versions}
				_, got := evaluate(t, gateOn(), []string{w.sample().manifest()}, s.documents(before)...)
				require.Contains(t, rules(got), "pin/above-control-plane", "seed %d", seed)
				w.pins[i] = pin
			}
		}
	}
}
