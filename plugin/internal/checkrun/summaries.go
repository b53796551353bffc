package checkrun

import (
	"fmt"
	"os"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

// summaryCache returns a cache of what add-on Helm releases contain, so that they need not be rendered
// again. It returns nil if this build cannot be identified.
func (r reader) summaryCache(client *fetch.Client) *render.Summaries {
	program, known := buildID(r.Input.Version, r.Input.Commit)
	if !known {
		return nil
	}
	// The kinds decide which objects a render keeps.
	setup := fmt.Sprintf("%q %q %q %q", program, r.Input.Capabilities, r.Policy.machineKinds, r.referencedKinds)
	return &render.Summaries{Setup: setup, Load: client.Summary, Store: client.StoreSummary}
}

// buildID identifies a release by its version, and any other build by its executable's size and time.
func buildID(version, commit string) (program string, known bool) {
	if commit != "" {
		return version + " " + commit, true
	}
	name, err := os.Executable()
	if err != nil {
		return "", false
	}
	info, err := os.Stat(name)
	if err != nil {
		return "", false
	}
	return fmt.Sprint(version, info.Size(), info.ModTime().UnixNano()), true
}
