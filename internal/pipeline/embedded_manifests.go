package pipeline

import (
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// hclAssignment matches `key =`, as in the object of Terraform's kubernetes_manifest.
var hclAssignment = regexp.MustCompile(`(?m)^(\s*"?\w+"?)\s*=\s`)

// EmbeddedManifests lists the pools, clusters and templates that are written inside a file which is no
// manifest itself, such as a script or a Terraform module.
func (f ChangedFile) EmbeddedManifests() []kinds.Link {
	if f.IsDocumentation() || f.HasObjects() {
		return nil
	}

	before, after := f.Texts()
	for _, content := range [][]byte{after, before} {
		text := string(content)
		if !kinds.MentionsMachineAPI(text) {
			continue
		}
		if embedded := kinds.ManifestsInText(hclAssignment.ReplaceAllString(text, "$1: ")); len(embedded) > 0 {
			return embedded
		}
	}
	return nil
}
