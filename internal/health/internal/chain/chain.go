package chain

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// maxDepth ends a cycle of owner references.
const maxDepth = 6

// Reader builds cause chains. A chain follows an object down to the objects that it names or owns, and
// quotes the worst thing that each reports, the deepest first. For a Metal3Machine, that can be:
//
//	BareMetalHost  its errorMessage, which is the root cause
//	Metal3Machine  its condition Ready=False
//
// Of several children, the one that explains most wins: an error beats details, which beat a bare wait.
// Timer gives the time, for ages and for expired Events.
type Reader struct{ Timer clock.Timer }

// CauseChainOf returns the chain of an object, which may be nil. Events before start are ignored.
func (r Reader) CauseChainOf(o *tree.Object, start time.Time) []Link { return r.chainOf(o, start, 0) }

// CauseChainOfChildren is CauseChainOf without the object itself.
func (r Reader) CauseChainOfChildren(o *tree.Object, start time.Time) []Link {
	return r.chainOfChildren(o, start, 0)
}

// CauseChainOrNoReason is CauseChainOf for a provider's object that is not ready. ownerCondition is its owner's
// copy of its status, such as a Machine's InfrastructureReady. If neither gives a reason, the chain is
// one link that says so.
func (r Reader) CauseChainOrNoReason(o *tree.Object, ownerCondition tree.Condition, start time.Time) []Link {
	links := r.CauseChainOf(o, start)
	if len(links) > 0 || o == nil {
		return links
	}

	if ownerCondition.Type == "" || conditions.HasGenericReason(ownerCondition) {
		return []Link{r.NoReasonLink(deepestUnfinished(o))}
	}
	return nil
}

// deepestUnfinished returns the deepest object in the subtree that is known not to be provisioned.
func deepestUnfinished(o *tree.Object) *tree.Object {
	deepest := o
	for _, part := range o.Subtree() {
		state := tree.HostState(part.Object)
		bareMetalHostIsBusy := state != "" && !strings.HasSuffix(state, "provisioned")
		if bareMetalHostIsBusy || part.ReportsNotProvisioned() {
			deepest = part
		}
	}
	return deepest
}

func (r Reader) chainOf(o *tree.Object, start time.Time, depth int) []Link {
	if o == nil || depth == maxDepth {
		return nil
	}

	deeper := MoreSignificant(exhaustedIPPoolChain(o.AddressPool), r.chainOfChildren(o, start, depth))
	ownLink, found := r.mostSevereStatus(o, start)
	if !found {
		return deeper
	}
	if ownLink.Significance == ReportsError && !RootCauseIsAtLeast(deeper, ReportsDetails) {
		return []Link{ownLink} // its children only wait for it
	}
	return append(deeper, ownLink)
}

func (r Reader) chainOfChildren(o *tree.Object, start time.Time, depth int) []Link {
	var best []Link
	for _, child := range o.Children {
		links := r.chainOf(child, start, depth+1)
		if len(links) == 0 && isUnservedClaim(child) {
			links = []Link{r.NoReasonLink(child)}
		}
		best = MoreSignificant(best, links)
	}
	return best
}

// isUnservedClaim reports whether the object is a claim, such as an IPAddressClaim, that no controller
// has answered.
func isUnservedClaim(o *tree.Object) bool {
	return strings.HasSuffix(o.Kind, "Claim") && o.Find("status").Blank()
}

// mostSevereStatus returns the object's most informative failure field, condition or Warning Event.
func (r Reader) mostSevereStatus(o *tree.Object, start time.Time) (Link, bool) {
	if o.PauseAnnotation().Present() {
		message := "it is paused (annotation " + wellknown.PausedAnnotation + ")"
		return Link{Object: o.Object, Reason: "Paused", Message: message, Significance: ReportsError}, true
	}

	link, found := failureOrCondition(o)
	if o.Deleting {
		link = r.linkForDeleting(o, link)
		found = true
	}
	if !found {
		// An Event from before the object's last change is probably resolved.
		return r.LatestWarning(o, timestamps.Latest(start, tree.LastActivity(o)))
	}

	// The condition of a BareMetalHost can date from an earlier state, so add the present state.
	if state := tree.HostState(o.Object); state != "" && link.Significance < ReportsError {
		link.appendFact("its state is " + Sanitize(state))
	}
	return r.WithWarning(o, link), true
}

func failureOrCondition(o *tree.Object) (Link, bool) {
	failure, fails := FailureOf(o)
	if len(o.AbnormalConditions()) == 0 || failure.Significance == ReportsError {
		return failure, fails
	}

	condition := ConditionLink(o.Object, MostInformative(o.AbnormalConditions()))
	if condition.Significance >= failure.Significance {
		return condition, true
	}
	return failure, true
}

// linkForDeleting describes the pending deletion. It keeps what the object reported only if that is a
// failure, or the only explanation given since the deletion began.
func (r Reader) linkForDeleting(o *tree.Object, reported Link) Link {
	explainedSinceDeletion := reported.Significance == ReportsDetails && reported.Since.After(o.DeletedAt)
	isOnlyExplanation := explainedSinceDeletion && !slices.ContainsFunc(o.Conditions(), explainsDeletion)
	if reported.Significance != ReportsError && !isOnlyExplanation {
		return ConditionLink(o.Object, r.PendingDeletion(o))
	}

	reported.appendFact("it has been deleting for " + r.Age(o.DeletedAt) + HeldByFinalizers(o.Object))
	return reported
}
