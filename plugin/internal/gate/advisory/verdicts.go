package advisory

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Verdicts returns a verdict for each pool that a controller upgrade rolls, or may roll. The same pull request
// may also edit the pool, which gives it a verdict of its own. Amend merges the two.
func (a Assessment) Verdicts() []rollout.Rollout {
	var out []rollout.Rollout
	for _, u := range a.upgrades {
		for _, m := range u.matches {
			if m.rolls == rollout.No {
				continue
			}
			r := m.pool.verdict
			r.Rolls = m.rolls
			r.Upgrade = u.identity()
			r.Because = []rollout.Cause{u.cause(m.Advisory)}
			if r.Rolls != rollout.Yes {
				r.How = "" // only a certain rollout names its strategy
			}
			out = append(out, r)
		}
	}
	return out
}

// FormerUpgrade translates the Upgrade of a verdict into the text that approvals of v0.11.0 have for it.
func (a Assessment) FormerUpgrade(identities string) string {
	for _, u := range a.upgrades {
		if u.formerIdentity != "" {
			identities = strings.ReplaceAll(identities, u.identity(), u.formerIdentity)
		}
	}
	return identities
}

// cause presents the upgrade as if it were an edited field of the pool. Users' files of accepted findings store
// Path and Via, so their words must not change.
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

// Amend merges the verdict of a controller upgrade into that of the pool's own edits. The stricter answer wins:
// Yes over Unknown over No. own wraps a pointer, so the caller's verdict is modified.
func Amend(own verdict.Pool, ofUpgrade rollout.Rollout) {
	if own.Rolls == rollout.Refused || own.How == rollout.Deleted {
		return
	}
	rolls, how := own.Rolls, own.How
	if own.UnderWay {
		// That rollout began before this change. The upgrade replaces its new machines too, so it alone decides.
		rolls, how = rollout.No, ""
		own.Why, own.WhyKey, own.UnderWay = "", "", false
	}

	switch {
	case ofUpgrade.Rolls == rollout.Yes:
		rolls, how = rollout.Yes, ofUpgrade.How
		own.Machines = largerCount(own.Machines, ofUpgrade.Machines) // the pool's own edits may replace only some
	case rolls == rollout.No:
		rolls = rollout.Unknown
	}
	own.Revise(verdict.Revision{
		Rolls: rolls, How: how, Reason: reasonOf(ofUpgrade), Edits: ofUpgrade.Because,
		Additional: true, // keep the reasons that the pool's own edits gave
	})
	own.Because = slices.Concat(own.Because, ofUpgrade.Because) // not append, since pools may share the slice
	own.Upgrade += ofUpgrade.Upgrade + ";"                      // an approval of the pool must cover each upgrade
}

// largerCount returns the larger of two counts, of which nil is unknown.
func largerCount(a, b *int) *int {
	if a == nil || b != nil && *b > *a {
		return b
	}
	return a
}

// reasonOf returns the cause of an upgrade's verdict, followed by its advisory. Such a text has two forms: a key
// that users store and that never changes, and the sentence that reports show.
func reasonOf(upgrade rollout.Rollout) wording.Reason {
	cause := wording.New(upgrade.CauseKey(), upgrade.Cause())
	if len(upgrade.Because) == 0 {
		return cause
	}
	advisoryName := upgrade.Because[0].Via[0]
	return wording.Format("%s (%s)", "%s (%s)", cause, advisoryName) // the key and the sentence have the same layout
}
