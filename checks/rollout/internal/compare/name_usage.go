package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// nameUsage is everything in a ClusterClass through which a name can reach a machine's template.
type nameUsage struct {
	patches         []any // the decoded patches that write a name
	namingTemplates []string
}

func nameUsageOf(spec model.Value) nameUsage {
	var patches []any
	for _, patch := range spec.Get("patches").Items() {
		if data, err := poolspec.Decode(patch); err == nil && builtinUsageOf(patch).writesName {
			patches = append(patches, data)
		}
	}
	if patches == nil {
		return nameUsage{} // no patch reads what the naming templates produce
	}
	return nameUsage{patches: patches, namingTemplates: namingTemplates(spec)}
}

// namingTemplates lists the templates for the names of generated objects. Each worker's template is
// preceded by its class name, so that comparing two lists also shows a template that moves.
func namingTemplates(spec model.Value) []string {
	out := []string{spec.Get("infrastructureNamingStrategy", "template").Text()}
	parts := []model.Value{spec.Get("infrastructure"), spec.Get("controlPlane")}
	for _, workerKind := range model.WorkerLists {
		parts = append(parts, spec.Get("workers", workerKind.Field).Items()...)
	}
	for _, part := range parts {
		if template := part.Get("naming", "template").Text() + part.Get("namingStrategy", "template").Text(); template != "" {
			out = append(out, part.Get("class").Text(), template)
		}
	}
	return out
}
