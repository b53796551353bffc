package predict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// architectureErrors reports a pool that its HostedCluster's release has no images for, such as an arm64
// pool in a cluster of release 4.18.10-x86_64. The HyperShift operator stops reconciling such a pool.
func (s poolState) architectureErrors() []reconcile.Stop {
	at := s.Get("spec", "arch")
	arch := cmp.Or(at.Text(), "amd64")
	if !slices.Contains(validatedArchitectures[s.Find("spec", "platform", "type").Text()], arch) {
		return nil
	}

	switch s.clusterArch {
	case "", "multi", arch:
		return nil
	}
	return errorAt(reconcile.Architecture, at, "the pool's architecture is "+arch+", but the release of its HostedCluster is only for "+s.clusterArch,
		"first move the HostedCluster to a release image whose tag ends in -multi, or create the pool with spec.arch "+s.clusterArch)
}

// validatedArchitectures are, by platform, those that the operator checks against the release. Others
// do not stop it.
var validatedArchitectures = map[string][]string{
	"AWS":       {"amd64", "arm64"},
	"Agent":     {"amd64", "arm64", "ppc64le"},
	"Azure":     {"amd64", "arm64"},
	"GCP":       {"amd64", "arm64"},
	"KubeVirt":  {"amd64", "s390x"},
	"None":      {"amd64", "arm64"},
	"OpenStack": {"amd64"},
	"PowerVS":   {"ppc64le"},
}

// tagArchitectures are the suffixes of the tags of single-architecture releases.
var tagArchitectures = map[string]string{"x86_64": "amd64", "aarch64": "arm64", "ppc64le": "ppc64le", "s390x": "s390x"}

// architecture returns the architecture of hostedCluster's release, or "" if that is unknown. The
// existing status is trusted only while the release stays the same.
func (c *cluster) architecture(hostedCluster *model.Object) string {
	if hostedCluster == nil {
		return ""
	}

	release := releaseImage(hostedCluster)
	byTag := tagArchitectures[release[strings.LastIndexByte(release, '-')+1:]]
	if c.before == nil || releaseImage(c.before) != release {
		return byTag
	}
	return cmp.Or(strings.ToLower(c.before.Find("status", "payloadArch").Text()), byTag)
}
