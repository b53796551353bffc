package pools

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// isManagedControlPlane reports whether a control plane runs without Machines: in a cloud service, or as pods.
func (p *Pool) isManagedControlPlane() bool {
	if len(p.machines) > 0 || p.Object.GroupKind() == model.KubeadmControlPlaneKind {
		return false
	}
	kind := p.providerInfo()
	if !kind.HasMachines() {
		return true
	}
	// For a provider that this tool does not know, the only sign is that the spec has no replicas.
	isUnknownProvider := !kind.Described()
	return isUnknownProvider && p.Rollout.Desired == nil
}

// compareManagedControlPlane compares the running and the desired version of a control plane that has
// no Machines.
func (p *Pool) compareManagedControlPlane() {
	p.Rollout.Desired = nil // any replicas are pods
	p.comparison.managedPlaneVersion = p.Object.Get("status", "version").Text()
	if p.comparison.managedPlaneVersion == "" {
		p.noteMissingMachines("the control plane has no Machines, and its status does not say which version it runs")
		return
	}

	// The version is all there is to compare: no Machine can be missing from the input, and none has to be
	// replaced before an update counts as started.
	p.comparison.countedAllOutdated = true
	p.comparison.sawAllMachineObjects = true
	p.comparison.rolloutStarted = true

	running := version.ParseOrZero(p.comparison.managedPlaneVersion)
	wanted := version.ParseOrZero(p.Versions.Wanted)
	unreadable := running.IsZero() || wanted.IsZero()
	if unreadable || p.runsWantedVersion() {
		return
	}

	// A cloud may upgrade beyond the spec by itself, so a newer version there is no pending update. Pods
	// run a newer version only if the spec was lowered.
	runsAsPods := poolspec.SizeOf(p.Object).Replicas.Exists()
	if runsAsPods || version.Older(running, wanted, version.CoreOnly) {
		p.comparison.providerIsUpdating = true
		p.addCauses(engine.Differences("spec.version", p.comparison.managedPlaneVersion, p.Versions.Wanted))
	}
}

// runsWantedVersion also accepts any patch release of a spec that names only the minor version.
func (p *Pool) runsWantedVersion() bool {
	running, wanted := p.comparison.managedPlaneVersion, p.Versions.Wanted
	return sameCoreVersion(running, wanted) || strings.HasPrefix(withVPrefix(running), withVPrefix(wanted)+".")
}

func (p *Pool) providerVersionText() string {
	switch {
	case p.Versions.Wanted == "":
		return "The provider runs " + p.comparison.managedPlaneVersion + "."
	case p.runsWantedVersion():
		return "The provider runs " + p.comparison.managedPlaneVersion + ", as the spec requests."
	}
	return "The provider runs " + p.comparison.managedPlaneVersion + " and the spec requests " + p.Versions.Wanted + "."
}

// sameCoreVersion compares major, minor and patch. A provider may add a suffix.
func sameCoreVersion(a, b string) bool {
	if a == b {
		return true
	}

	x, errX := version.ParseTolerant(a)
	y, errY := version.ParseTolerant(b)
	if errX != nil || errY != nil {
		return false
	}
	return version.Compare(x, y, version.CoreOnly) == version.Equal
}
