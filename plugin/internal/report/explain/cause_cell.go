package explain

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// causeCell is the CAUSE cell of a pool in the table. It keeps the parts of its text separate, so that the
// least useful can be dropped if the cell is narrow:
//
//	AWSMachine: Failed: reconciling the instance: launching the instance: no quota
//	kind        segments, from the condition's reason to the root cause
type causeCell struct {
	// kind is the kind of the blocking object. It is empty for the pool itself and for a Machine.
	kind string
	// segments are a controller's reason and its message split at ": ", with the root cause last. A
	// cause in our own words is one segment.
	segments []string
	// issue names the worst finding.
	issue string
}

func (c causeCell) String() string {
	cause := display.JoinNonEmpty(": ", c.kind, strings.Join(c.segments, ": "))
	return display.JoinNonEmpty("; ", cause, c.issue)
}

// controllerCause returns the cause in the controller's words, or else what the pool waits for.
func (l *Line) controllerCause() causeCell {
	c := l.Cause
	switch {
	case c == nil && l.WaitingFor != "":
		return causeCell{segments: []string{"waiting for " + l.WaitingFor}}
	case c == nil:
		return causeCell{}
	}

	kind, _, _ := strings.Cut(c.Object, "/")
	if c.Object == l.Kind+"/"+l.Name || kind == "Machine" {
		kind = ""
	}

	segments := splitMessage(c.Message)
	switch {
	case c.Condition == "": // our own words, which have no reason
	case lacksMessage(c):
		segments = []string{cmp.Or(c.Reason, c.Message)}
	case !strings.Contains(c.Message, c.Reason):
		segments = append([]string{c.Reason}, segments...)
	}
	return causeCell{kind: kind, segments: segments}
}

// bracketedPair matches a key with its value in brackets, such as the taint {key: value}.
var bracketedPair = regexp.MustCompile(`[{(\[][^\s{}()\[\]]+: [^{}()\[\]:]*[})\]]`)

// preemptionRemark begins the part of a scheduler's message that follows the reason.
const preemptionRemark = " preemption: "

// splitMessage splits a message where one error wraps another, so that the root cause comes last. Not
// every ": " is such a place: a bracketed pair stays whole, and so does the end of a scheduler's message.
func splitMessage(message string) []string {
	// The search runs on a copy of the same length, in which the pairs have no colon.
	searched, _, _ := strings.Cut(message, preemptionRemark)
	searched = bracketedPair.ReplaceAllStringFunc(searched, func(pair string) string { return strings.ReplaceAll(pair, ":", "=") })

	var segments []string
	start := 0
	for {
		length := strings.Index(searched[start:], ": ")
		if length < 0 {
			return append(segments, message[start:])
		}
		segments = append(segments, message[start:start+length])
		start += length + len(": ")
	}
}

// lacksMessage reports whether the cause is a condition without a message. Message then holds only the
// condition's type, status and reason. It compares texts, because a stored report has no flag for this.
func lacksMessage(c *pool.Cause) bool {
	for _, status := range []string{"True", "False", "Unknown"} {
		bare := health.Link{Type: c.Condition, Status: status, Reason: c.Reason}
		if c.Message == bare.Text() {
			return true
		}
	}
	return false
}

// controllerCauseText returns controllerCause as text, or "-".
func (l *Line) controllerCauseText() string { return cmp.Or(l.controllerCause().String(), "-") }

// preferredCause returns our own short wording of a recognized cause, such as "a budget blocks a drain", or
// else the controller's. It adds the worst finding if there is no cause, or if the pool has errors.
func (l *Line) preferredCause() causeCell {
	cell := l.controllerCause()
	if l.Cause != nil && l.Cause.Brief != "" {
		cell = causeCell{segments: []string{l.Cause.Brief}}
	}

	if errors, _, _ := model.CountBySeverity(l.findings); len(cell.segments) == 0 || errors > 0 {
		cell.issue = issueText(l)
	}
	return cell
}

func causeText(l *Line) string { return l.preferredCause().String() }

// shortenedCause shortens the cause to width characters. With a width of 30:
//
//	before  AWSMachine: Failed: reconciling the instance: launching the instance: no quota
//	after   Failed: ... no quota
func shortenedCause(l *Line, width int) string {
	cell := l.preferredCause()
	if !cell.fits(width) {
		cell.kind = "" // the least informative part
	}
	if len(cell.segments) > 2 && !cell.fits(width) {
		cell = cell.withoutMiddleSegments(width)
	}
	return display.WithoutEnd(display.Clean(cell.String()), width)
}

// withoutMiddleSegments drops the segments after the reason, until the cell fits or only the root cause is left.
func (c causeCell) withoutMiddleSegments(width int) causeCell {
	reason, rest := c.segments[0], c.segments[1:]

	// If nothing of the root cause would fit, one ellipsis is enough.
	if utf8.RuneCountInString(reason+": ... ...") >= width {
		return causeCell{segments: []string{reason, "..."}}
	}

	for len(rest) > 1 && !c.fits(width) {
		rest = rest[1:]
		c.segments = []string{reason, "... " + strings.Join(rest, ": ")}
	}
	return c
}

func (c causeCell) fits(room int) bool {
	return utf8.RuneCountInString(display.Clean(c.String())) <= room
}
