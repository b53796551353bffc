package text

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// fitVersions says how to end a version skew. The older side must move, because upgrading the control plane of
// an older pool widens the skew.
func fitVersions(t *tree.Tree) string {
	versions := t.Preflight()
	pool, controlPlane := versions.Version, versions.ControlPlaneVersion
	guide := guideForWorkers()

	switch {
	case pool.IsZero() || controlPlane.IsZero():
		return "give the pool the control plane's version; upgrade the control plane only if it is older than the pool" + guide
	case version.Newer(pool, controlPlane, version.CoreOnly):
		return "upgrade the control plane first, or give the pool the control plane's version, " + controlPlane.String() + guide
	}

	running := version.ParseOrZero(t.ControlPlane.Find("status", "version").Text())
	if !running.IsZero() && version.Newer(controlPlane, running, version.CoreOnly) {
		return "the control plane is still upgrading; once it has finished, upgrade the pool to the control plane's version, " + controlPlane.String() + guide
	}
	return "upgrade the pool to the control plane's version, " + controlPlane.String() + guide
}

func guideForWorkers() string { return " (" + project.FileURL("docs/guides/recover.md") + "#workers)" }
