package compat

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

// Every exported name must be kept for good, so a new one has to be listed on purpose.
// Recording a release empties the list.
func TestGoAPIGrowsOnPurpose(t *testing.T) {
	const list = "testdata/api-additions.txt"
	var added []string
	for _, change := range apiChanges(t, latestRelease) {
		// That includes the internal types that programs reach through public ones.
		if change.Compatible {
			name, _, _ := strings.Cut(change.Message, ": ")
			added = append(added, name)
		}
	}
	worktree.Track(t, ".")
	released := publicPackages(t, latestRelease)
	for _, dir := range publicFolders(output(t, "git", "ls-files", "--cached", "--others", "--exclude-standard")) {
		if !slices.Contains(released, dir) {
			added = append(added, "package ./"+dir)
		}
	}

	var listed []string
	for _, line := range lines(t, list) {
		if line != "" && !strings.HasPrefix(line, "#") {
			listed = append(listed, line)
		}
	}
	for _, name := range added {
		if !slices.Contains(listed, name) {
			t.Errorf("%s is new public API: unexport it, move it below internal, or add it to %s", name, list)
		}
	}
	for _, name := range listed {
		assert.True(t, slices.Contains(added, name), "%s is not new: remove it from %s", name, list)
	}
}
