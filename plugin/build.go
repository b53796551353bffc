package plugin

import (
	"runtime/debug"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// Set by the linker: all in a release, and the commit by `make build`.
var (
	buildVersion = "devel"
	buildCommit  = ""
	buildDate    = ""
	buildImage   = ""
)

// readBuild falls back to the module version, which `go install` records.
func readBuild() cli.Build {
	b := cli.Build{Version: buildVersion, Commit: buildCommit, Date: buildDate, Repository: project.Repository, Image: buildImage}
	info, ok := debug.ReadBuildInfo()
	if !ok || b.Version != "devel" {
		return b
	}
	if version := info.Main.Version; version != "" && version != "(devel)" {
		b.Version = version
	}
	return b
}
