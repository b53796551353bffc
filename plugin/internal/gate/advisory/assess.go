package advisory

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Input is the changes of controllers with the pools that they find.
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
	// Resize is that of rollout.Input.
	Resize func(*rollout.Rollout)
	// Gates are the feature gates of Cluster API.
	Gates      map[string]bool
	Parameters nodepool.Parameters
}

// Assessment is what the changes do to the pools.
type Assessment struct{ upgrades []upgrade }

// upgrade is a change with the pools of its controller.
type upgrade struct {
	Change
	pools []*pool
	// advisories are those about the change, also if they match no pool.
	advisories []*provider.Advisory
	matches    []match
	stranded   []stranded
	// mayLackPools is true if the input shows no pool at all, although some may exist.
	mayLackPools bool
}

// match is an advisory that is, or may be, about a pool.
type match struct {
	*provider.Advisory
	pool *pool
	// rolls is No if the operator defers the rollout.
	rolls rollout.Answer
	// lacks says which evidence would make an unknown answer certain, if any would.
	lacks evidence
	// needsTwoSteps is true if the pool's baseline may meet another hash formula.
	needsTwoSteps bool
}

// evidence is something that the input does not show, with the way to supply it.
type evidence struct{ what, how string }

var (
	runningVersion = evidence{"the running version is unknown", "add the controller's Deployment to the input, or give --controllers"}
	poolObjects    = evidence{"the input lacks the objects that tell", "use the live cluster, or a dump with the pool's Machines and the objects that they refer to"}
	generation     = evidence{"the input does not show whether the operator defers management-side changes", "use the live cluster or a dump"}
	formula        = evidence{"the pool's rollout baseline may be left over from an operator with another hash formula", twoSteps}
)

// Assess applies the advisories.
func Assess(in Input) Assessment {
	var out Assessment
	if len(in.Changes) == 0 {
		return out
	}
	existing := existingPools(in)
	for _, c := range in.Changes {
		u := upgrade{Change: c, stranded: strandedBy(c, in), mayLackPools: !in.Complete && len(existing) == 0}
		for _, a := range c.Controller.Advisories {
			if c.relevance(a) != irrelevant {
				u.advisories = append(u.advisories, a)
			}
		}
		for _, p := range existing {
			if c.Controller.ManagesAny(p.subject.Kinds) {
				u.add(p)
			}
		}
		out.upgrades = append(out.upgrades, u)
	}
	return out
}

// add records a pool, with the advisory that is most certain about it.
func (u *upgrade) add(p *pool) {
	u.pools = append(u.pools, p)
	if p.manual {
		return
	}
	var found []match
	for _, a := range u.advisories {
		if m, ok := u.match(a, p); ok {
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

func (u *upgrade) match(a *provider.Advisory, p *pool) (match, bool) {
	subject := p.subject
	subject.Settings = slices.Collect(maps.Keys(u.settings))
	subject.Unreviewed = !u.toReviewedRelease()
	// No release that the advisories cover has a rollout hash.
	mayHashRollouts := subject.Unreviewed
	subject.LeftoverBaseline = mayHashRollouts && p.baseline == unprovenBaseline
	holds, err := a.Holds(subject)
	if err == nil && !holds {
		return match{}, false
	}
	m := match{Advisory: a, pool: p, rolls: rollout.Unknown}
	mayDefer := a.ManagementSide && mayHashRollouts
	m.needsTwoSteps = a.ManagementSide && subject.LeftoverBaseline
	switch {
	case mayDefer && p.baseline == currentBaseline:
		m.rolls = rollout.No
	case m.needsTwoSteps && p.operator.Value != nodepool.GenerationA:
		m.lacks = formula
	case err != nil:
		m.lacks = poolObjects
	case u.relevance(a) == ifRunningIsOld:
		m.lacks = runningVersion
	case a.Effect == provider.Unknown:
	case a.ManagementSide && p.operator.Value != nodepool.GenerationA:
		m.lacks = generation
	default:
		m.rolls = rollout.Yes
	}
	return m, true
}

// unseen are the advisories that name a better release, if the pools are kept elsewhere.
func (u upgrade) unseen() []*provider.Advisory {
	if !u.mayLackPools {
		return nil
	}
	return lists.Filter(u.advisories, func(a *provider.Advisory) bool { return len(a.Fixed) > 0 })
}

// Unaccounted says why the change of an object must not pass without a verdict: a release
// is known to replace machines, and no pool is visible. It is empty for any other.
func (a Assessment) Unaccounted(object model.Reference) string {
	for _, u := range a.upgrades {
		if unseen := u.unseen(); len(unseen) > 0 && u.Object != nil && u.Object.Reference() == object {
			return u.String() + ", which advisory " + unseen[0].ID + " is about, and no pool was found"
		}
	}
	return ""
}

// Rolls reports whether the change of an object rolls a pool, or may.
func (a Assessment) Rolls(object model.Reference) bool {
	return slices.ContainsFunc(a.upgrades, func(u upgrade) bool {
		asks := u.Object != nil && u.Object.Reference() == object
		return asks && slices.ContainsFunc(u.matches, func(m match) bool { return m.rolls != rollout.No })
	})
}

// Verdicts are those of the pools that roll, or may: one for each pool and change.
// Amend joins one with what is already known about its pool.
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

// Unchanged is the verdict about the pool of an upgrade without that upgrade.
func Unchanged(upgrade rollout.Rollout) rollout.Rollout {
	upgrade.Rolls, upgrade.How, upgrade.Upgrade, upgrade.Because = rollout.No, "", "", nil
	return upgrade
}

// Amend adds the verdict of an upgrade to that of the pool's own change. It never makes
// that less strict.
func Amend(own verdict.Pool, upgrade rollout.Rollout) {
	if own.Rolls == rollout.Refused || own.How == rollout.Deleted {
		return
	}
	to := verdict.Revision{Rolls: own.Rolls, How: own.How, Reason: reasonOf(upgrade), Additional: true}
	if own.UnderWay { // the upgrade replaces the new machines, too
		to.Rolls, to.How = rollout.No, ""
		own.Why, own.UnderWay = "", false
	}
	switch {
	case upgrade.Rolls == rollout.Yes:
		to.Rolls, to.How = rollout.Yes, upgrade.How
		if own.Machines == nil || upgrade.Machines != nil && *upgrade.Machines > *own.Machines {
			own.Machines = upgrade.Machines // the pool's own change may replace only some
		}
	case to.Rolls == rollout.No:
		to.Rolls = rollout.Unknown
	}
	own.Revise(to)
	own.Because = slices.Concat(own.Because, upgrade.Because) // pools may share their causes
	own.Upgrade += upgrade.Upgrade + ";"
}

// reasonOf names the upgrade and its advisory.
func reasonOf(upgrade rollout.Rollout) string {
	if len(upgrade.Because) == 0 {
		return upgrade.Cause()
	}
	return upgrade.Cause() + " (" + upgrade.Because[0].Via[0] + ")"
}
