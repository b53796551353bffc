package advisory

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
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
	// Selects limits the pools; nil selects all.
	Selects func(*model.Object) bool
	// AdjustSize, if set, corrects the number of machines in a pool's verdict.
	AdjustSize func(*rollout.Rollout)
	// Gates are the feature gates of Cluster API.
	Gates      map[string]bool
	Parameters nodepool.Parameters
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
	matches    []match
	unserved   []unservedGroup
	// unseen are the advisories that must not pass merely because the input shows no pool.
	unseen []*provider.Advisory
}

// match is an advisory that is, or may be, about a pool.
type match struct {
	*provider.Advisory
	pool *pool
	// rolls is No if the operator defers the rollout.
	rolls rollout.Answer
	// missing is the evidence that would make an unknown answer certain, if any would.
	missing missingEvidence
	// needsTwoSteps is true if the operator should be upgraded in two steps, since a NodePool's
	// recorded rollout hash may come from an older formula.
	needsTwoSteps bool
}

// missingEvidence is something that the input does not show, and how to supply it.
type missingEvidence struct{ what, how string }

var (
	missingRunningVersion     = missingEvidence{"the version that the controller runs now is unknown", "add the controller's Deployment to the input, or, with explain, pass the version with --controllers"}
	missingPoolObjects        = missingEvidence{"the input lacks the objects that show whether the pool is affected", "use the live cluster, or a dump with the pool's Machines and the objects that they refer to"}
	missingOperatorGeneration = missingEvidence{"the input does not show whether the HyperShift operator postpones node replacements that its own changes would cause", "use the live cluster, or a dump of its objects"}
	missingHashFormula        = missingEvidence{"the rollout hash that is recorded on the NodePool may come from an earlier HyperShift operator with another hash formula", twoStepAdvice}
)

// Assess applies the advisories.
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
			u.unseen = u.advisoriesForUnseenPools(len(existing) > 0)
		}
		out.upgrades = append(out.upgrades, u)
	}
	return out
}

// addPool records a pool, with the matching advisory whose answer is the most severe.
func (u *upgrade) addPool(p *pool) {
	u.pools = append(u.pools, p)
	if p.manual {
		return
	}
	var found []match
	for _, a := range u.advisories {
		if m, ok := u.matchAdvisory(a, p); ok {
			found = append(found, m)
		}
	}
	for _, answer := range []rollout.Answer{rollout.Yes, rollout.Unknown, rollout.No} {
		if i := slices.IndexFunc(found, func(m match) bool { return m.rolls == answer }); i >= 0 {
			u.matches = append(u.matches, found[i])
			return
		}
	}
}

// matchAdvisory decides whether an advisory makes the pool roll. The result is not ok if it does not
// apply.
//
// Newer HyperShift operators record a hash of each NodePool's rollout inputs (its baseline), and with
// it defer changes that are made on the management side. Operators of GenerationA lack that, and roll
// the pool at once.
func (u *upgrade) matchAdvisory(a *provider.Advisory, p *pool) (match, bool) {
	subject := p.subject
	subject.Settings = u.effectiveSettings()
	subject.Unreviewed = !u.toReviewedRelease()
	// No release that was reviewed for the advisories has that hash, so only an unreviewed one may.
	mayHashRollouts := subject.Unreviewed
	subject.LeftoverBaseline = mayHashRollouts && p.baseline == unprovenBaseline
	applies, err := a.AppliesTo(subject)
	lacksObjects := err != nil
	if !lacksObjects && !applies {
		return match{}, false
	}

	m := match{Advisory: a, pool: p, rolls: rollout.Unknown}
	mayDefer := a.ManagementSide && mayHashRollouts
	neverDefers := p.operator.Value == nodepool.GenerationA
	m.needsTwoSteps = a.ManagementSide && subject.LeftoverBaseline
	switch {
	case mayDefer && p.baseline == currentBaseline:
		m.rolls = rollout.No
	case m.needsTwoSteps && !neverDefers:
		m.missing = missingHashFormula
	case lacksObjects:
		m.missing = missingPoolObjects
	case u.relevance(a) == ifRunningIsOld:
		m.missing = missingRunningVersion
	case a.Effect == provider.Unknown: // the advisory itself does not know
	case a.ManagementSide && !neverDefers:
		m.missing = missingOperatorGeneration
	default:
		m.rolls = rollout.Yes
	}
	return m, true
}

// effectiveSettings names the controller's settings, except those that an empty value leaves unset.
func (u *upgrade) effectiveSettings() []string {
	var names []string
	for name, setting := range u.settings {
		if setting.Value != "" || !u.Controller.HasAdvisoryFor(name) {
			names = append(names, name)
		}
	}
	return names
}

