package health

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Link is what one object on the way to the cause reports. Its texts are masked.
type Link struct {
	Object *checks.Object
	// Type and Status are those of a condition, or empty.
	Type, Status    string
	Reason, Message string
	// Alike is how many other objects of the kind report the same.
	Alike int

	since time.Time
	// weight is that of the condition.
	weight int
	// isError: the controller calls it a failure, not a wait.
	isError bool
}

// Subject is "Kind/name".
func (l Link) Subject() string { return l.Object.Kind + "/" + l.Object.Name }

// Text is the link without its object.
func (l Link) Text() string {
	if l.Type == "" {
		return l.Message
	}
	text := l.Type + " is " + cmp.Or(l.Status, "Unknown")
	if l.Reason != "" && l.Reason != "AsExpected" {
		text += " (" + l.Reason + ")"
	}
	if l.Message != "" {
		text += ": " + l.Message
	}
	return text
}

// String is the link on one line.
func (l Link) String() string {
	who := l.Object.Kind + " " + l.Object.Name
	if l.Alike > 0 {
		who += fmt.Sprintf(" and %d more", l.Alike)
	}
	return who + ": " + l.Text()
}

func linkOf(o *checks.Object, c Condition) Link {
	l := Link{
		Object: o, Type: c.Type, Status: c.Status, Reason: c.Reason,
		since: c.Changed, weight: weight(c), isError: isError(c),
	}
	if !stepCounter.MatchString(c.Message) {
		l.Message = printable(c.Message)
	}
	return l
}

// printable puts a controller's message on one line, without credentials.
func printable(message string) string {
	return strings.Join(strings.Fields(mask.Message(message)), " ")
}

var (
	// stepCounter is all that a v1beta1 summary says beside its reason.
	stepCounter = regexp.MustCompile(`^\d+ of \d+ completed$`)
	// vagueReason matches the reasons that say that something is missing, but not why.
	vagueReason  = regexp.MustCompile(`^(|Waiting.*|NotReady|NotAvailable|\w*Unknown|NotHealthy|Unhealthy\w*|Node\w+|InspectionFailed|Connection\w+|Scaling\w+|Deleting|Provisioning|Pending|InstanceNotReady|InstanceProvisionStarted|AsExpected|ignitionNotReached|NoProgress|EditNotObserved|NotFound|DefaultSGNotReady|Ignition\w+Missing)$`)
	summaryTypes = []string{"Ready", "Available", "MachinesReady", "MachineSetReady", "Resized"}
)

func isError(c Condition) bool {
	if c.Value.Find("severity").Text() == "Error" {
		return true
	}
	return c.Failed() || failedReason.MatchString(c.Reason) && !vagueReason.MatchString(c.Reason)
}

// The weights of a condition as a cause.
const (
	// summaryWeight: it repeats other conditions.
	summaryWeight = iota
	// waitWeight: it says what is missing.
	waitWeight
	// reasonWeight: it says why.
	reasonWeight
	errorWeight
	// detailWeight: it is an error of one step, with a message.
	detailWeight
)

func weight(c Condition) int {
	summary := slices.Contains(summaryTypes, c.Type)
	switch {
	case isError(c) && !summary && c.Message != "":
		return detailWeight
	case isError(c):
		return errorWeight
	case classes[c.Type].role == progress && c.Type != "Deleting":
		return summaryWeight
	case !vagueReason.MatchString(c.Reason):
		return reasonWeight
	case summary:
		return summaryWeight
	}
	return waitWeight
}

// stepType matches the types of other projects that are True once a step is done.
var stepType = regexp.MustCompile(`(Scheduled|Validated|Installed|Bound|Synchronized|Synced|Reserved|Allocated|Claimed|Created|Succeeded|^Connected|RequirementsMet)$`)

// failureOf finds what an object itself reports as wrong.
func (r *Report) failureOf(o *checks.Object) (Link, bool) {
	if o.Kind == "Node" {
		return nodeFailure(o)
	}
	best, found := statusFailure(o)
	for _, c := range r.of(o) {
		if !isFailing(c) {
			continue
		}
		// Of two equals the later one is the step, and the earlier one its summary.
		l := linkOf(o, c)
		if !found || l.weight > best.weight || l.weight == best.weight && slices.Contains(summaryTypes, best.Type) {
			best, found = l, true
		}
	}
	if _, paused := o.Annotation(PausedAnnotation); paused {
		return Link{Object: o, Reason: "Paused", Message: "it is paused (annotation " + PausedAnnotation + ")", weight: reasonWeight}, true
	}
	if !deleting(o) {
		return best, found
	}
	l := linkOf(o, r.deletionCondition(o))
	if found && best.isError {
		best.Message = strings.TrimPrefix(best.Message+"; "+l.Message, "; ")
		return best, true
	}
	return l, true
}

// nodeFailure reads a Node of the workload cluster: a failed in-place update, or what its kubelet reports.
func nodeFailure(node *checks.Object) (Link, bool) {
	const machineConfig = "machineconfiguration.openshift.io/"
	if state, _ := node.Annotation(machineConfig + "state"); state == "Degraded" || state == "Unreconcilable" {
		reason, _ := node.Annotation(machineConfig + "reason")
		return Link{Object: node, Reason: state, Message: printable("its update is " + state + ": " + reason), weight: detailWeight, isError: true}, true
	}
	for _, c := range Conditions(node) {
		if c.Type == "Ready" && !c.True() {
			return linkOf(node, c), true
		}
		if strings.HasSuffix(c.Type, "Pressure") && c.True() {
			return linkOf(node, c), true
		}
	}
	return Link{}, false
}

func isFailing(c Condition) bool {
	if k, ok := classify(c); ok {
		return k.role != progress && k.differs(c)
	}
	return c.False() && (positiveType.MatchString(c.Type) || stepType.MatchString(c.Type))
}

// statusFailure reads the fields in which providers report errors without a condition.
func statusFailure(o *checks.Object) (Link, bool) {
	l := Link{Object: o, weight: detailWeight, isError: true}
	for _, status := range []checks.Value{o.Find("status"), o.Find("status", "deprecated", "v1beta1"), o.Find("spec", "status")} {
		if message := cmp.Or(status.Find("failureMessage").Text(), status.Find("errorMessage").Text()); message != "" {
			reason := cmp.Or(status.Find("failureReason").Text(), status.Find("errorType").Text())
			l.Reason, l.Message = cmp.Or(reason, "Failed"), printable(strings.TrimPrefix(reason+": "+message, ": "))
			return l, true
		}
	}
	for _, field := range []string{"printableStatus", "instanceState", "vmState", "state", "phase"} {
		if state := o.Find("status", field).Text(); failedState.MatchString(state) {
			l.Reason, l.Message, l.weight = state, "status."+field+" is "+state, reasonWeight
			return l, true
		}
	}
	return Link{}, false
}

var failedState = regexp.MustCompile(`(?i)^(state_)?(err|failed|timeout|terminated|shutoff)|error$|backoff$`)
