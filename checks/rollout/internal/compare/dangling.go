package compare

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// parts are the references of an object to what it consists of, beside those to what
// its machines are made from.
var parts = [][]string{{"spec", "controlPlaneRef"}, {"spec", "infrastructureRef"}}

// namedBy are the references of an object that decide about machines. Those of a
// topology are up to its controller.
func namedBy(o *model.Object) []model.Reference {
	if o == nil {
		return nil
	}

	f := follower{base: model.NewBuilder().Snapshot(), seen: map[model.Reference]bool{}}
	_, made := o.Label(OwnedLabel)
	upToTopology := made || managed(o)
	switch {
	case upToTopology, strings.HasPrefix(o.Group(), "infrastructure."):
	case !Reads(o.GroupKind()) && !kinds.HasParts(o.GroupKind()):
	case o.GroupKind() == ClassKind:
		f.templates(o.Get("spec"), o.Namespace)
	default:
		for _, path := range slices.Concat(parts, TemplateRefs()) {
			f.ref(o.Get(path...), o.Namespace)
		}
	}
	return f.found
}

// newlyNamed are references that an object did not have before.
func newlyNamed(old, o *model.Object) []model.Reference {
	before := namedBy(old)
	return slices.DeleteFunc(namedBy(o), func(ref model.Reference) bool { return slices.Contains(before, ref) })
}

// dangling tells what the change refers to and nobody has seen, in one line for all. It
// may exist all the same, so nothing is refused.
func (m *assessment) dangling() []model.NotEvaluated {
	const most = 3
	var lost []string
	for _, o := range m.New.All() {
		if !m.Selects(o) {
			continue
		}

		old, _ := m.Base.Get(o.GroupKind(), o.Namespace, o.Name)
		for _, ref := range newlyNamed(old, o) {
			if m.holds(ref) || model.HoldsPlaceholder(ref.Name) {
				continue
			}
			text := ref.Kind + " " + ref.Name + " (of " + o.Kind + " " + o.Name
			if is, _, known := Meant(ref.GroupKind); known && is != ref.GroupKind {
				text += "; " + is.Kind + " of " + is.Group + " is probably meant"
			}
			lost = append(lost, text+")")
		}
	}

	if len(lost) == 0 {
		return nil
	}

	examples := strings.Join(lost[:min(most, len(lost))], ", ")
	if more := len(lost) - most; more > 0 {
		examples += fmt.Sprintf(", and %d more", more)
	}

	return []model.NotEvaluated{{
		ID: "reference", Because: "neither the input nor the base contains " + examples + ": it may not exist, and its content was not checked",
		How: "add its folder with --filename, or use --base live",
	}}
}

// holds reports whether a side has an object. Manifests without a namespace may end up
// in any.
func (m *assessment) holds(ref model.Reference) bool {
	for _, s := range []*model.Snapshot{m.New, m.Base} {
		if slices.ContainsFunc(s.Problems(), func(p model.Problem) bool { return p.Kind == ref.GroupKind }) {
			return true // it could not be asked for, which is said
		}
		if _, there := s.Get(ref.GroupKind, ref.Namespace, ref.Name); there {
			return true // as most are: a fleet has too many to look through them for each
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
