package health

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Condition is one entry of status.conditions.
type Condition struct {
	Type, Status, Reason, Message string
	// ObservedGeneration is 0 when absent.
	ObservedGeneration int
	// Changed is lastTransitionTime, zero when absent or unreadable.
	Changed time.Time
	// Value is the place in the object, for positions.
	Value checks.Value
}

// True reports whether the status is True. A failure may also have an empty status.
func (c Condition) True() bool { return c.Status == "True" }

// False reports whether the status is False.
func (c Condition) False() bool { return c.Status == "False" }

// Summary is the message on one line or, without one, the type, status and reason.
func (c Condition) Summary() string {
	return cmp.Or(strings.Join(strings.Fields(c.Message), " "), strings.TrimSuffix(c.Type+" is "+c.Status+": "+c.Reason, ": "))
}

// failure is in messages that no longer wait, but failed.
var failure = regexp.MustCompile(`(?i)\b(fail|error|cannot|denied|forbidden|invalid|insufficient|exceed|not found|unauthorized)|quota|limit\s?exceeded`)

// noNetwork is what every kubelet reports as an error until its network plugin runs.
var noNetwork = regexp.MustCompile(`(?i)network plugin returns error`)

// Failed reports whether the message tells of a failure.
func (c Condition) Failed() bool {
	return failure.MatchString(noNetwork.ReplaceAllString(c.Message, ""))
}

// Quote is a condition on one line, with its type, status and reason.
func Quote(c Condition) string {
	if c.Message == "" {
		return c.Summary()
	}
	if c.Reason == "" || c.Reason == "AsExpected" || strings.Contains(c.Message, c.Reason) {
		return c.Type + " is " + c.Status + ": " + c.Summary()
	}
	return c.Type + " is " + c.Status + " (" + c.Reason + "): " + c.Summary()
}

// Read reads one list of conditions.
func Read(list checks.Value) []Condition {
	var out []Condition
	for _, item := range list.Items() {
		c := Condition{
			Type: item.Find("type").Text(), Status: item.Find("status").Text(),
			Reason: item.Find("reason").Text(), Message: mask.Message(item.Find("message").Text()),
			Changed: item.Find("lastTransitionTime").Time(), Value: item,
		}
		c.ObservedGeneration, _ = item.Find("observedGeneration").Int()
		out = append(out, c)
	}
	return out
}

// StatusPaths are where objects of both API versions keep their status, the newer form first.
var StatusPaths = [][]string{{"status", "v1beta2"}, {"status"}, {"status", "deprecated", "v1beta1"}}

// Conditions reads all conditions of an object, those of the newer form first.
func Conditions(o *checks.Object) []Condition {
	var out []Condition
	for _, path := range StatusPaths {
		out = append(out, Read(o.Get(path...).Get("conditions"))...)
	}
	return out
}
