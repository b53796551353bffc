package hooks

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	// maxTerminationMessage is the kubelet's limit. Of a longer message it keeps the end.
	maxTerminationMessage = 4096
	shownReasons          = 5
	shortLine             = 400
)

// Summary is the result of a hook in a few lines. Its texts must be safe to print.
type Summary struct {
	Status, Subject, Revision, Verdict string
	Warnings                           []string
	// Reasons say what blocks the sync.
	Reasons []string
	// Approve are alternative commands that unblock it.
	Approve []string
	// Idle counts the HelmReleases that the sync does not upgrade.
	Idle int
}

// String returns the first lines of the log.
func (s Summary) String() string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s: %s: %s\n", s.Status, s.Subject, s.Verdict)
	for _, reason := range s.Reasons[:min(len(s.Reasons), shownReasons)] {
		fmt.Fprintf(&out, "  %s\n", reason)
	}
	if more := len(s.Reasons) - shownReasons; more > 0 {
		fmt.Fprintf(&out, "  and %d more, which the report in the log lists\n", more)
	}
	if len(s.Approve) > 0 {
		out.WriteString("To approve, run one of these in the repository and push the result (--base-ref is the last applied commit):\n")
		fmt.Fprintf(&out, "  %s\n", strings.Join(s.Approve, "\n  "))
	}
	if s.Idle > 0 {
		fmt.Fprintf(&out, "HelmReleases that are not upgraded, and were not compared: %d\n", s.Idle)
	}
	if s.Revision != "" {
		fmt.Fprintf(&out, "Revision: %s\n", s.Revision)
	}
	for _, warning := range s.Warnings[:min(len(s.Warnings), shownReasons)] {
		fmt.Fprintf(&out, "Warning: %s\n", warning)
	}
	return out.String()
}

// TerminationMessage returns the summary within the kubelet's limit. A long command is
// left out, since a part of it would approve only some pools.
func (s Summary) TerminationMessage() string {
	if len(s.String()) > maxTerminationMessage {
		s.Reasons = lists.Map(s.Reasons, func(reason string) string { return truncate(reason, shortLine) })
	}
	if len(s.String()) > maxTerminationMessage {
		s.Approve = lists.Filter(s.Approve, func(command string) bool { return len(command) <= shortLine })
	}
	return truncate(s.String(), maxTerminationMessage)
}

func truncate(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return strings.ToValidUTF8(text[:size-3], "") + "..."
}
