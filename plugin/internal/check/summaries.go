package check

import (
	"fmt"
	"os"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// summaries keeps what add-on releases hold in the cache of downloads. It returns nil if this
// program cannot be told from another build.
func (o *Options) summaries() *render.Summaries {
	program, known := identify(o.InputOptions.Build)
	if !known {
		return nil
	}
	// The kinds decide which objects a render keeps.
	setup := fmt.Sprintf("%q %q %q %q", program, o.Repository.Cluster.Capabilities, o.MachineKinds, o.LinkedKinds)
	client := o.Repository.Client
	return &render.Summaries{Setup: setup, Load: client.Summary, Store: client.StoreSummary}
}

// identify names a release by its version, and any other build by its file.
func identify(build cli.Build) (program string, known bool) {
	if build.Commit != "" {
		return build.Version + " " + build.Commit, true
	}
	name, err := os.Executable()
	if err != nil {
		return "", false
	}
	info, err := os.Stat(name)
	if err != nil {
		return "", false
	}
	return fmt.Sprint(build.Version, info.Size(), info.ModTime().UnixNano()), true
}
