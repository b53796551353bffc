package advisory

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Input is the changes of controllers, and the pools that those may manage.
type Input struct {
	Changes []Change
	// Existing holds the pools as they are before the changes.
	Existing *model.Snapshot
	// Desired holds the manifests that come with the changes. It may be nil.
	Desired *model.Snapshot
	// Complete is true if no other pools exist.
	Complete bool
	// Surroundings, if set, returns the rest of the input. It is called only for a provider without MachinePools.
	Surroundings func() Surroundings
	// Selects limits the pools; nil selects all.
	Selects func(*model.Object) bool
	// AdjustSize, if set, corrects the number of machines in a pool's verdict.
	AdjustSize func(*rollout.Rollout)
	// Gates are the feature gates of Cluster API.
	Gates      map[string]bool
	Parameters nodepool.Parameters
}

// Surroundings are the parts of the input that may hold further pools of a changed controller.
type Surroundings struct {
	Objects []*model.Object
	// Unread names a part whose objects are unknown, such as a chart that was not downloaded. It is "" if there is none.
	Unread string
}

// Assessment is what the changes of controllers do to the pools. An advisory is a known case in which an
// upgrade replaces machines. For example, upgrading the kubeadm control plane provider from v1.10.8 to
// v1.11.3 matches one for a control plane that sets timeoutForControlPlane, and upgrading to v1.11.4 does not.
type Assessment struct{ upgrades []upgrade }

// upgrade is a change with the pools of its controller.
type upgrade struct {
	Change
	pools []*pool
	// advisories are those that apply to the change, even if they match no pool.
	advisories []*provider.Advisory
	// matches has at most one advisory for each pool.
	matches []match
	// unserved are the manifests whose API version the new release no longer serves.
	unserved []unservedGroup
	// withoutVisiblePools are the advisories that fail the gate because their pools may exist only in the cluster.
	withoutVisiblePools []*provider.Advisory
	lostEdits           []lostEdit
	reviewNeed
}

// Assess matches the advisories of each changed controller against the pools that it manages.
func Assess(in Input) Assessment {
	var out Assessment
	if len(in.Changes) == 0 {
		return out
	}
	existing := existingPools(in)
	for _, c := range in.Changes {
		u := upgrade{Change: c, unserved: unservedAfter(c, in)}
		for _, a := range c.Controller.Advisories {
			if c.relevance(a) != irrelevant {
				u.advisories = append(u.advisories, a)
			}
		}
		for _, p := range existing {
			if c.Controller.ManagesAny(p.subject.Kinds) {
				u.addPool(p)
			}
		}
		if !in.Complete {
			u.withoutVisiblePools = u.advisoriesWithoutVisiblePools(len(existing) > 0)
		}
		u.lostEdits = u.findLostEdits(in)
		u.reviewNeed = u.needOfReview(in)
		out.upgrades = append(out.upgrades, u)
	}
	return out
}

// advisoriesWithoutVisiblePools returns the advisories that must fail the gate although no pool matches them.
// A hosted service, for example, has its operator in git, but none of its customers' NodePools. A changed
// setting with an advisory then always counts. A new release counts only if the user can avoid the problem:
// a later release fixes it, and no distribution dictates the version. A downgrade of HyperShift to generation A
// counts too, because it can roll the pools of every platform.
func (u *upgrade) advisoriesWithoutVisiblePools(inputHasPools bool) []*provider.Advisory {
	var out []*provider.Advisory
	for _, a := range u.advisories {
		isAvoidableRelease := len(a.Fixed) > 0 && !u.isBundled
		settingWithoutPools := a.Setting != "" && len(u.pools) == 0
		releaseWithoutPools := isAvoidableRelease && !inputHasPools
		isAboutDowngrade := len(a.To) > 0 && !a.AlsoOnDowngrade && u.dropsRolloutHash()
		if settingWithoutPools || releaseWithoutPools || isAboutDowngrade && len(u.pools) == 0 {
			out = append(out, a)
		}
	}
	return out
}

// WhyVerdictNeeded says why the change of a controller's object must not pass silently: the release or
// setting is known to replace machines, and no pool is visible. It returns "" for any other object.
func (a Assessment) WhyVerdictNeeded(object model.Reference) string {
	for _, u := range a.upgrades {
		if len(u.withoutVisiblePools) == 0 || !u.comesFrom(object) {
			continue
		}

		advisory := u.withoutVisiblePools[0]
		if advisory.Setting != "" {
			return "the change edits " + advisory.Setting + " of " + u.Controller.Name + ", which can replace machines, but no pool was found to check"
		}
		return u.String() + ", which can replace machines (advisory " + advisory.ID + "), but no pool was found to check"
	}
	return ""
}

// WhyEditIsLost says which waiting edits the change of a controller's object may keep from the nodes, or returns "".
func (a Assessment) WhyEditIsLost(object model.Reference) string {
	for _, u := range a.upgrades {
		if len(u.lostEdits) > 0 && u.comesFrom(object) {
			return u.describeLostEdits(u.lostEdits)
		}
	}
	return ""
}

// poolsAtRisk describes the pools that an advisory about a setting concerns.
func (u *upgrade) poolsAtRisk(a *provider.Advisory) string {
	pools := "any " + strings.Join(u.Controller.Manages, " or ")
	if a.Note == "" {
		return pools
	}
	return pools + " (if " + a.Note + ")"
}

// Rolls reports whether the change of an object rolls a pool, or may.
func (a Assessment) Rolls(object model.Reference) bool {
	return slices.ContainsFunc(a.upgrades, func(u upgrade) bool {
		return u.comesFrom(object) && u.mayRollKnownPools()
	})
}

func (u *upgrade) mayRollKnownPools() bool {
	return slices.ContainsFunc(u.matches, func(m match) bool { return m.rolls != rollout.No })
}
