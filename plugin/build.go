package plugin

import (
	"runtime/debug"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// Set by the linker in releases.
var (
	buildVersion = "devel"
	buildCommit  = ""
	buildDate    = ""
)

// readBuild falls back to the module version, which `go install` records.
func readBuild() cli.Build {
	b := cli.Build{Version: buildVersion, Commit: buildCommit, Date: buildDate}
	info, ok := debug.ReadBuildInfo()
	if !ok || b.Version != "devel" {
		return b
	}
	if module := info.Main.Version; module != "" && module != "(devel)" {
		b.Version = module
	}
	return b
}
