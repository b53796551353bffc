package compare

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var clusterPartRefs = [][]string{{"spec", "controlPlaneRef"}, {"spec", "infrastructureRef"}}

// machineReferences returns an object's references that affect machines. It skips those that a topology
// controller manages.
func machineReferences(o *model.Object) []model.Reference {
	if o == nil {
		return nil
	}

	refs := referenceCollector{base: model.NewBuilder().Snapshot(), seen: map[model.Reference]bool{}}
	_, generated := o.Label(wellknown.TopologyOwnedLabel)
	managedByTopology := generated || hasTopology(o)
	switch {
	case managedByTopology, strings.HasPrefix(o.Group(), "infrastructure."): // nothing to collect
	case !IsRelevantKind(o.GroupKind()) && !kinds.HasParts(o.GroupKind()): // not related to Cluster API
	case o.GroupKind() == model.ClusterClassKind:
		refs.addClassTemplates(o.Get("spec"), o.Namespace)
	default:
		for _, path := range slices.Concat(clusterPartRefs, TemplateRefs()) {
			refs.addRef(o.Get(path...), o.Namespace)
		}
	}
	return refs.found
}

func addedReferences(old, o *model.Object) []model.Reference {
	before := machineReferences(old)
	return slices.DeleteFunc(machineReferences(o), func(ref model.Reference) bool { return slices.Contains(before, ref) })
}

// danglingReferenceNotes returns one note for all new references whose targets are in neither the input
// nor the base. They may still exist in the cluster, so nothing is refused.
func (m *assessment) danglingReferenceNotes() []model.NotEvaluated {
	const maxExamples = 3
	var dangling []string
	for _, o := range m.New.All() {
		if !m.Selects(o) {
			continue
		}

		old := m.Base.Find(o.Reference())
		for _, ref := range addedReferences(old, o) {
			if m.mayExist(ref) || model.ContainsVariable(ref.Name) {
				continue
			}
			text := ref.Kind + " " + ref.Name + " (referenced by " + o.Kind + " " + o.Name
			if intended, _, known := ClosestKnownKind(ref.GroupKind); known && intended != ref.GroupKind {
				text += "; " + intended.Kind + " of " + intended.Group + " is probably meant"
			}
			dangling = append(dangling, text+")")
		}
	}

	if len(dangling) == 0 {
		return nil
	}

	examples := strings.Join(dangling[:min(maxExamples, len(dangling))], ", ")
	if more := len(dangling) - maxExamples; more > 0 {
		examples += fmt.Sprintf(", and %d more", more)
	}

	how := "add the folder that has the missing manifest with --filename, or use --base live"
	if m.Base.Proves() { // The base is the cluster already.
		how = "correct the reference, or add the missing manifest to the change"
	}
	return []model.NotEvaluated{{
		ID: "reference", Because: "neither the input nor the base contains " + examples + ", so the reference may point to nothing, and the referenced content was not checked",
		How: how,
	}}
}

// mayExist reports whether the old or the new state has an object, or could not read its kind. A manifest without a
// namespace matches any namespace.
func (m *assessment) mayExist(ref model.Reference) bool {
	for _, s := range []*model.Snapshot{m.New, m.Base} {
		if slices.ContainsFunc(s.Problems(), func(p model.Problem) bool { return p.Kind == ref.GroupKind }) {
			return true // the failure to read the kind is reported elsewhere
		}
		if _, exists := s.Get(ref.GroupKind, ref.Namespace, ref.Name); exists {
			return true // the common case, which avoids the linear search below
		}

		for _, o := range s.List(ref.GroupKind, "") {
			if o.Name != ref.Name {
				continue
			}
			if o.Namespace == ref.Namespace || !o.Get("metadata", "namespace").Exists() {
				return true
			}
		}
	}
	return false
}
