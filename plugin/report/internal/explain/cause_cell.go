package explain

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// causeCell has the parts of a cause in a table.
type causeCell struct {
	// kind is that of the object, unless it goes without saying.
	kind string
	// links are a controller's reason and the errors that its message wraps, the root last. Our own words are one link.
	links []string
	issue string
}

func (c causeCell) String() string {
	cause := display.Joined(": ", c.kind, strings.Join(c.links, ": "))
	return display.Joined("; ", cause, c.issue)
}

// quotedCause is the cause as it was reported, or what the pool waits for.
func (l *Line) quotedCause() causeCell {
	c := l.Cause
	switch {
	case c == nil && l.WaitingFor != "":
		return causeCell{links: []string{"waiting for " + l.WaitingFor}}
	case c == nil:
		return causeCell{}
	}

	kind, _, _ := strings.Cut(c.Object, "/")
	if c.Object == l.Kind+"/"+l.Name || kind == "Machine" {
		kind = ""
	}

	links := strings.Split(c.Message, ": ")
	switch {
	case c.Condition == "":
	case lacksMessage(c):
		links = []string{cmp.Or(c.Reason, c.Message)}
	case !strings.Contains(c.Message, c.Reason):
		links = append([]string{c.Reason}, links...)
	}
	return causeCell{kind: kind, links: links}
}

// lacksMessage reports whether the condition's own text stands in for its message. A stored shard does not record that.
func lacksMessage(c *pool.Cause) bool {
	for _, status := range []string{"True", "False", "Unknown"} {
		bare := health.Link{Type: c.Condition, Status: status, Reason: c.Reason}
		if c.Message == bare.Text() {
			return true
		}
	}
	return false
}

// briefCause is the cause for a table: the kind of the object, the reason and the message.
func (l *Line) briefCause() string { return cmp.Or(l.quotedCause().String(), "-") }

// plainCause is the cause in our words if there are any, and the worst finding unless the cause says the same.
func (l *Line) plainCause() causeCell {
	cell := l.quotedCause()
	if l.Cause != nil && l.Cause.Brief != "" {
		cell = causeCell{links: []string{l.Cause.Brief}}
	}

	if errors, _, _ := model.Count(l.findings); len(cell.links) == 0 || errors > 0 {
		cell.issue = issueText(l)
	}
	return cell
}

func causeText(l *Line) string { return l.plainCause().String() }

// cutCause fits the cause into so many characters.
func cutCause(l *Line, room int) string {
	cell := l.plainCause()
	if !cell.fits(room) {
		cell.kind = "" // it says least
	}

	// The root is at the end, so the links after the first one go next.
	links := cell.links
	for from := 2; from < len(links) && !cell.fits(room); from++ {
		cell.links = []string{links[0], "... " + strings.Join(links[from:], ": ")}

		// Without room for any of the root, one ellipsis says it all.
		if utf8.RuneCountInString(links[0]+": ... ...") >= room {
			cell = causeCell{links: []string{links[0], "..."}}
			break
		}
	}
	return display.WithoutEnd(display.Clean(cell.String()), room)
}

func (c causeCell) fits(room int) bool {
	return utf8.RuneCountInString(display.Clean(c.String())) <= room
}
