package chain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	// stateFields are the fields below status in which providers give the state of an instance.
	stateFields  = []string{"instanceState", "vmState", "provisioningState", "state", "phase"}
	failedStates = []string{"error", "failed", "state_failed", "timeout", "state_timeout", "shutoff", "stopped", "terminated"}
)

// FailureOf returns, as a link of a cause chain, a failure that an object reports outside its
// conditions. o may be nil.
func FailureOf(o *tree.Object) (Link, bool) {
	if o == nil {
		return Link{}, false
	}

	c, failed := conditions.TerminalFailure(o.Object)
	if !failed {
		c, failed = conditions.RetriedError(o.Object)
	}
	if failed {
		message := Sanitize(strings.TrimPrefix(c.Reason+": "+c.Message, ": "))
		return Link{Object: o.Object, Reason: cmp.Or(c.Reason, "Failed"), Message: message, At: c.Value, Significance: ReportsError}, true
	}

	// OpenShift reports the update of a Node in its annotations.
	if state, _ := o.Annotation(tree.MachineConfigPrefix + "state"); state == "Degraded" || state == "Unreconcilable" {
		reason, _ := o.Annotation(tree.MachineConfigPrefix + "reason")
		message := Sanitize("its update is " + state + ": " + reason)
		return Link{Object: o.Object, Reason: state, Message: message, Significance: ReportsError}, true
	}
	return FailedState(o)
}

// InstanceFailure returns the failure that an infrastructure machine reports in its fields or conditions.
// A wait, or a warning about an instance that is ready, is no failure. o may be nil.
func InstanceFailure(o *tree.Object) (Link, bool) {
	if o == nil {
		return Link{}, false
	}

	failure, fails := FailureOf(o)
	failing := lists.Filter(o.AbnormalConditions(), meansInstanceFailure)
	if len(failing) == 0 || failure.Significance == ReportsError {
		return failure, fails
	}
	return ConditionLink(o.Object, MostInformative(failing)), true
}

func meansInstanceFailure(c tree.Condition) bool {
	// Conditions of v1beta2 have no severity, so Ready counts unless it is marked as routine.
	notReady := c.Type == "Ready" && c.False() && c.Severity() != "Info"
	return notReady || conditions.IsFailure(c) || conditions.NamesLostInstance(c.Reason)
}

// FailedState reads the field in which a provider says that an instance or a scaling group has failed.
func FailedState(o *tree.Object) (Link, bool) {
	for _, field := range stateFields {
		state := o.Find("status", field)
		if slices.Contains(failedStates, strings.ToLower(state.Text())) {
			message := "status." + field + " is " + state.Text()
			return Link{Object: o.Object, Reason: state.Text(), Message: message, At: state, Significance: ReportsDetails}, true
		}
	}
	return Link{}, false
}

// PoolExhausted is Cluster API's reason for an IP pool without a free address.
const PoolExhausted = "PoolExhausted"

// exhaustedIPPoolChain returns a link if the IP pool, which may be nil, is exhausted. Its claims often
// report nothing.
func exhaustedIPPoolChain(pool *tree.Object) []Link {
	if pool == nil {
		return nil
	}

	counters := pool.Find("status", "ipAddresses")
	if free, known := counters.Find("free").Int(); !known || free > 0 {
		return nil
	}

	total, _ := counters.Find("total").Int()
	message := fmt.Sprintf("it has no free address; all %d are in use", total)
	return []Link{{Object: pool.Object, Reason: PoolExhausted, Message: message, At: counters, Significance: ReportsDetails}}
}

// NoReasonLink returns the link for an object that is not ready and does not say why.
func (r Reader) NoReasonLink(o *tree.Object) Link {
	link := Link{Object: o.Object}
	if o.Find("status").Blank() {
		link.Reason = "NoStatus"
		link.Message = "its controller has written no status in " + r.Age(o.CreatedAt)
	} else {
		link.Reason = "NoReasonGiven"
		link.Message = "it is not ready after " + r.Age(o.CreatedAt) + " and does not say why"
	}

	if state := cmp.Or(o.Find("status", "printableStatus").Text(), o.Find("status", "instanceState").Text(), tree.HostState(o.Object)); state != "" {
		link.appendFact("its state is " + Sanitize(state))
	}
	if o.IsExternallyManaged() {
		link.appendFact("its provider ignores it because of the annotation " + tree.ManagedByAnnotation)
	}
	if pool := o.Find("spec", "poolRef"); pool.Exists() {
		link.appendFact("it asks " + pool.Find("kind").Text() + " " + pool.Find("name").Text() + " for an address")
	}
	return link
}

// PendingDeletion returns a synthetic condition that says why a deleted object still exists.
func (r Reader) PendingDeletion(o *tree.Object) tree.Condition {
	pending := tree.Condition{
		Reason:  "DeletionPending",
		Message: "it has been deleting for " + r.Age(o.DeletedAt) + HeldByFinalizers(o.Object),
		Changed: o.DeletedAt,
		Value:   o.Get("metadata", "deletionTimestamp"),
	}

	if i := slices.IndexFunc(o.Conditions(), explainsDeletion); i >= 0 {
		c := o.Conditions()[i]
		pending.Reason = cmp.Or(c.Reason, pending.Reason)
		pending.Message += ": " + c.Summary()
	}
	return pending
}

// explainsDeletion reports whether a condition says what a deletion waits for.
func explainsDeletion(c tree.Condition) bool {
	if !conditions.IsAbnormal(c) || conditions.UsefulMessage(c) == "" {
		return false
	}
	if c.Type == "Deleting" || c.Type == "CloudResourcesDestroyed" {
		return true
	}
	return strings.HasPrefix(c.Reason, "Delet") // Deleting, Deleted or DeletionFailed
}

// HeldByFinalizers returns ", held by finalizer …", or "" if the object has none.
func HeldByFinalizers(o *model.Object) string {
	names := lists.Map(o.Find("metadata", "finalizers").Items(), model.Value.Text)
	if len(names) == 0 {
		return ""
	}
	return ", held by finalizer " + strings.Join(names, ", ")
}

// Age is the time since something happened, as kubectl prints it.
func (r Reader) Age(since time.Time) string {
	if since.IsZero() {
		return "an unknown time"
	}
	return duration.HumanDuration(r.Timer.Now().Sub(since))
}

// AgeAndTime is Age with the time itself.
func (r Reader) AgeAndTime(since time.Time) string {
	if since.IsZero() {
		return r.Age(since)
	}
	return r.Age(since) + " (since " + since.UTC().Format(time.RFC3339) + ")"
}
