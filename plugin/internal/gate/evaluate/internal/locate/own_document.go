package locate

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A chart's template often has several objects, whose edited lines look alike:
//
//	apiVersion: bootstrap.cluster.x-k8s.io/v1beta2   This contains the new version of the MachineDeployment too.
//	kind: KubeadmConfigTemplate
//	---
//	apiVersion: cluster.x-k8s.io/v1beta2
//	kind: MachineDeployment

// inOwnDocument moves a position in a template out of the document of another kind of object, to the best of the other
// edits. It keeps the file, because users' settings suppress findings by their file.
func (l *Locator) inOwnDocument(at model.Position, r *rollout.Rollout, cause rollout.Cause, clues clues) model.Position {
	kind, edits := kindOfCause(r, cause), l.diffs.editsOf(at.File)
	if kind == "" || at.File != cause.Template || at.Line == 0 || len(edits) == 0 {
		return at
	}
	lines := l.diffs.diffs[at.File].lines
	isOfOtherObject := func(line int) bool {
		found := kindAround(lines, line-1)
		return found != "" && found != kind
	}
	if !isOfOtherObject(at.Line) {
		return at
	}

	best, bestScore := model.Position{File: at.File}, cannotBeCause
	for _, e := range edits {
		if score := e.score(cause, r, clues); score > bestScore && !isOfOtherObject(e.Line) {
			best, bestScore = e.Position, score
		}
	}
	return best
}

// kindOfCause returns the kind of the object that has the changed field. It returns "" if that is uncertain, as
// for a topology, a deletion or the rollout of a NodePool.
func kindOfCause(r *rollout.Rollout, cause rollout.Cause) string {
	switch {
	case cause.Inside && len(cause.Via) > 0:
		kind, _, _ := strings.Cut(cause.Via[len(cause.Via)-1], " ") // It is "Kind name".
		return kind
	case len(cause.Via) == 0 && r.Group != "" && r.How != rollout.Deleted:
		return r.Kind
	}
	return ""
}

var literalKind = regexp.MustCompile(`^kind:\s*["']?(\w+)["']?\s*$`)

// kindAround returns the kind of the document that has a line. It returns "" if that is unknown, or if the
// line may affect other documents, as an assignment or a named template does.
func kindAround(lines []string, index int) (kind string) {
	if index >= len(lines) || strings.HasPrefix(strings.TrimSpace(lines[index]), "{{") {
		return ""
	}
	isSeparator := func(line string) bool { return strings.HasPrefix(line, "---") }
	for index > 0 && !isSeparator(lines[index-1]) {
		index--
	}
	for _, line := range lines[index:] {
		if isSeparator(line) {
			break
		}
		if namedTemplate.MatchString(line) {
			return ""
		}
		if match := literalKind.FindStringSubmatch(line); match != nil {
			kind = match[1]
		}
	}
	return kind
}
