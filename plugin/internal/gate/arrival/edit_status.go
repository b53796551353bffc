package arrival

import (
	"context"
	"errors"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// needsComparing reports whether an edit is still compared with the cluster. An applied edit may yet be
// undone. For a created object, that is checked only where it costs no extra request.
func (p *poll) needsComparing(e *edit) bool {
	progress := p.follower.progressOf(e)
	if e.created {
		return progress.status == awaited || isListedInSnapshot(e.ref.GroupKind) || p.differsFromFiles(e)
	}
	return progress.status != overtakenUnseen
}

// compareEdits fetches the edited objects, and updates the status and delay of each edit.
func (p *poll) compareEdits(ctx context.Context) error {
	var toCompare []*edit
	var refs []model.Reference
	versions := map[model.GroupKind]string{}
	for _, e := range p.follower.plan.edits() {
		if !p.needsComparing(e) {
			continue
		}
		toCompare = append(toCompare, e)
		if !isListedInSnapshot(e.ref.GroupKind) {
			refs = append(refs, e.ref)
			versions[e.ref.GroupKind] = e.version
		}
	}
	for _, pool := range p.follower.plan.Pools {
		if pool.isNodeConfig() && p.follower.started.IsZero() {
			refs = append(refs, pool.Definition) // its presence shows that this is the right cluster
		}
	}

	var err error
	if p.fetched, err = p.input.Fetch(ctx, lists.Distinct(refs), versions); err != nil {
		return err
	}
	if refused := p.fetched.Problems(); len(refused) > 0 {
		return fmt.Errorf("%s: grant the role in gitops/rbac/wait.yaml", refused[0].Message)
	}

	for _, e := range toCompare {
		err := p.compareEdit(ctx, e)
		switch {
		case errors.Is(err, errStatusPending):
			p.delays[e] = notArrived(e.ref, "NotApplied", err.Error())
		case errors.Is(err, ErrOutOfTime):
			p.delays[e] = notArrived(e.ref, "NotApplied", "the change is not applied yet, as far as wait can tell: "+err.Error())
		case err != nil:
			return err
		}

		if p.follower.progressOf(e).status == rolledBack {
			p.delays[e] = notArrived(e.ref, "RolledBack", "the change was rolled back")
			p.result.RolledBack = append(p.result.RolledBack, displayName(e.ref)+": "+p.follower.progressOf(e).rollbackReason)
		}
		if p.differsFromFiles(e) {
			p.result.Differences = append(p.result.Differences, displayName(e.ref)+" differs from its manifest in "+p.follower.progressOf(e).lastSeen.describeFields(hasOldValue, hasOtherValue))
		}
	}
	return nil
}

// differsFromFiles reports whether an object lacks values of its manifest. That is reported only for a
// plan without a base, in which an object has arrived once it exists.
func (p *poll) differsFromFiles(e *edit) bool {
	return p.follower.plan.withoutBase && !p.follower.progressOf(e).lastSeen.allFields(hasNewValue)
}

func (p *poll) compareAbsent(ctx context.Context, e *edit) error {
	progress := p.follower.progressOf(e)
	if e.created && progress.status == applied {
		if err := p.compareVanished(ctx, e); err != nil {
			return err
		}
	}
	if progress.status == awaited {
		p.delays[e] = notArrived(e.ref, "NotCreated", "it does not exist yet")
	}
	return nil
}

func (p *poll) compareEdit(ctx context.Context, e *edit) error {
	live := p.find(e.ref)
	if live == nil {
		return p.compareAbsent(ctx, e)
	}
	if e.created && p.follower.progressOf(e).status == applied && !p.follower.plan.withoutBase {
		return nil
	}

	if converted := normalized(live, p.follower.schemas); converted != nil {
		live = converted
	}
	current, err := p.follower.resolveDefaults(ctx, e.observe(live))
	if err != nil {
		return err
	}

	progress := p.follower.progressOf(e)
	seenBefore := progress.seen
	progress.observe(current, p.follower.history.Head.Time)

	switch {
	case current.allFields(hasNewValue):
		if !seenBefore && current.unchangedSince(p.follower.history.Head.Time.Add(-clockSkew)) {
			p.note("%s already had the new value of %s before the commit, so wait cannot see the sync and waits only for healthy pools", displayName(e.ref), current.describeFields(hasNewValue))
		}
	case e.created:
		p.compareCreated(current)
	case progress.status != awaited:
		return p.compareLostValues(ctx, current)
	case current.allFields(hasOldValue):
		return p.compareWithOldValues(ctx, current)
	default:
		return p.compareMixedValues(ctx, current)
	}
	return nil
}

func (p *poll) note(format string, args ...any) {
	p.result.Notes = append(p.result.Notes, fmt.Sprintf(format, args...))
}

// compareCreated handles a created object that lacks some of its values. Controllers and webhooks
// rewrite fields of new objects, so it is awaited only if it existed before the commit.
func (p *poll) compareCreated(current observation) {
	e := current.edit
	progress := p.follower.progressOf(e)
	if current.predates(p.follower.history.Head.Time) {
		p.delays[e] = notArrived(e.ref, "NotApplied", "the object existed before the commit that adds its manifest, and still lacks the new value of "+current.describeFields(hasOldValue, hasOtherValue))
		return
	}
	progress.status = applied
	progress.lastSeen = current
}

func (p *poll) compareWithOldValues(ctx context.Context, current observation) error {
	revert, found, err := p.follower.revertOf(ctx, current)
	if err != nil {
		return err
	}

	d := notApplied(current)
	if found {
		d.Message += ", or the later commit " + shortID(revert) + " has reverted the change; run wait for the later push instead"
	}
	p.delays[current.edit] = d
	return nil
}

// compareMixedValues handles an object that has neither all old nor all new values.
func (p *poll) compareMixedValues(ctx context.Context, current observation) error {
	e := current.edit
	progress := p.follower.progressOf(e)
	position, err := p.follower.locate(ctx, current, progress.firstSeen)
	switch {
	case err != nil:
		return err
	case position.direction == ahead:
		progress.status = overtakenUnseen
		p.note("%s has %s, because a later change has overtaken this change (%s); wait now waits only for healthy pools", displayName(e.ref), current.describeDifference(), position.why)
	case position.direction == undecided, current.anyField(hasOtherValue):
		p.delays[e] = notArrived(e.ref, "NotApplied", fmt.Sprintf("the change is not applied yet, as far as wait can tell: the object has %s, and %s", current.describeDifference(), position.why))
	default:
		p.delays[e] = notApplied(current)
	}
	return nil
}

func notApplied(s observation) propagation.Delay {
	return notArrived(s.edit.ref, "NotApplied", "the change of "+s.describeFields(hasOldValue)+" is not applied yet")
}

func notArrived(ref model.Reference, reason, message string) propagation.Delay {
	return propagation.Delay{Stage: propagation.Unseen, Object: ref.Kind + "/" + ref.Name, Reason: reason, Message: message}
}
