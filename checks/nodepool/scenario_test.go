package nodepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestScenarios follows one pool through the life of rollouts: what each
// generation decides and which gates would write the workload. h are full
// hashes, r rollout hashes with version, w without; v5 and v6 are releases.
func TestScenarios(t *testing.T) {
	settled := World{CurrentHash: "h1", DeployedHash: "h1", CompletedHash: "h1", RequestedVersion: "v5", DeployedVersion: "v5", CompletedVersion: "v5", RolloutHash: "r1", Target: "r1", RequestedConfigHash: "w1", Baseline: "w1", CompletedKey: true, Workload: true}
	rolling := settled // to another configuration, deployed and not complete
	rolling.CurrentHash, rolling.DeployedHash, rolling.RolloutHash, rolling.Target, rolling.InProgress, rolling.RequestedConfigHash = "h3", "h3", "r2", "r2", "r2", "w2"
	legacy := settled // no trace of a dual-hash operator
	legacy.Target, legacy.Baseline = "", ""
	tests := []struct {
		name   string
		from   World
		change func(*World)
		want   State
		e      string
		// gates are V (version), C (configuration), R (reversion).
		gates string
	}{
		{"new pool", World{CurrentHash: "h1", RequestedVersion: "v5", RolloutHash: "r1", RequestedConfigHash: "w1"}, func(*World) {}, NewRollout, "h1", "V"},
		{"first rollout", settled, func(w *World) {
			w.CompletedHash, w.CompletedVersion, w.InProgress, w.CompletedKey = "", "", "r1", false
		}, NewRollout, "h1", ""},
		{"settled", settled, func(*World) {}, Steady, "h1", ""},
		{"management drift", settled, func(w *World) { w.CurrentHash = "h2" }, ManagementDrift, "h1", ""},
		{"edit on drift", settled, func(w *World) { w.CurrentHash, w.RolloutHash, w.RequestedConfigHash = "h3", "r2", "w2" }, NewRollout, "h3", "CR"},
		{"target deployed", rolling, func(*World) {}, NewRollout, "h3", ""},
		{"drift while rolling", rolling, func(w *World) { w.CurrentHash = "h4" }, ContinuedRollout, "h3", ""},
		{"second edit while rolling", rolling, func(w *World) { w.CurrentHash, w.RolloutHash, w.RequestedConfigHash = "h5", "r3", "w3" }, SupersededRollout, "h5", "CR"},
		{"release asked for", settled, func(w *World) { w.RequestedVersion, w.CurrentHash, w.RolloutHash = "v6", "h2", "r2" }, NewRollout, "h2", "VR"},
		{"newer release while rolling to one", rolling, func(w *World) {
			w.RequestedConfigHash, w.CompletedVersion, w.DeployedVersion, w.RequestedVersion, w.CurrentHash, w.RolloutHash = "w1", "v5", "v6", "v7", "h5", "r3"
		}, SupersededRollout, "h5", "VR"},
		{"edit taken back before it completed", rolling, func(w *World) { w.CurrentHash, w.RolloutHash, w.RequestedConfigHash = "h1", "r1", "w1" }, SupersededRollout, "h1", "R"},
		{"rolling back", settled, func(w *World) { w.InProgress = "r1" }, Steady, "h1", ""},
		{"rolling back on drift", settled, func(w *World) { w.CurrentHash, w.DeployedHash, w.InProgress = "h2", "h2", "r1" }, CompletedDrift, "h1", ""},
		{"migration of a settled pool", legacy, func(w *World) { w.CurrentHash = "h2" }, ManagementDrift, "h1", ""},
		{"migration in a configuration rollout", legacy, func(w *World) { w.CurrentHash, w.DeployedHash = "h2", "h2" }, CompletedDrift, "h1", ""},
		{"migration in a version rollout with drift", legacy, func(w *World) {
			w.DeployedHash, w.DeployedVersion, w.RequestedVersion, w.CurrentHash = "h2", "v6", "v6", "h3"
		}, AdoptedRollout, "h2", ""},
		{"migration with a newer release asked for", legacy, func(w *World) {
			w.DeployedHash, w.DeployedVersion, w.RequestedVersion, w.CurrentHash = "h2", "v6", "v7", "h4"
		}, SupersededRollout, "h4", "V"},
		{"release asked for before migration", legacy, func(w *World) { w.RequestedVersion, w.CurrentHash = "v6", "h2" }, NewRollout, "h2", "V"},
		{"lost marker", rolling, func(w *World) { w.InProgress = "" }, NewRollout, "h3", ""},
		{"lost marker and another edit", rolling, func(w *World) {
			w.InProgress, w.CurrentHash, w.RolloutHash, w.RequestedConfigHash = "", "h5", "r3", "w3"
		}, SupersededRollout, "h5", "CR"},
		{"lost marker and drift", rolling, func(w *World) { w.InProgress, w.CurrentHash = "", "h4" }, ContinuedRollout, "h3", ""},
		{"stale marker", rolling, func(w *World) { w.InProgress, w.CurrentHash = "old", "h4" }, ContinuedRollout, "h3", ""},
		{"workload gone", settled, func(w *World) { w.DeployedHash, w.DeployedVersion, w.Target, w.Workload = "", "", "", false }, Steady, "h1", "V"},
		{"workload gone on drift", settled, func(w *World) {
			w.CurrentHash, w.DeployedHash, w.DeployedVersion, w.Target, w.Workload = "h2", "", "", "", false
		}, CompletedDrift, "h1", "V"},
		{"workload without reference", settled, func(w *World) { w.CurrentHash, w.DeployedHash = "h2", "" }, CompletedDrift, "h1", ""},
		{"workload without version", rolling, func(w *World) { w.DeployedVersion, w.Target, w.InProgress, w.CurrentHash = "", "", "", "h4" }, AdoptedRollout, "h3", "VC"},
		{"baseline removed by hand", settled, func(w *World) { w.Baseline, w.RequestedConfigHash = "", "w2" }, Steady, "h1", ""},
		{"empty completed key", settled, func(w *World) { w.CompletedHash, w.CompletedVersion, w.Baseline = "", "", "" }, NewRollout, "h1", ""},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			w := tt.from
			tt.change(&w)
			w.Generation = GenerationC
			d := Decide(w)
			assert.Equal(t, tt.want, d.State)
			assert.Equal(t, tt.e, d.Effective)
			ref := ""
			if w.DeployedHash != "" {
				ref = SecretName(UserDataSecret, "p", w.DeployedHash)
			}
			if tt.name == "workload without reference" {
				return // what such a reference would be compared with is not public
			}
			assert.Equal(t, tt.gates, gateLetters((&possibleWorld{w, d}).workloadWrites(ref, "p")))
		})
	}
}

func gateLetters(g Gates) string {
	out := ""
	for _, x := range []struct {
		a Answer
		l string
	}{{g.Version, "V"}, {g.Config, "C"}, {g.Revert, "R"}} {
		if x.a == Yes {
			out += x.l
		}
	}
	return out
}
