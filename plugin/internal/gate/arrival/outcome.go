package arrival

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// outcome says whether an edit is still waited for.
type outcome int

const (
	awaited outcome = iota
	applied
	overtaken
	// superseded edits were applied, and have lost a new value since.
	superseded
	// rolledBack edits were applied, and undone without a commit.
	rolledBack
)

// isOpen reports whether an edit is still compared. One that is applied may yet be taken back.
// For an added object, that is followed only where it costs no request.
func (p *pass) isOpen(e *edit) bool {
	if e.created {
		return p.outcomes[e] == awaited || listed(e.ref.GroupKind) || p.differsFromFiles(e)
	}
	return p.outcomes[e] != overtaken
}

func (p *pass) compareEdits(ctx context.Context) error {
	var open []*edit
	var refs []model.Reference
	versions := map[model.GroupKind]string{}
	for _, e := range p.plan.edits() {
		if !p.isOpen(e) {
			continue
		}
		open = append(open, e)
		if !listed(e.ref.GroupKind) {
			refs = append(refs, e.ref)
			versions[e.ref.GroupKind] = e.version
		}
	}
	for _, pool := range p.plan.Pools {
		if pool.isNodeConfig() && p.started.IsZero() {
			refs = append(refs, pool.Definition) // a sign of the right cluster, even if it cannot be compared
		}
	}

	var err error
	if p.fetched, err = p.Fetch(ctx, lists.Distinct(refs), versions); err != nil {
		return err
	}
	if refused := p.fetched.Problems(); len(refused) > 0 {
		return fmt.Errorf("%s: grant the role in gitops/rbac/wait.yaml", refused[0].Message)
	}
	for _, e := range open {
		err := p.compare(ctx, e)
		switch {
		case errors.Is(err, errStatusPending):
			p.delays[e] = notArrived(e.ref, "NotApplied", err.Error())
		case errors.Is(err, ErrOutOfTime):
			p.delays[e] = notArrived(e.ref, "NotApplied", "the change is not applied yet, as far as can be told: "+err.Error())
		case err != nil:
			return err
		}

		if p.outcomes[e] == rolledBack {
			p.delays[e] = notArrived(e.ref, "RolledBack", "the change was rolled back")
			p.RolledBack = append(p.RolledBack, title(e.ref)+": "+p.rollbacks[e])
		}
		if p.differsFromFiles(e) {
			p.Differences = append(p.Differences, title(e.ref)+" has another value of "+p.last[e].paths(pending, neither))
		}
	}
	return nil
}

// differsFromFiles is for a plan without a base, in which an object has arrived once it exists.
func (p *pass) differsFromFiles(e *edit) bool {
	return p.plan.withoutBase && !p.last[e].all(arrived)
}

// compareAbsent is for an edited object that does not exist.
func (p *pass) compareAbsent(ctx context.Context, e *edit) error {
	if e.created && p.outcomes[e] == applied {
		if err := p.compareVanished(ctx, e); err != nil {
			return err
		}
	}
	if p.outcomes[e] == awaited {
		p.delays[e] = notArrived(e.ref, "NotCreated", "it does not exist yet")
	}
	return nil
}

func (p *pass) compare(ctx context.Context, e *edit) error {
	live := p.find(e.ref)
	if live == nil {
		return p.compareAbsent(ctx, e)
	}
	if e.created && p.outcomes[e] == applied && !p.plan.withoutBase {
		return nil
	}
	if converted := stored(live, p.schemas); converted != nil {
		live = converted
	}
	now, err := p.resolveDefaults(ctx, e.sight(live))
	if err != nil {
		return err
	}
	_, seenBefore := p.first[e]
	if !seenBefore {
		p.first[e] = now
	}

	// A tool that has yet to apply the base undoes new values that were there ahead of it.
	if p.outcomes[e] == applied && p.last[e].arrivedWithoutSync(p.history.Head.Time) {
		p.outcomes[e] = awaited
	}

	switch {
	case now.all(arrived):
		p.outcomes[e] = applied
		p.last[e] = now
		delete(p.lostAt, e)
		if !seenBefore && now.unchangedSince(p.history.Head.Time.Add(-clockSkew)) {
			p.note("%s had the new value of %s before the commit: its sync cannot be seen, so only the health is waited for", title(e.ref), now.paths(arrived))
		}
	case e.created:
		p.compareCreated(now)
	case p.outcomes[e] != awaited:
		return p.compareLost(ctx, now)
	case now.all(pending):
		return p.compareAtBase(ctx, now)
	default:
		return p.compareElsewhere(ctx, now)
	}
	return nil
}

func (p *pass) note(format string, args ...any) {
	p.Notes = append(p.Notes, fmt.Sprintf(format, args...))
}

// compareCreated is for an added object that lacks some of its values. Controllers and webhooks
// rewrite fields of new objects, so that counts only for one that was there before the commit.
func (p *pass) compareCreated(now sighting) {
	e := now.edit
	if now.predates(p.history.Head.Time) {
		p.delays[e] = notArrived(e.ref, "NotApplied", "it is older than the commit that adds it, and lacks the new value of "+now.paths(pending, neither))
		return
	}
	p.outcomes[e] = applied
	p.last[e] = now
}

// compareAtBase is for an object that has all of its old values.
func (p *pass) compareAtBase(ctx context.Context, now sighting) error {
	revert, found, err := p.revertOf(ctx, now)
	if err != nil {
		return err
	}

	d := notApplied(now)
	if found {
		d.Message += ", or the later commit " + short(revert) + " has taken it back; wait for the later push"
	}
	p.delays[now.edit] = d
	return nil
}

// compareElsewhere is for an object that has neither side of the change as a whole.
func (p *pass) compareElsewhere(ctx context.Context, now sighting) error {
	e := now.edit
	at, err := p.locate(ctx, now, p.first[e])
	switch {
	case err != nil:
		return err
	case at.direction == ahead:
		p.outcomes[e] = overtaken
		p.note("%s has %s: the change was overtaken by a later one (%s), so only the health is waited for", title(e.ref), now.oddity(), at.why)
	case at.direction == undecided, slices.Contains(now.states, neither):
		p.delays[e] = notArrived(e.ref, "NotApplied", fmt.Sprintf("the change is not applied yet, as far as can be told: it has %s, and %s", now.oddity(), at.why))
	default:
		p.delays[e] = notApplied(now)
	}
	return nil
}

func notApplied(s sighting) propagation.Delay {
	return notArrived(s.edit.ref, "NotApplied", "the change of "+s.paths(pending)+" is not applied yet")
}

func notArrived(ref model.Reference, reason, message string) propagation.Delay {
	return propagation.Delay{Stage: propagation.Unseen, Object: ref.Kind + "/" + ref.Name, Reason: reason, Message: message}
}
