// Package kubelet decides, for explain and wait, whether a machine runs the kubelet that its pool asks
// for. check does not use it, because it predicts Cluster API's webhook, which compares versions as text.
package kubelet

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Skew is how a kubelet's version relates to the requested one.
type Skew int

// The skews.
const (
	// AsRequested also applies if no Kubernetes version is requested, or a version cannot be read.
	AsRequested Skew = iota
	// Older means that an upgrade has not reached the machine.
	Older
	// Newer is normal after a cloud or an operating system has upgraded the kubelet by itself. It is
	// outdated only during a rollback.
	Newer
)

// Compare compares a kubelet's version with the requested one. Suffixes such as +rke2r1 do not count.
func Compare(running, requested string) Skew {
	have, want := version.ParseOrZero(running), version.ParseOrZero(requested)
	// The AWS provider drops the patch when it looks up an image of EKS, or creates a node group.
	anyPatchWillDo := strings.Contains(running, "-eks-") || strings.Count(requested, ".") == 1

	switch {
	case have.IsZero(), want.IsZero():
		return AsRequested
	case have.Major() != want.Major():
		return AsRequested // HyperShift and ROSA request a version of OpenShift.
	case anyPatchWillDo && have.Minor() == want.Minor():
		return AsRequested
	case version.Older(have, want, version.CoreOnly):
		return Older
	case version.Newer(have, want, version.CoreOnly):
		return Newer
	}
	return AsRequested
}

// OfMachine returns the version of a Machine's kubelet, and compares it with the Machine's spec.
func OfMachine(machine *model.Object) (running string, skew Skew) {
	running = cmp.Or(machine.Find("status", "nodeInfo", "kubeletVersion").Text(), machine.Find("status", "version").Text())
	return running, Compare(running, machine.Find("spec", "version").Text())
}
