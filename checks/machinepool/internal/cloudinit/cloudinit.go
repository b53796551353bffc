// Package cloudinit predicts how cloud-init handles the user data that a module builds around the
// bootstrap payload (var.bootstrap_data). A message is a MIME multipart message or a cloud-config
// archive. Package trial computes its text, in which a mark (placeholder) stands for the payload and
// for each unknown value.
package cloudinit

import (
	"bytes"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// Result lists the faults in a module's multipart user data.
type Result struct {
	Conflicts []Conflict
	// Unrendered are the parts in which cloud-init does not render the payload's Jinja template.
	Unrendered []Unrendered
	// WithoutVersion has the Content-Type header of each message that lacks MIME-Version.
	WithoutVersion []hcl.Range
	// Displaced has the Content-Type header of each message whose headers are indented or follow a
	// blank line.
	Displaced []hcl.Range

	// These are true if the check of the merge type, content type or MIME-Version could not be
	// completed.
	MergeUnknown, TypeUnknown, VersionUnknown bool
}

// Analyze checks the user data of a module and of the local modules that it calls. It evaluates each
// site: a local, output or argument whose value may be user data.
func (m Module) Analyze() Result {
	if !mayBuildMessage(m.Files) {
		return Result{}
	}

	a := &analysis{reachesResource: map[string]bool{}}
	for _, site := range m.Sites() {
		texts, complete := m.texts(site, mayBeUserData)
		for _, t := range texts {
			a.visit(t)
		}
		if !complete {
			a.markAllUnknown()
		}
	}
	if m.Runs[0].Exhausted() {
		a.markAllUnknown()
	}
	for _, header := range a.versionlessFragments {
		a.VersionUnknown = a.VersionUnknown || !a.reachesResource[header]
	}
	return a.Result
}

// mayBuildMessage is a quick test for words of a multipart message, or for a path to a template outside
// the folder.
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

func mayBeUserData(name, text string) bool {
	if isUserData(name) || name == "metadata" && text == trial.UnknownMark {
		return true
	}
	return mayBeMessage(trial.DecodeText(text))
}

func mayBeMessage(chars string) bool {
	return strings.Contains(strings.ToLower(chars), "multipart/") || strings.Contains(chars, "#cloud-config-archive")
}

type analysis struct {
	Result
	// versionlessFragments are the Content-Type headers of messages without MIME-Version in locals and
	// outputs, where a later expression may still add it. reachesResource holds the headers of messages
	// that were also seen in a resource.
	versionlessFragments []string
	reachesResource      map[string]bool
}

// visit checks one evaluated text of an argument, local or output.
func (a *analysis) visit(t siteText) {
	chars := t.decodedWithMarks()
	if chars == derivedMark && isUserData(t.name) { // It is computed from the payload in an unknown way.
		a.markAllUnknown()
	}
	if !mayBeMessage(chars) {
		return
	}

	// Finding positions takes another evaluation, so first check the text without them.
	probe := &analysis{reachesResource: a.reachesResource}
	probe.checkText(text{{chars: chars}}, t.site.IsArgument)
	if probe.hasFaults() {
		a.checkText(locate(chars, t.value.Literals(), t.site.At), t.site.IsArgument)
		return
	}
	a.versionlessFragments = append(a.versionlessFragments, probe.versionlessFragments...)
	a.MergeUnknown = a.MergeUnknown || probe.MergeUnknown
	a.TypeUnknown = a.TypeUnknown || probe.TypeUnknown
	a.VersionUnknown = a.VersionUnknown || probe.VersionUnknown
}

func (r *Result) hasFaults() bool {
	return len(r.Conflicts)+len(r.Unrendered)+len(r.WithoutVersion)+len(r.Displaced) > 0
}

func (a *analysis) markAllUnknown() {
	a.MergeUnknown, a.TypeUnknown, a.VersionUnknown = true, true, true
}

// checkText checks a value that may be a multipart message or an archive. inResource is true if it is a
// resource's argument, and so the complete user data.
func (a *analysis) checkText(t text, inResource bool) {
	chars := t.String()
	lines := t.lines()
	lines = fromFirstVisible(lines)
	message := parseMessage(lines)
	switch {
	case formatByFirstLine(lines) == archiveFormat:
		message = Part{body: lines}
	case strings.HasPrefix(firstLine(lines), "#") || !strings.HasPrefix(message.mediaType(), "multipart/"):
		return
	default:
		a.checkVersion(message, chars, inResource)
		if inResource {
			a.checkHeaderPosition(message, chars)
		}
	}
	parts := message.leafParts(0)
	if mayHoldPayload(chars) && !slices.ContainsFunc(parts, func(p Part) bool { return mayHoldPayload(joinLines(p.body)) }) {
		a.MergeUnknown, a.TypeUnknown = true, true // The payload is in the message, but its part was not found.
	}
	for n, part := range parts {
		switch {
		case part.isPayload(), part.mayBePayload():
			a.checkType(parts, n)
			a.checkMerge(parts, n)
		case firstLine(part.contentLines()) == payloadMark:
			a.checkType(parts, n)
		}
	}
}

func (a *analysis) checkHeaderPosition(message Part, chars string) {
	at := message.contentTypeLine.start()
	displaced := strings.IndexAny(chars, "\r\n") == 0 || message.contentTypeLine.indentation() > 0
	if displaced && !slices.Contains(a.Displaced, at) {
		a.Displaced = append(a.Displaced, at)
	}
}

// versionHeaderLimit is how many bytes of user data cloud-init searches for MIME-Version.
const versionHeaderLimit = 4096

func (a *analysis) checkVersion(message Part, chars string, inResource bool) {
	at := message.contentTypeLine.start()
	header := strings.TrimSpace(message.contentTypeLine.chars)
	a.reachesResource[header] = a.reachesResource[header] || inResource

	// The real payload is long, so a header after it is beyond that limit.
	head, _, _ := strings.Cut(chars[:min(len(chars), versionHeaderLimit)], payloadMark)
	switch {
	case strings.Contains(strings.ToLower(head), "mime-version:"):
		return
	case message.hasUnknownHeader:
		a.VersionUnknown = true
	case !inResource:
		a.versionlessFragments = append(a.versionlessFragments, header)
	case !slices.Contains(a.WithoutVersion, at):
		a.WithoutVersion = append(a.WithoutVersion, at)
	}
}
