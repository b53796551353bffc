// Package conditions reads the status of Kubernetes objects in both API versions of Cluster API. Its
// tables of types and reasons are taken from Cluster API and HyperShift.
//
// A condition is abnormal if it differs from that of a healthy, idle object. It then reports either a
// failure or a wait. A summary, such as Ready, repeats other conditions.
package conditions

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// Condition is one entry of status.conditions.
type Condition struct {
	Type, Status, Reason, Message string
	// ObservedGeneration is 0 when absent.
	ObservedGeneration int
	// Changed is lastTransitionTime, zero when absent or unreadable.
	Changed time.Time
	// Value is the entry in the object, from which findings take their position.
	Value model.Value
}

// True reports whether the status is True. A failure may also have an empty status.
func (c Condition) True() bool { return c.Status == "True" }

// False reports whether the status is False.
func (c Condition) False() bool { return c.Status == "False" }

// Severity returns Error, Warning, Info or "". Only v1beta1 has one. An activity that the provider
// refuses to start counts as Error, and so does an apply that has failed or cannot start.
func (c Condition) Severity() string {
	if c.IsRefusedActivity() || c.ApplyState() >= provider.ApplyBlocked {
		return "Error"
	}
	return c.Value.Find("severity").Text()
}

// HasTime reports whether the condition has a lastTransitionTime, even an unreadable one.
func (c Condition) HasTime() bool { return c.Value.Find("lastTransitionTime").Exists() }

// Summary returns the message on one line or, without a message, the type, status and reason.
func (c Condition) Summary() string {
	return cmp.Or(strings.Join(strings.Fields(c.Message), " "), strings.TrimSuffix(c.Type+" is "+c.Status+": "+c.Reason, ": "))
}

// Quote formats a condition on one line, with its type, status and reason.
func Quote(c Condition) string {
	if c.Message == "" || c.Type == "" {
		return c.Summary()
	}
	if c.Reason == "" || c.Reason == "AsExpected" || strings.Contains(c.Message, c.Reason) {
		return c.Type + " is " + c.Status + ": " + c.Summary()
	}
	return c.Type + " is " + c.Status + " (" + c.Reason + "): " + c.Summary()
}

// List is the conditions of one object.
type List []Condition

// Get returns the condition of the first type that the list has, or a zero Condition.
func (l List) Get(types ...string) Condition {
	for _, typ := range types {
		if i := slices.IndexFunc(l, func(c Condition) bool { return c.Type == typ }); i >= 0 {
			return l[i]
		}
	}
	return Condition{}
}

// Read parses a list of conditions, and masks credentials in their messages.
func Read(list model.Value) List {
	var out List
	for _, item := range list.Items() {
		c := Condition{
			Type: item.Find("type").Text(), Status: item.Find("status").Text(),
			Reason: item.Find("reason").Text(), Message: MaskMessage(item.Find("message").Text()),
			Changed: item.Find("lastTransitionTime").Time(), Value: item,
		}
		c.ObservedGeneration, _ = item.Find("observedGeneration").Int()
		out = append(out, c)
	}
	return out
}

// StatusPaths are where objects of both API versions keep their status, the newer form first.
var StatusPaths = [][]string{{"status", "v1beta2"}, {"status"}, {"status", "deprecated", "v1beta1"}}

// Of reads all conditions of an object, those of the newer form first.
func Of(o *model.Object) List {
	var out List
	for _, path := range StatusPaths {
		out = append(out, Read(o.Find(path...).Find("conditions"))...)
	}
	// A bare metal host keeps its status in its spec, so that it survives a move to another cluster.
	return append(out, Read(o.Find("spec", "status", "conditions"))...)
}