// advisoriesForUnseenPools returns the advisories that must fail the gate although no pool matches them.
// A hosted service, for example, has its operator in git, but none of its customers' NodePools. A changed
// setting with an advisory then always counts. A new release counts only if the user can avoid the problem:
// a later release fixes it, and no distribution dictates the version.
func (u *upgrade) advisoriesForUnseenPools(inputHasPools bool) []*provider.Advisory {
	var out []*provider.Advisory
	for _, a := range u.advisories {
		isAvoidableRelease := len(a.Fixed) > 0 && !u.isBundled
		settingWithoutPools := a.Setting != "" && len(u.pools) == 0
		releaseWithoutPools := isAvoidableRelease && !inputHasPools
		if settingWithoutPools || releaseWithoutPools {
			out = append(out, a)
		}
	}
	return out
}

// WhyVerdictNeeded says why the change of a controller's object must not pass silently: the release or
// setting is known to replace machines, and no pool is visible. It returns "" for any other object.
func (a Assessment) WhyVerdictNeeded(object model.Reference) string {
	for _, u := range a.upgrades {
		if len(u.unseen) == 0 || !u.comesFrom(object) {
			continue
		}

		advisory := u.unseen[0]
		if advisory.Setting != "" {
			return "the change edits " + advisory.Setting + " of " + u.Controller.Name + ", which can replace machines, but no pool was found to check"
		}
		return u.String() + ", which can replace machines (advisory " + advisory.ID + "), but no pool was found to check"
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

// Verdicts returns a verdict for each pool and change that rolls it, or may. Amend merges one into the
// pool's own verdict.
func (a Assessment) Verdicts() []rollout.Rollout {
	var out []rollout.Rollout
	for _, u := range a.upgrades {
		for _, m := range u.matches {
			if m.rolls == rollout.No {
				continue
			}
			r := m.pool.verdict
			r.Rolls, r.Upgrade, r.Because = m.rolls, u.identity(), []rollout.Cause{u.cause(m.Advisory)}
			if r.Rolls != rollout.Yes {
				r.How = ""
			}
			out = append(out, r)
		}
	}
	return out
}

// cause presents the upgrade as an edited field. Baselines store its Path and Via, so set Field to show
// other words.
func (u upgrade) cause(a *provider.Advisory) rollout.Cause {
	c := rollout.Cause{Path: "controller " + u.Controller.Name, Via: []string{"advisory " + a.ID}}
	if a.Setting != "" {
		c.Path += " " + a.Setting
	} else if !u.To.IsZero() {
		c.From, c.To = u.From.String(), u.To.String()
	}
	if u.Object != nil {
		c.Position = u.Object.At(u.Field)
	}
	return c
}

// WithoutUpgrade returns the verdict that the pool would have without the upgrade.
func WithoutUpgrade(upgrade rollout.Rollout) rollout.Rollout {
	upgrade.Rolls, upgrade.How, upgrade.Upgrade, upgrade.Because = rollout.No, "", "", nil
	return upgrade
}

// Amend merges the verdict of an upgrade into that of the pool's own change. The result is never less
// strict.
func Amend(poolVerdict verdict.Pool, upgradeVerdict rollout.Rollout) {
	if poolVerdict.Rolls == rollout.Refused || poolVerdict.How == rollout.Deleted {
		return
	}
	revision := verdict.Revision{Rolls: poolVerdict.Rolls, How: poolVerdict.How, Reason: reasonOf(upgradeVerdict), Edits: upgradeVerdict.Because, Additional: true}
	if poolVerdict.UnderWay { // the upgrade replaces the new machines, too
		revision.Rolls, revision.How = rollout.No, ""
		poolVerdict.Why, poolVerdict.WhyKey, poolVerdict.UnderWay = "", "", false
	}
	switch {
	case upgradeVerdict.Rolls == rollout.Yes:
		revision.Rolls, revision.How = rollout.Yes, upgradeVerdict.How
		if poolVerdict.Machines == nil || upgradeVerdict.Machines != nil && *upgradeVerdict.Machines > *poolVerdict.Machines {
			poolVerdict.Machines = upgradeVerdict.Machines // the pool's own change may replace only some
		}
	case revision.Rolls == rollout.No:
		revision.Rolls = rollout.Unknown
	}
	poolVerdict.Revise(revision)
	poolVerdict.Because = slices.Concat(poolVerdict.Because, upgradeVerdict.Because) // pools may share their causes
	poolVerdict.Upgrade += upgradeVerdict.Upgrade + ";"
}

func reasonOf(upgrade rollout.Rollout) wording.Reason {
	cause := wording.New(upgrade.CauseKey(), upgrade.Cause())
	if len(upgrade.Because) == 0 {
		return cause
	}
	return wording.Format("%s (%s)", "%s (%s)", cause, upgrade.Because[0].Via[0])
}
