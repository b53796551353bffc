package manifest

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// argoHeader matches a literal apiVersion of the Argo projects with the literal kind below it.
var argoHeader = regexp.MustCompile(`(?m)^ *apiVersion: +argoproj\.io/v\w+[ \r]*\n *kind: +(\w+)[ \r]*$`)

// withoutOtherArgoKinds drops the apiVersion of each Rollout, Workflow, AppProject and the like. They
// share their API group with Application, but deliver no manifests.
func withoutOtherArgoKinds(text string) string {
	if !strings.Contains(text, Application.Group+"/v") {
		return text
	}
	return argoHeader.ReplaceAllStringFunc(text, func(header string) string {
		kind := argoHeader.FindStringSubmatch(header)[1]
		if DefinesUnit(model.GroupKind{Group: Application.Group, Kind: kind}) || strings.HasSuffix(kind, "List") {
			return header
		}
		return "kind: " + kind
	})
}
