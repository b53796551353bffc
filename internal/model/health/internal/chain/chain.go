package chain

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// maxDepth ends a cycle of owner references.
const maxDepth = 6

// Reader makes chains at one moment, which it needs for ages and for Events that expire.
type Reader struct{ Timer clock.Timer }

// From lists what an object, which may be nil, and those behind it report. Events count from
// the start of the step.
func (r Reader) From(o *tree.Object, start time.Time) []Link { return r.from(o, start, 0) }

// FromChildren is From without the object itself.
func (r Reader) FromChildren(o *tree.Object, start time.Time) []Link {
	return r.fromChildren(o, start, 0)
}

// FromResponsible is From for the object that is responsible for a step. If it says nothing,
// and the condition that mirrors it has no provider's words either, its silence is the answer.
func (r Reader) FromResponsible(o *tree.Object, mirror tree.Condition, start time.Time) []Link {
	links := r.From(o, start)
	if len(links) > 0 || o == nil {
		return links
	}

	if mirror.Type == "" || mirror.Generic() {
		return []Link{r.Silence(deepestUnfinished(o))}
	}
	return nil
}

// deepestUnfinished is the last object behind another whose result is known to be missing.
func deepestUnfinished(o *tree.Object) *tree.Object {
	deepest := o
	for _, part := range o.Subtree() {
		state := tree.HostState(part.Object)
		hostAtWork := state != "" && !strings.HasSuffix(state, "provisioned")
		if hostAtWork || part.DeniesResult() {
			deepest = part
		}
	}
	return deepest
}

func (r Reader) from(o *tree.Object, start time.Time, depth int) []Link {
	if o == nil || depth == maxDepth {
		return nil
	}

	deeper := Heavier(fullAddressPool(o.AddressPool), r.fromChildren(o, start, depth))
	own, reports := r.mostSevereStatus(o, start)
	if !reports {
		return deeper
	}
	if own.Weight == Failed && !Reaches(deeper, Explained) {
		return []Link{own} // its children only wait for it
	}
	return append(deeper, own)
}

// fromChildren is the chain that says most among those of an object's children.
func (r Reader) fromChildren(o *tree.Object, start time.Time, depth int) []Link {
	var best []Link
	for _, child := range o.Children {
		links := r.from(child, start, depth+1)
		if len(links) == 0 && isUnservedClaim(child) {
			links = []Link{r.Silence(child)}
		}
		best = Heavier(best, links)
	}
	return best
}

func isUnservedClaim(o *tree.Object) bool {
	return strings.HasSuffix(o.Kind, "Claim") && o.Find("status").Blank()
}

// mostSevereStatus returns the object's most informative failure field, condition or Warning Event.
func (r Reader) mostSevereStatus(o *tree.Object, start time.Time) (Link, bool) {
	if o.Pause().Present() {
		message := "it is paused (annotation " + conditions.PausedAnnotation + ")"
		return Link{Object: o.Object, Reason: "Paused", Message: message, Weight: Failed}, true
	}

	link, found := failureOrCondition(o)
	if o.Deleting {
		link = r.whileDeleting(o, link)
		found = true
	}
	if !found {
		return r.Warning(o, tree.Latest(start, tree.LastActivity(o)))
	}

	// A host's condition can be left from an earlier state.
	if state := tree.HostState(o.Object); state != "" && link.Weight < Failed {
		link.extend("its state is " + Printable(state))
	}
	return r.WithWarning(o, link), true
}

func failureOrCondition(o *tree.Object) (Link, bool) {
	failure, fails := FailureOf(o)
	if len(o.Abnormal()) == 0 || failure.Weight == Failed {
		return failure, fails
	}

	condition := LinkOf(o.Object, MostInformative(o.Abnormal()))
	if condition.Weight >= failure.Weight {
		return condition, true
	}
	return failure, true
}

// whileDeleting keeps what a deleted object reports only if that is a failure, or explains the deletion.
func (r Reader) whileDeleting(o *tree.Object, reported Link) Link {
	isNews := reported.Weight == Explained && reported.Since.After(o.Deleted)
	onlyItTells := isNews && !slices.ContainsFunc(o.Conditions(), explainsDeletion)
	if reported.Weight != Failed && !onlyItTells {
		return LinkOf(o.Object, r.Deletion(o))
	}

	reported.extend("it has been deleting for " + r.Age(o.Deleted) + HeldByFinalizers(o.Object))
	return reported
}
