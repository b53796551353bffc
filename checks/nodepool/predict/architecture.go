package predict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// architectureErrors reports a pool that its HostedCluster's release has no images for, such as an arm64
// pool in a cluster of release 4.18.10-x86_64. The HyperShift operator stops reconciling such a pool.
func (s poolState) architectureErrors() []reconcile.Stop {
	at := s.Get("spec", "arch")
	arch := architectureOf(s.Object)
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

// The label by which a KubeVirt pool's virtual machines select hosts of their architecture.
const (
	architectureLabel = "kubernetes.io/arch"
	// selectsArchitectureAnnotation makes the operator add that label to the nodeSelector. From v0.1.87, it puts the
	// annotation on each new pool, and on an older pool at its next upgrade.
	selectsArchitectureAnnotation = annotationPrefix + "nodepool-supports-kubevirt-architecture"
)

func architectureOf(nodePool *model.Object) string {
	return cmp.Or(nodePool.Find("spec", "arch").Text(), "amd64")
}

// withArchitectureSelector adds the label that the operator adds to a KubeVirt pool's nodeSelector, so that writing
// it out changes nothing. A manifest does not show the annotation, so it gets no such label.
func (p *pool) withArchitectureSelector(s templateSettings) templateSettings {
	if _, selects := p.before.Annotation(selectsArchitectureAnnotation); selects && p.platformType() == "KubeVirt" && p.operator().DualHash() {
		s.setDefault(tree.Join("nodeSelector", architectureLabel), architectureOf(p.after))
	}
	return s
}

// selectorErrors reports a KubeVirt pool that selects hosts of another architecture than its own.
func (s poolState) selectorErrors() []reconcile.Stop {
	at := s.Get("spec", "platform", "kubevirt", "nodeSelector", architectureLabel)
	arch := architectureOf(s.Object)
	if !at.Exists() || at.Text() == arch || poolspec.IsUnknownText(at.Text()) || poolspec.IsUnknownText(arch) || s.hasOlderOperator() {
		return nil
	}
	return errorAt(reconcile.Platform, at, "the nodeSelector asks for hosts of the architecture "+at.Text()+", but the pool's architecture is "+arch,
		"remove "+architectureLabel+" from the nodeSelector, or set it to "+arch)
}
