// Package cloudinit says what cloud-init makes of the user data that a module builds around the
// bootstrap payload. Package trial computes that text.
package cloudinit

import (
	"bytes"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// Result is what the messages of a module amount to.
type Result struct {
	Conflicts []Conflict
	// Unrendered are the parts that pass the payload so that its template is not rendered.
	Unrendered []Unrendered
	// WithoutVersion has the Content-Type header of each message that lacks MIME-Version.
	WithoutVersion []hcl.Range
	// Displaced has the same of each message whose headers are indented or follow a blank line.
	Displaced []hcl.Range

	// These are true where a message may have more such faults.
	MergeUnknown, TypeUnknown, VersionUnknown bool
}

// Analyze looks at a module and the local modules that it calls.
func (m Module) Analyze() Result {
	if !mayBuildMessage(m.Files) {
		return Result{}
	}

	a := &analysis{delivered: map[string]bool{}}
	for _, site := range m.Sites() {
		texts, complete := m.texts(site, holdsUserData)
		for _, t := range texts {
			a.visit(t)
		}
		if !complete {
			a.notFollowed()
		}
	}
	if m.Runs[0].Exhausted() {
		a.notFollowed()
	}
	for _, header := range a.fragments {
		a.VersionUnknown = a.VersionUnknown || !a.delivered[header]
	}
	return a.Result
}

// mayBuildMessage looks for the words of a message, and for a path to a template outside the folder.
func mayBuildMessage(files map[string][]byte) bool {
	for _, content := range files {
		for _, word := range []string{"cloudinit_config", "ultipart/", "ULTIPART/", "cloud-config-archive", "../"} {
			if bytes.Contains(content, []byte(word)) {
				return true
			}
		}
	}
	return false
}

func holdsUserData(name, text string) bool {
	if isUserData(name) || name == "metadata" && text == trial.Gap {
		return true
	}
	return mayBeMessage(trial.Unwrap(text))
}

func mayBeMessage(chars string) bool {
	return strings.Contains(strings.ToLower(chars), "multipart/") || strings.Contains(chars, "#cloud-config-archive")
}

type analysis struct {
	Result
	// fragments are the Content-Type headers of messages without MIME-Version in locals and outputs, to which
	// a later expression may add it. delivered are those of the messages that were followed to a resource.
	fragments []string
	delivered map[string]bool
}

func (a *analysis) visit(t computed) {
	chars := t.marked()
	if chars == derivedMark && isUserData(t.name) {
		a.notFollowed()
	}
	if !mayBeMessage(chars) {
		return
	}

	// Positions take another evaluation, so only a message with a fault gets them.
	probe := &analysis{delivered: a.delivered}
	probe.text(text{{chars: chars}}, t.site.Final)
	if probe.hasFaults() {
		a.text(locate(chars, t.form.Literals(), t.site.At), t.site.Final)
		return
	}
	a.fragments = append(a.fragments, probe.fragments...)
	a.MergeUnknown = a.MergeUnknown || probe.MergeUnknown
	a.TypeUnknown = a.TypeUnknown || probe.TypeUnknown
	a.VersionUnknown = a.VersionUnknown || probe.VersionUnknown
}

func (r *Result) hasFaults() bool {
	return len(r.Conflicts)+len(r.Unrendered)+len(r.WithoutVersion)+len(r.Displaced) > 0
}

func (a *analysis) notFollowed() { a.MergeUnknown, a.TypeUnknown, a.VersionUnknown = true, true, true }

// text looks at a value that may be a multipart message or an archive.
func (a *analysis) text(t text, final bool) {
	chars := t.String()
	lines := t.lines()
	lines = lines[slices.IndexFunc(lines, func(l line) bool { return !l.blank() }):]
	message := parseMessage(lines)
	switch {
	case detect(lines) == archiveFormat:
		message = Part{body: lines}
	case strings.HasPrefix(firstLine(lines), "#") || !strings.HasPrefix(message.mediaType(), "multipart/"):
		return
	default:
		a.checkVersion(message, chars, final)
		if final {
			a.checkStart(message, chars)
		}
	}
	parts := message.leaves(0)
	if mayHoldPayload(chars) && !slices.ContainsFunc(parts, func(p Part) bool { return mayHoldPayload(joinLines(p.body)) }) {
		a.MergeUnknown, a.TypeUnknown = true, true
	}
	for n, part := range parts {
		switch {
		case part.isPayload(), part.mayBePayload():
			a.checkType(parts, n)
			a.checkMerge(parts, n)
		case firstLine(part.visible()) == payloadMark:
			a.checkType(parts, n)
		}
	}
}

func (a *analysis) checkStart(message Part, chars string) {
	at := message.typeLine.start()
	displaced := strings.IndexAny(chars, "\r\n") == 0 || message.typeLine.indentation() > 0
	if displaced && !slices.Contains(a.Displaced, at) {
		a.Displaced = append(a.Displaced, at)
	}
}

// versionWithin is how far into the user data cloud-init looks for the header.
const versionWithin = 4096

func (a *analysis) checkVersion(message Part, chars string, final bool) {
	at := message.typeLine.start()
	header := strings.TrimSpace(message.typeLine.chars)
	a.delivered[header] = a.delivered[header] || final

	// The payload is longer than its mark, so what follows it is out of reach sooner or later.
	head, _, _ := strings.Cut(chars[:min(len(chars), versionWithin)], payloadMark)
	switch {
	case strings.Contains(strings.ToLower(head), "mime-version:"):
	case message.unknownHeader:
		a.VersionUnknown = true
	case !final:
		a.fragments = append(a.fragments, header)
	case !slices.Contains(a.WithoutVersion, at):
		a.WithoutVersion = append(a.WithoutVersion, at)
	}
}
