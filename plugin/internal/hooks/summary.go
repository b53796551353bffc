package hooks

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	// maxTerminationMessage is the kubelet's limit. It keeps only the end of a longer message.
	maxTerminationMessage = 4096
	maxListedItems        = 5
	maxShortenedLine      = 400
)

// Summary is the result of a preflight in a few lines. The caller must sanitize its texts.
type Summary struct {
	Status, Subject, Revision, Verdict string
	Warnings                           []string
	// Reasons say what blocks the sync.
	Reasons []string
	// ApproveCommands are alternative commands that unblock the sync.
	ApproveCommands []string
	// AcceptCommands each accept some of the errors that may be mistaken.
	AcceptCommands []string
	// MayNeedFlags is true if the report advises flags, which a Job gets only from its manifest.
	MayNeedFlags bool
	// IdleReleases counts the HelmReleases that the sync does not upgrade.
	IdleReleases int
}

// String formats the summary, which opens the Job's log.
func (s Summary) String() string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s: %s: %s\n", s.Status, s.Subject, s.Verdict)
	for _, reason := range s.Reasons[:min(len(s.Reasons), maxListedItems)] {
		fmt.Fprintf(&out, "  %s\n", reason)
	}
	if more := len(s.Reasons) - maxListedItems; more > 0 {
		fmt.Fprintf(&out, "  and %d more, which the report in the log lists\n", more)
	}
	if len(s.ApproveCommands) > 0 {
		out.WriteString("To approve, run one of these commands in the repository and push the files that it writes (--base-ref names the last applied commit):\n")
		fmt.Fprintf(&out, "  %s\n", strings.Join(s.ApproveCommands, "\n  "))
	}
	if len(s.AcceptCommands) > 0 {
		out.WriteString("Correct the errors. If you know that one is mistaken, run its command in the repository and push the files that it writes:\n")
		fmt.Fprintf(&out, "  %s\n", strings.Join(s.AcceptCommands[:min(len(s.AcceptCommands), maxListedItems)], "\n  "))
	}
	if s.MayNeedFlags {
		out.WriteString("To give this Job a flag that the report advises, repeat `preflight init` with `--overwrite -- FLAG`, and push the new Job. Under Flux, a higher limit needs both the flag and the setting.\n")
	}
	if s.IdleReleases > 0 {
		fmt.Fprintf(&out, "HelmReleases that were not checked, because this sync does not upgrade them: %d\n", s.IdleReleases)
	}
	if s.Revision != "" {
		fmt.Fprintf(&out, "Revision: %s\n", s.Revision)
	}
	for _, warning := range s.Warnings[:min(len(s.Warnings), maxListedItems)] {
		fmt.Fprintf(&out, "Warning: %s\n", warning)
	}
	if more := len(s.Warnings) - maxListedItems; more > 0 {
		fmt.Fprintf(&out, "  and %d more, which the report in the log lists\n", more)
	}
	return out.String()
}

// TerminationMessage shortens the summary to the kubelet's limit. A long command is dropped, not cut,
// because a part of it would approve only some pools.
func (s Summary) TerminationMessage() string {
	if len(s.String()) > maxTerminationMessage {
		s.Reasons = lists.Map(s.Reasons, func(reason string) string { return truncate(reason, maxShortenedLine) })
	}
	if len(s.String()) > maxTerminationMessage {
		s.ApproveCommands = lists.Filter(s.ApproveCommands, func(command string) bool { return len(command) <= maxShortenedLine })
	}
	for len(s.String()) > maxTerminationMessage && len(s.AcceptCommands) > 0 {
		s.AcceptCommands = s.AcceptCommands[:len(s.AcceptCommands)-1]
	}
	return truncate(s.String(), maxTerminationMessage)
}

func truncate(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return strings.ToValidUTF8(text[:size-3], "") + "..."
}
