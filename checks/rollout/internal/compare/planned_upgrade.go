package compare

import (
	"cmp"
	"slices"
	"strings"
)

// PlannedUpgrade is what the upgrade plan of a Cluster's topology says about one of its pools.
type PlannedUpgrade struct {
	// Refused is true if the change of the Cluster is refused before it reaches the pool.
	Refused bool
	// Undecided is true if the plan depends on something that the manifests do not show.
	Undecided bool
	// Upgrades is true if the pool gets a new Kubernetes version, and VersionEdit is the edit that sets it.
	Upgrades    bool
	VersionEdit Cause
	// MayIgnorePin is true if only some builds of Cluster API keep the pool from VersionEdit.
	MayIgnorePin bool
	// Manual is true if the machines must be replaced by hand.
	Manual bool
}

// ApplyTo merges the plan into the verdict that comparing the pool's templates has given. The plan
// decides whether a new version reaches the pool, and the comparison decides about all other edits.
func (u PlannedUpgrade) ApplyTo(r *Rollout) {
	templateCauses := slices.DeleteFunc(slices.Clone(r.Because), isTopologyVersionEdit)
	rollsByTemplate := r.Rolls == Yes && len(templateCauses) > 0

	isAboutClassOnly := r.Beside
	versionIsIrrelevant := r.ByImage || r.Hosted // The image decides instead, or there are no machines.
	scheduledRollout := r.Due                    // as set by spec.rollout.after, or zero

	how := cmp.Or(r.How, Replace)
	if u.Manual {
		how = OnDelete
	}

	var merged outcome
	switch {
	case isAboutClassOnly:
		return // The Cluster's own edit is refused, but that of its ClusterClass still applies.
	case u.Refused:
		merged = refused(nil).because(r.Because) // nil: no field of the pool itself is at fault.
		r.Stuck = false                          // A rollout that never begins cannot hang.
		r.Why, r.WhyKey, r.UnderWay = "", "", false
	case versionIsIrrelevant:
		return
	case r.keepsRequestedVersion: // The plan only continues an earlier upgrade.
		if u.Upgrades {
			r.markUpgradeUnderWay(how)
		}
		return
	case u.Upgrades && r.Empty():
		merged = unchanged().scheduled(scheduledRollout, "") // there is no machine to replace
	case u.Upgrades:
		causes := append([]Cause{u.VersionEdit}, templateCauses...)
		merged = replaces(how, causes).scheduled(scheduledRollout, how)
	case u.Undecided && !rollsByTemplate:
		merged = outcome{rolls: Unknown, due: scheduledRollout, causes: r.Because}
	case u.MayIgnorePin && r.Rolls != Unknown && !rollsByTemplate && !r.Empty():
		r.MayIgnorePin = true
		merged = outcome{rolls: Unknown, due: scheduledRollout, causes: append([]Cause{u.VersionEdit}, templateCauses...)}
	default:
		return
	}
	merged.writeTo(r)
}

// isTopologyVersionEdit reports whether a cause is the version of the topology, or of one of its pools.
func isTopologyVersionEdit(c Cause) bool {
	return strings.HasPrefix(c.Path, "spec.topology.") && strings.HasSuffix(c.Path, ".version")
}
