package explain

import (
	"slices"
	"strings"
)

// quotations are the controllers' messages that a page has shown. Controllers copy a message from one object's
// condition to the next, and a cloud provider's error can fill a screen, so later lines leave it out.
type quotations []string

// minOmittedLength keeps short messages, such as "not ready", which unrelated objects have in common.
const minOmittedLength = 22

// omitFrom returns a line without the message at its end, if the page has shown that message.
func (q quotations) omitFrom(line string) string {
	for _, message := range q {
		if start, repeats := strings.CutSuffix(line, ": "+message); repeats && len(message) >= minOmittedLength {
			return start
		}
	}
	return line
}

// quotations returns the messages in the sections Cause and Waiting.
func (p poolPage) quotations() quotations {
	shown := quotations{p.wait.Report.Message}
	if p.Cause != nil {
		shown = append(shown, p.Cause.Message)
	}
	for _, c := range slices.Concat(p.Chain, p.Also) {
		shown = append(shown, c.Message)
	}
	return shown
}
