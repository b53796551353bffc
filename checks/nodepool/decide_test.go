package nodepool

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// tableWorlds enumerates every combination of relations that the table of
// states distinguishes: 360 of them.
func tableWorlds(g Generation) []struct {
	World
	outdated bool
} {
	var out []struct {
		World
		outdated bool
	}
	completed := map[string][]string{"": {"", "h", "x"}, "h": {"", "h", "x"}, "d": {"", "h", "d", "x"}}
	for _, outdated := range []bool{false, true} {
		for _, d := range []string{"", "h", "d"} {
			for _, c := range completed[d] {
				for _, dv := range []string{"", "v", "v0"} {
					for _, s := range []string{"v", "v0"} {
						for _, request := range []string{"", "r", "r0"} {
							w := World{Generation: g, CurrentHash: "h", DeployedHash: d, CompletedHash: c, RequestedVersion: "v", DeployedVersion: dv, CompletedVersion: s, RolloutHash: "r", InProgress: request, Workload: true}
							out = append(out, struct {
								World
								outdated bool
							}{w, outdated})
						}
					}
				}
			}
		}
	}
	return out
}

func TestDecideCoversTheTable(t *testing.T) {
	want := map[Generation]map[State]int{
		GenerationC: {Steady: 72, ManagementDrift: 72, CompletedDrift: 36, NewRollout: 122, AdoptedRollout: 12, ContinuedRollout: 14, SupersededRollout: 32},
	}
	for generation, counts := range want {
		worlds := tableWorlds(generation)
		require.Len(t, worlds, 360)
		got := map[State]int{}
		for _, w := range worlds {
			d := decide(&w.World, w.outdated)
			got[d.State]++
			require.Equal(t, effectiveByTable(d.State, w.World), d.Effective)
		}
		require.Equal(t, counts, got, "generation %s", generation)
	}
}

// effectiveByTable is the hash that the table gives for a state.
func effectiveByTable(s State, w World) string {
	switch s {
	case ManagementDrift, AdoptedRollout, ContinuedRollout:
		return w.DeployedHash
	case CompletedDrift:
		return w.CompletedHash
	}
	return w.CurrentHash
}

func TestGenerationAComparesFullHashesOnly(t *testing.T) {
	tests := []struct {
		name string
		w    World
		want State
	}{
		{"settled", World{CurrentHash: "h", DeployedHash: "h", CompletedHash: "h"}, Settled},
		{"target deployed", World{CurrentHash: "h", DeployedHash: "h", CompletedHash: "c"}, Rolling},
		{"about to roll", World{CurrentHash: "h", DeployedHash: "c", CompletedHash: "c"}, WillRoll},
		{"leftovers of a newer operator count for nothing", World{CurrentHash: "h", DeployedHash: "c", CompletedHash: "c", RolloutHash: "r", Target: "r", RequestedConfigHash: "w", Baseline: "w", RequestedVersion: "v", CompletedVersion: "v"}, WillRoll},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			tt.w.Generation = GenerationA
			d := Decide(tt.w)
			require.Equal(t, tt.want, d.State)
			require.Equal(t, "h", d.Effective)
		})
	}
}

func TestOutdated(t *testing.T) {
	settled := World{CurrentHash: "h", DeployedHash: "h", CompletedHash: "h", RequestedVersion: "v", DeployedVersion: "v", CompletedVersion: "v", RolloutHash: "r", Target: "r", RequestedConfigHash: "w", Baseline: "w", CompletedKey: true, Workload: true}
	tests := []struct {
		name   string
		change func(*World)
		want   bool
	}{
		{"settled", func(*World) {}, false},
		{"full hash alone does not count", func(w *World) { w.CurrentHash = "h2" }, false},
		{"release asked for", func(w *World) { w.RequestedVersion = "v2" }, true},
		{"rollout hash moved", func(w *World) { w.RequestedConfigHash = "w2" }, true},
		{"workload target differs", func(w *World) { w.RolloutHash = "r2" }, true},
		{"pool marker differs", func(w *World) { w.Target, w.InProgress, w.RolloutHash = "", "r", "r2" }, true},
		{"workload target outranks the marker", func(w *World) { w.InProgress = "old" }, false},
		{"deployed release differs", func(w *World) { w.DeployedVersion = "v0" }, true},
		{"release unknown to the workload", func(w *World) { w.DeployedVersion = "" }, false},
		{"migration absorbs config", func(w *World) { w.Baseline, w.Target, w.RequestedConfigHash = "", "", "w2" }, false},
		{"migration keeps releases", func(w *World) { w.Baseline, w.Target, w.RequestedVersion, w.DeployedVersion = "", "", "v2", "" }, true},
		{"new pool", func(w *World) { w.Baseline, w.Target, w.CompletedKey, w.CompletedVersion = "", "", false, "" }, true},
		{"empty completed key, never completed", func(w *World) { w.Baseline, w.Target, w.CompletedVersion = "", "", "" }, true},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			w := settled
			tt.change(&w)
			w.Generation = GenerationC
			require.Equal(t, tt.want, w.isOutdated())
		})
	}
}
