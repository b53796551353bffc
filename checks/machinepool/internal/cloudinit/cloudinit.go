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
	if m.Runs[0].Exhausted() { // It has hit the step limit.
		a.markAllUnknown()
	}
	// A local without MIME-Version is judged where a resource uses it. If no such use was seen, it stays undecided.
	for _, contentTypeLine := range a.versionlessFragments {
		if !a.reachesResource[contentTypeLine] {
			a.VersionUnknown = true
		}
	}
	return a.Result
}

// mayBuildMessage is a quick test for words of a multipart message, or for a path to a template outside
// the folder.
func mayBuildMessage(files map[string][]byte) bool {
	// "ultipart/" matches both multipart/ and Multipart/.
	words := []string{"cloudinit_config", "ultipart/", "ULTIPART/", "cloud-config-archive", "../"}
	for _, content := range files {
		for _, word := range words {
			if bytes.Contains(content, []byte(word)) {
				return true
			}
		}
	}
	return false
}

func mayBeUserData(name, text string) bool {
	// Some clouds take the user data as a key of the map "metadata", whose keys may be unknown.
	mayHaveUserDataKey := name == "metadata" && text == trial.UnknownMark
	return isUserData(name) || mayHaveUserDataKey || mayBeMessage(trial.DecodeText(text))
}

func mayBeMessage(chars string) bool {
	return strings.Contains(strings.ToLower(chars), "multipart/") || strings.Contains(chars, "#cloud-config-archive")
}

// analysis accumulates the Result over all texts of a module.
type analysis struct {
	Result

	// A message in a local or output may lack MIME-Version, because a later expression can add it. So
	// only the argument of a resource is judged. A message is recognized there by its Content-Type line.

	// versionlessFragments has that line for each local or output without MIME-Version.
	versionlessFragments []string
	// reachesResource is true for the lines that were seen in the argument of a resource.
	reachesResource map[string]bool
}

// visit checks one evaluated text of an argument, local or output.
func (a *analysis) visit(t siteText) {
	chars := t.decodedWithMarks()
	isUnknownFunctionOfPayload := chars == derivedMark
	if isUnknownFunctionOfPayload && isUserData(t.name) {
		a.markAllUnknown()
	}
	if !mayBeMessage(chars) {
		return
	}

	// Finding positions takes another evaluation, so first check the text without them.
	probe := &analysis{reachesResource: a.reachesResource}
	probe.checkText(text{{chars: chars}}, t.site.IsArgument)
	if probe.hasFaults() {
		withPositions := locate(chars, t.value.Literals(), t.site.At)
		a.checkText(withPositions, t.site.IsArgument)
		return
	}
	a.addUndecidedChecks(probe)
}

func (a *analysis) addUndecidedChecks(probe *analysis) {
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
	lines := fromFirstVisible(t.lines())
	if formatByFirstLine(lines) == archiveFormat {
		a.checkPayloadParts(Part{body: lines}, chars) // An archive has no headers.
		return
	}

	message := parseMessage(lines)
	isScriptOrConfig := strings.HasPrefix(firstLine(lines), "#")
	if isScriptOrConfig || !strings.HasPrefix(message.mediaType(), "multipart/") {
		return
	}
	a.checkVersion(message, chars, inResource)
	if inResource {
		a.checkHeaderPosition(message, chars)
	}
	a.checkPayloadParts(message, chars)
}

// checkPayloadParts checks that cloud-init renders each part with the bootstrap data, and keeps its
// lists when it merges the parts. chars is the text of the whole message.
func (a *analysis) checkPayloadParts(message Part, chars string) {
	const nestingDepth = 0
	parts := message.leafParts(nestingDepth)
	if mayHoldPayload(chars) && !slices.ContainsFunc(parts, func(p Part) bool { return mayHoldPayload(joinLines(p.body)) }) {
		a.MergeUnknown, a.TypeUnknown = true, true // The payload is in the message, but its part was not found.
	}
	for n, part := range parts {
		switch {
		case part.isCertainlyPayload(), part.mayBePayload():
			a.checkRendering(parts, n)
			a.checkMerge(parts, n)
		case firstLine(part.contentLines()) == payloadMark:
			// cloud-init does not take this part for a cloud-config, so nothing is merged.
			a.checkRendering(parts, n)
		}
	}
}
