package apply

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// Force is a setting with which a controller answers a refused update by deleting objects. The upgrade.force
// of a HelmRelease is none, because Helm then sends a PUT request, which the API server refuses too.
type Force int

const (
	// NoForce leaves the object as it is.
	NoForce Force = iota
	// RecreatesObject is the force option of a Kustomization, of an Application, or of one of their objects.
	RecreatesObject
	// UninstallsRelease is the remediation strategy uninstall, which deletes all objects of a HelmRelease.
	UninstallsRelease
)

func forceOf(rendered target.DeliveredObject) Force {
	switch {
	case settingThatSkipsUpdates(rendered) != "":
		return NoForce
	case usesForce(rendered):
		return RecreatesObject
	case uninstallsOnFailure(rendered.Unit):
		return UninstallsRelease
	}
	return NoForce
}

// forceTurnedOn returns the setting that only the head has for a cluster, a pool or one of their parts.
func forceTurnedOn(base, head target.DeliveredObject) Force {
	if force := forceOf(head); force != NoForce && force != forceOf(base) && kinds.DescribesMachines(head.GroupKind()) {
		return force
	}
	return NoForce
}

// IsNewlyForced reports whether the change turns on a Force for an object, whose manifest may be unchanged.
func IsNewlyForced(o *Outcome) bool { return o.NewForce != NoForce }
