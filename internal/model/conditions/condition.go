// Package conditions reads the status of Kubernetes objects in both API versions of Cluster
// API. What a type or reason means is data here, taken from Cluster API and HyperShift.
package conditions

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Condition is one entry of status.conditions.
type Condition struct {
	Type, Status, Reason, Message string
	// ObservedGeneration is 0 when absent.
	ObservedGeneration int
	// Changed is lastTransitionTime, zero when absent or unreadable.
	Changed time.Time
	// Value is the place in the object, for positions.
	Value model.Value
}

// True reports whether the status is True. A failure may also have an empty status.
func (c Condition) True() bool { return c.Status == "True" }

// False reports whether the status is False.
func (c Condition) False() bool { return c.Status == "False" }

// Severity is Error, Warning or Info. Only the older API version has one. A refused activity is an Error.
func (c Condition) Severity() string {
	if c.refused() {
		return "Error"
	}
	return c.Value.Find("severity").Text()
}

// HasTime reports whether the condition has a lastTransitionTime, even an unreadable one.
func (c Condition) HasTime() bool { return c.Value.Find("lastTransitionTime").Exists() }

// Summary is the message on one line or, without one, the type, status and reason.
func (c Condition) Summary() string {
	return cmp.Or(strings.Join(strings.Fields(c.Message), " "), strings.TrimSuffix(c.Type+" is "+c.Status+": "+c.Reason, ": "))
}

// Quote is a condition on one line, with its type, status and reason.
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

// Get finds the first condition that has one of the types. It is zero when there is none.
func (l List) Get(types ...string) Condition {
	for _, typ := range types {
		if i := slices.IndexFunc(l, func(c Condition) bool { return c.Type == typ }); i >= 0 {
			return l[i]
		}
	}
	return Condition{}
}

// Read reads one list of conditions.
func Read(list model.Value) List {
	var out List
	for _, item := range list.Items() {
		c := Condition{
			Type: item.Find("type").Text(), Status: item.Find("status").Text(),
			Reason: item.Find("reason").Text(), Message: Masked(item.Find("message").Text()),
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
	// A host keeps its status in its spec if that must survive a move to another cluster.
	return append(out, Read(o.Find("spec", "status", "conditions"))...)
}
