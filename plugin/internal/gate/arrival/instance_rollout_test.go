package arrival

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// The timelines of pools with their own manifests are in plugin/e2e/explain.
func TestAnUpdateBeforeTheTopologyPassesTheVersionOnDoesNotCount(t *testing.T) {
	synced := time.Date(2026, 9, 20, 10, 0, 0, 0, time.UTC)
	atRest := instanceRecord{version: "v1.32.0", instances: []string{"a", "b"}}
	r := instanceRollout{state: instancesAreOld, before: atRest, previous: atRest}

	resized := instanceRecord{version: "v1.32.0", instances: []string{"a", "b", "c"}, updatedAt: synced.Add(5 * time.Minute)}
	r.observe(resized, synced.Add(5*time.Minute))

	upgraded := resized
	upgraded.version = "v1.33.0"
	r.observe(upgraded, synced.Add(20*time.Minute))
	assert.Equal(t, instancesAreOld, r.state)

	upgraded.isUpdating = true
	r.observe(upgraded, synced.Add(21*time.Minute))
	assert.Equal(t, instancesRolled, r.state)
}
