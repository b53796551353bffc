package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// The CEL conditions below check the Kubernetes version skew of a pinned pool p, a record from
// celPoolRecords. Each "minor" in them is major * 2^32 + minor, so a difference above 2147483647 means
// that the majors differ.

// celTooFar is true if a worker has another major than the control plane, or is too many minors behind.
func celTooFar(controlPlane, worker string) string {
	return fmt.Sprintf("%[1]s - %[2]s > %[3]d || %[2]s - %[1]s > 2147483647", controlPlane, worker, version.MaxSkew)
}

// celLeftBehind is true if the new topology version is too far above the pool's lowest version, within
// one major.
var celLeftBehind = fmt.Sprintf("(variables.to != '' && variables.from != '' && variables.to != variables.from && (p.pin != '' || p.old != '') && "+
	"variables.toMinor - p.lowest > %d && variables.toMinor - p.lowest <= 2147483647)", version.MaxSkew)

// celSkewed is true if a pin of the pool p and a topology version that it meets during the change are
// too far apart.
func celSkewed() string {
	const (
		noMajorDowngrade = "variables.fromMinor - variables.toMinor <= 2147483647"
		// If the new pin is too high as well, pin/above-control-plane reports the pool.
		onlyOldPinTooHigh = "(p.oldMinor > variables.toMinor && !p.above)"
	)
	newPinAndNewVersion := "variables.to != '' && " + noMajorDowngrade + " && (" + celTooFar("variables.toMinor", "p.minor") + ")"
	newPinAndOldVersion := "variables.from != '' && (" + celTooFar("variables.fromMinor", "p.minor") + ")"
	oldPinAndNewVersion := "variables.to != '' && p.old != '' && (" + celTooFar("variables.toMinor", "p.oldMinor") + " || " + onlyOldPinTooHigh + ")"
	return fmt.Sprintf("(p.pin != '' && ((%s) || (%s) || (%s)))", newPinAndNewVersion, newPinAndOldVersion, oldPinAndNewVersion)
}
