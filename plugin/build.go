package plugin

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// Set by the linker in a release.
var (
	buildDate  = ""
	buildImage = ""
)

func readBuild() cli.Build {
	return cli.Build{Version: project.CurrentVersion(), Commit: project.Commit, Date: buildDate, Repository: project.Repository, Image: buildImage}
}
