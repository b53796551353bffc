package check

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestChangeCannotExtendTheBaselineOfTheFlag(t *testing.T) {
	for name, settings := range map[string]edits{"with settings": nil, "without settings": {".rollout-pin.yaml": ""}} {
		t.Run(name, func(t *testing.T) {
			const committed = ".baseline.yaml"
			enterManifests(t, orchardWithKey)
			gateSince(t, "HEAD", 0, "--write-baseline", committed)
			commitEdits(t, settings)

			moreCores.write(t)
			gateSince(t, "HEAD", 0, "--write-baseline", committed)
			assert.Contains(t, gateSince(t, "HEAD", 1, "--baseline", committed), "ignores this edit until it is merged")

			ofTheJob := filepath.Join(t.TempDir(), "baseline.yaml")
			gateSince(t, "HEAD", 0, "--write-baseline", ofTheJob)
			gateSince(t, "HEAD", 0, "--baseline", ofTheJob)

			runGit(t, "commit", "-m", "Accept the rollout", committed)
			gateSince(t, "HEAD", 0, "--baseline", committed)
			gateSince(t, "HEAD", 1, "--baseline=")
		})
	}
}
