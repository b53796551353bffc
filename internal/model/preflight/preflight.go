// Package preflight predicts the checks of versions that Cluster API makes before a MachineSet adds a Machine.
package preflight

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Pool is what the checks read about a MachineDeployment. An unknown version is zero.
type Pool struct {
	Version, ControlPlaneVersion version.Version
	BootstrapTemplate            model.GroupKind
	ClusterHasTopology           bool
	// SkippedChecks is the value of the annotation skip-preflight-checks.
	SkippedChecks string
}

// SkippedChecks reads the annotation skip-preflight-checks of a pool, or else of its bootstrap template, which
// may have several definitions. A template may be nil.
func SkippedChecks(pool *model.Object, bootstrapTemplates ...*model.Object) string {
	for _, o := range append([]*model.Object{pool}, bootstrapTemplates...) {
		if o == nil {
			continue
		}
		if text, _ := o.Annotation(wellknown.SkipPreflightChecksAnnotation); text != "" {
			return text
		}
	}
	return ""
}

// FailingCheck names the check that blocks every new Machine of the pool, or returns "".
func (p Pool) FailingCheck() string {
	bothKnown := !p.Version.IsZero() && !p.ControlPlaneVersion.IsZero()
	if !bothKnown || version.SameText(p.Version, p.ControlPlaneVersion) {
		return ""
	}

	skipped := strings.FieldsFunc(p.SkippedChecks, func(r rune) bool { return r == ',' || r == ' ' })
	byKubeadm := p.BootstrapTemplate == model.GroupKind{Group: wellknown.BootstrapGroup, Kind: "KubeadmConfigTemplate"}
	for _, check := range []struct {
		name  string
		fails bool
	}{
		{"KubernetesVersionSkew", ExceedsSkewPolicy(p.Version, p.ControlPlaneVersion)},
		{"KubeadmVersionSkew", byKubeadm && p.Version.Minor() != p.ControlPlaneVersion.Minor()},
		{"ControlPlaneVersionSkew", p.ClusterHasTopology}, // any other version fails
	} {
		isSkipped := slices.Contains(skipped, check.name) || slices.Contains(skipped, "All")
		if check.fails && !isSkipped {
			return check.name
		}
	}
	return ""
}

// ExceedsSkewPolicy reports whether a pool's version is newer than its control plane's, or older than
// Kubernetes supports.
func ExceedsSkewPolicy(pool, controlPlaneVersion version.Version) bool {
	bothKnown := !pool.IsZero() && !controlPlaneVersion.IsZero()
	if !bothKnown || !version.SameMajor(pool, controlPlaneVersion) {
		return false
	}

	skew := version.Skew(controlPlaneVersion, pool)
	return skew < 0 || skew > version.PolicySkew(pool)
}
