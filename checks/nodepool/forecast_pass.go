package nodepool

import (
	"fmt"
	"slices"
	"time"
)

// player runs the operator's passes in one world.
type player struct {
	*Pool
	World
	// template tells that the machine template is still to be switched.
	template bool
	// made and retired tell that the new secrets are there, and the completed ones
	// marked; rolled that nodes rolled at some time.
	made, retired, rolled bool
}

// maxPasses is more than any change takes.
const maxPasses = 6

func (p *Pool) play(w World, e Edit) *Forecast {
	pl := &player{Pool: p, World: w, template: e.Template}
	out := &Forecast{From: p.State}
	for range maxPasses {
		pass, rests := pl.pass()
		out.Passes = append(out.Passes, pass)
		if rests {
			break
		}
	}

	out.NextEdit = pl.nextEdit()
	return out
}

// pass is one pass of the operator, or the wait for the completion step; rests is
// true when nothing follows.
func (pl *player) pass() (out ForecastPass, rests bool) {
	pl.Rewrite = pl.template
	d := Decide(pl.World)
	out = ForecastPass{State: d.State, Does: pl.create(d)}
	old := pl.retire(d)
	writes := pl.writes(d)
	switch {
	case writes || pl.template:
		out.Does = append(out.Does, pl.propagate(d, writes))
	case pl.Moving || pl.unfinished():
		out.Does = append(out.Does, pl.completion())
	default:
		out.Does = append(out.Does, restText(d.State))
		rests = true
	}

	out.Does = append(out.Does, old...)
	if pl.migrating() {
		pl.Baseline = pl.Rw
	}
	return out, rests
}

// writes reports whether a propagation gate opens.
func (pl *player) writes(d Decision) bool {
	reference := ""
	if pl.D != "" {
		reference = SecretName(UserDataSecret, pl.Name, pl.D)
	}
	g := (&possibility{pl.World, d}).gates(reference, pl.Name)
	return slices.Contains([]Answer{g.Version, g.Config, g.Revert}, Yes)
}

// unfinished reports whether the pool has not recorded what is deployed.
func (pl *player) unfinished() bool {
	switch {
	case pl.versionPending():
		return true
	case pl.deployedHash() != "" && pl.deployedAhead():
		return true
	}
	return pl.dualHash() && pl.InProgress != ""
}

// create tells of the secrets of a payload that is new.
func (pl *player) create(d Decision) []string {
	isNew := !concrete(d.Effective) && d.Effective == pl.H
	if !isNew || pl.made {
		return nil
	}
	pl.made = true
	return []string{"a new token and user-data pair is written"}
}

// retire tells what becomes of the secrets of the completed hash.
func (pl *player) retire(d Decision) []string {
	retires := pl.cleanupOutdated(d.Outdated) && pl.completedHash() != d.Effective
	if !retires || pl.retired {
		return nil
	}

	pl.retired = true
	old := "the completed payload"
	if concrete(pl.C) {
		old = pl.C
	}

	when := "two hours after that reconcile"
	s, ok := pl.Secret(TokenSecret, pl.C)
	marked := ok && s.Marked
	if marked && !s.Expires.IsZero() {
		when = "at " + s.Expires.UTC().Format(time.RFC3339)
	}

	text := "the old token, of " + old + ", expires " + when
	if pl.retainsUserData() {
		return []string{text}
	}
	return []string{text + ", and its user-data is deleted"}
}

// propagate points the workload to the effective payload, switches the template, or
// both.
func (pl *player) propagate(d Decision, writes bool) string {
	only := pl.template && !writes
	given := ""
	if writes {
		abandoned := pl.deployedAhead() && pl.deployedHash() != d.Effective
		cleanedUp := abandoned && pl.Janitor
		if cleanedUp && concrete(pl.deployedHash()) {
			given = "; secret cleanup expires the secrets of " + pl.D + ", which no node gets any more"
		}

		pl.D = d.Effective
		pl.DV = pl.V
		pl.InProgress = pl.R
		if pl.Generation == GenerationC {
			pl.Target = pl.R
		}
	}

	pl.template = false
	if only && pl.UpgradeType == "InPlace" {
		return "the machine template changes: new nodes use it, and existing nodes do not roll"
	}

	pl.Moving = true
	pl.rolled = true
	text := pl.nodes("roll") + pl.how() + given
	if only {
		return "the machine template changes: " + text + ", keeping their payload"
	}
	return text
}

// completion waits for the nodes, and records what they have.
func (pl *player) completion() string {
	pl.S = pl.V
	pl.InProgress = ""
	pl.Moving = false
	pl.CompletedKey = true

	pl.C = pl.D
	if pl.Generation == GenerationA {
		pl.C = pl.H
	} else {
		pl.Baseline = pl.Rw
	}
	return "when " + pl.nodes("have it") + ", that is recorded as completed"
}

func (pl *player) how() string {
	switch {
	case pl.UpgradeType == "InPlace":
		return ", in place"
	case pl.Pool.Workload != nil && pl.Pool.Workload.OnDelete:
		return " by OnDelete, as you delete each Machine"
	}
	return " by Replace"
}

// nodes counts them, as far as the workload says how many there are.
func (pl *player) nodes(verb string) string {
	if pl.Pool.Workload == nil || pl.Pool.Workload.Counters.Desired == nil {
		return "all nodes " + verb
	}

	switch n := *pl.Pool.Workload.Counters.Desired; {
	case n == 1 && verb == "roll":
		return "1 node rolls"
	case n == 1:
		return "the node has it"
	case verb == "roll":
		return fmt.Sprintf("%d nodes roll", n)
	default:
		return fmt.Sprintf("all %d nodes %s", n, verb)
	}
}

func restText(s State) string {
	switch s {
	case ManagementDrift, CompletedDrift:
		return "no node rolls: the management-side change is deferred until the next rollout"
	}
	return "nothing is left to do"
}

func (pl *player) nextEdit() string {
	if !pl.rolled {
		return "at any time"
	}
	return "after the NodePool has recorded the completion: an earlier edit that rolls nodes supersedes this rollout, and the new nodes roll again"
}
