package pipeline

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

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
		if embedded := kinds.ManifestsInText(kinds.WithoutHCLAssignments(text)); len(embedded) > 0 {
			return embedded
		}
	}
	return nil
}
