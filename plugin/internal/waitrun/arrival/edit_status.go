package arrival

import (
	"context"
	"errors"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// compareEdits compares each object that the commit edits with the cluster. It records in p.delays why an
// edit is still waited for, and moves its status on:
//
//	awaited -> applied               Every edited field has its new value.
//	awaited -> supersededBeforeSeen  The object already has the values of a later commit.
//	applied -> appliedThenChanged    A later commit, a person or an autoscaler has replaced a new value.
//	applied -> rolledBack            Earlier values are back, although no commit restores them.
//
// If the commit edits a field from A to B, the live field has the old value A, the new value B, or a third one.
func (p *poll) compareEdits(ctx context.Context) error {
	edits := lists.Filter(p.follower.plan.edits(), p.needsComparing)
	var err error
	if p.fetched, err = p.fetchEditedObjects(ctx, edits); err != nil {
		return err
	}

	for _, e := range edits {
		err := p.compareEdit(ctx, e)
		switch {
		case errors.Is(err, errStatusPending): // the next poll decides
			p.delays[e] = notArrived(e.ref, "NotApplied", err.Error())
		case errors.Is(err, ErrOutOfTime):
			p.delays[e] = notArrived(e.ref, "NotApplied", "the change is not applied yet, as far as wait can tell: "+err.Error())
		case err != nil:
			return err
		}

		progress := p.follower.progressOf(e)
		if progress.status == rolledBack {
			p.delays[e] = notArrived(e.ref, "RolledBack", "the change was rolled back")
			p.result.RolledBack = append(p.result.RolledBack, displayName(e.ref)+": "+progress.rollbackReason)
		}
	}
	return nil
}

func (p *poll) compareEdit(ctx context.Context, e *edit) error {
	live := p.find(e.ref)
	if live == nil {
		return p.handleAbsentObject(ctx, e)
	}
	if e.created && p.follower.progressOf(e).status == applied {
		return nil // controllers may rewrite a new object, so it only has to go on existing
	}

	// Neither another API version nor the default of a removed field may look like a difference.
	if converted := normalized(live, p.follower.schemas); converted != nil {
		live = converted
	}
	current, err := p.follower.resolveDefaults(ctx, e.observe(live))
	if err != nil {
		return err
	}

	progress := p.follower.progressOf(e)
	seenBefore := progress.seen
	progress.observe(current, p.commitTime()) // sets the status applied, if all values are new

	switch {
	case current.allFields(hasNewValue):
		if !seenBefore && current.hadValuesBefore(p.commitTime()) {
			p.note("%s already had the new value of %s before the commit, so wait cannot see the sync and waits only for healthy pools", displayName(e.ref), current.describeFields(hasNewValue))
		}
	case e.created:
		p.handleCreatedObject(current)
	case progress.status != awaited: // an earlier poll saw all new values
		return p.handleLostValues(ctx, current)
	case current.allFields(hasOldValue):
		return p.handleOldValues(ctx, current)
	default:
		return p.handleMixedValues(ctx, current)
	}
	return nil
}

// needsComparing reports whether an edit is still compared with the cluster. An applied edit may yet be
// undone. For a created object, that is checked only where it costs no extra request.
func (p *poll) needsComparing(e *edit) bool {
	progress := p.follower.progressOf(e)
	if e.created {
		return progress.status == awaited || isListedInSnapshot(e.ref.GroupKind)
	}
	return progress.status != supersededBeforeSeen
}

// fetchEditedObjects reads the objects that the poll has not listed already, such as templates and ConfigMaps.
func (p *poll) fetchEditedObjects(ctx context.Context, edits []*edit) (*model.Snapshot, error) {
	var refs []model.Reference
	versions := map[model.GroupKind]string{}
	for _, e := range edits {
		if !isListedInSnapshot(e.ref.GroupKind) {
			refs = append(refs, e.ref)
			versions[e.ref.GroupKind] = e.version
		}
	}
	// An entry of the plan may stand for all NodePools that use a ConfigMap. It has no pool to look for, so the
	// first poll looks for the ConfigMap, to see that this is the right cluster.
	for _, pool := range p.follower.plan.Pools {
		if pool.standsForConfigMapUsers() && p.isFirst() {
			refs = append(refs, pool.Definition)
		}
	}

	fetched, err := p.input.Fetch(ctx, lists.Distinct(refs), versions)
	if err != nil {
		return nil, err
	}
	if refused := fetched.Problems(); len(refused) > 0 {
		return nil, fmt.Errorf("%s: grant the role in gitops/rbac/wait.yaml", refused[0].Message)
	}
	return fetched, nil
}

func (p *poll) handleAbsentObject(ctx context.Context, e *edit) error {
	progress := p.follower.progressOf(e)
	if e.created && progress.status == applied {
		if err := p.handleVanishedObject(ctx, e); err != nil {
			return err
		}
	}
	if progress.status == awaited {
		p.delays[e] = notArrived(e.ref, "NotCreated", "it does not exist yet")
	}
	return nil
}

func (p *poll) note(format string, args ...any) {
	p.result.Notes = append(p.result.Notes, fmt.Sprintf(format, args...))
}

// handleCreatedObject handles a created object that lacks some of its values. Controllers and webhooks
// rewrite fields of new objects, so it is awaited only if it existed before the commit.
func (p *poll) handleCreatedObject(current observation) {
	e := current.edit
	progress := p.follower.progressOf(e)
	if current.notAppliedSince(p.commitTime()) {
		p.delays[e] = notArrived(e.ref, "NotApplied", "the object existed before the commit that adds its manifest, and still lacks the new value of "+current.describeFields(hasOldValue, hasThirdValue))
		return
	}
	progress.status = applied
	progress.lastSeen = current
}

func (p *poll) handleOldValues(ctx context.Context, current observation) error {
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

// handleMixedValues handles an object that has neither all old nor all new values.
func (p *poll) handleMixedValues(ctx context.Context, current observation) error {
	e := current.edit
	progress := p.follower.progressOf(e)
	position, err := p.follower.locate(ctx, current, progress.firstSeen)
	switch {
	case err != nil:
		return err
	case position.direction == ahead:
		progress.status = supersededBeforeSeen
		p.note("%s has %s, because a later change has overtaken this change (%s); wait now waits only for healthy pools", displayName(e.ref), current.describeDifference(), position.why)
	case position.direction == undecided, current.anyField(hasThirdValue):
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
