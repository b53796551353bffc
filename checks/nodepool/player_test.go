package nodepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// A pool without a baseline is being migrated: its secrets stay while what has completed
// is deployed.
func TestPassOfANewRelease(t *testing.T) {
	w := World{
		Generation: GenerationC, Workload: true, CompletedKey: true, CurrentHash: "h", DeployedHash: "c", CompletedHash: "c",
		RequestedVersion: "4.19.0", DeployedVersion: "4.18.5", CompletedVersion: "4.18.5", RequestedConfigHash: "w", Baseline: "w",
	}
	migrated, moving := w, w
	migrated.Baseline, moving.Baseline, moving.DeployedHash = "", "", "d"
	for name, v := range map[string]struct {
		World
		retires bool
	}{"with a baseline": {w, true}, "migrated": {migrated, false}, "migrated while nodes roll": {moving, true}} {
		pl, d := &simulator{pool: &Pool{}, world: v.World}, Decide(v.World)
		assert.True(t, pl.writesPayloadOrVersion(d), name)
		assert.Equal(t, v.retires, pl.retireOldSecrets(d) != nil, name)
	}
}
