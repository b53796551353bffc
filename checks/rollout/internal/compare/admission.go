package compare

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Refusal is one thing that admission says about a written object.
type Refusal struct {
	Object *model.Object
	engine.Refusal
}

// Order is a change that goes through only when one object is applied before
// another.
type Order struct {
	First, Then *model.Object
	engine.Refusal
}

// classes are those of one side, for the webhook of Clusters.
func (w *world) classes(namespace, name string) *engine.Blueprint {
	b := w.blueprint(className{namespace, name})
	if b == nil || b.err != nil {
		return nil
	}
	return b.Blueprint
}

// admitCluster asks admission about a Cluster. Where its class changes as well,
// the answer may depend on which of them is there first.
func (m *assessment) admitCluster(c, old *model.Object) ([]engine.Refusal, *Order) {
	if !admissible(old, c) {
		return nil, nil
	}

	copied := old != nil && identical(old, c)
	if copied || unedited(old, c) {
		return nil, nil
	}

	was := m.before.data(old)
	is := m.after.data(c)
	refused, err := engine.AdmitCluster(was, is, m.after.classes)
	if err != nil && old == nil {
		refused = []engine.Refusal{{Message: err.Error()}}
	}
	if err != nil || len(refused) > 0 {
		return refused, nil
	}

	name := classOf(c)
	class, inInput := m.New.Get(ClassKind, name.namespace, name.name)
	_, inBase := m.Base.Get(ClassKind, name.namespace, name.name)
	classMayChange := inInput && inBase
	if !managed(c) || !classMayChange {
		return nil, nil
	}
	if early, err := engine.AdmitCluster(was, is, m.before.classes); err == nil && len(early) > 0 {
		return nil, &Order{First: class, Then: c, Refusal: early[0]}
	}
	return nil, nil
}

// admissible reports whether the linked webhooks can judge a change: its values are known,
// and it is not meant for an older Cluster API.
func admissible(old, changed *model.Object) bool {
	_, blank := model.Incomparable(old, changed)
	return !blank && !legacy(old, changed)
}

// unedited reports whether an object exists on both sides with the same content.
func unedited(old, changed *model.Object) bool { return old != nil && Same(old, changed) }

// examines reports whether an object is selected, and is defined only once.
func (m *assessment) examines(o *model.Object) bool { return len(o.Duplicates) == 0 && m.Selects(o) }

// admitClasses asks admission about the classes of the input, with the Clusters
// that use them after the change and before it.
func (m *assessment) admitClasses() {
	on, said := m.Gates["RuntimeSDK"]
	extensions := on || !said
	for _, class := range m.New.List(ClassKind, "") {
		old, _ := m.Base.Get(ClassKind, class.Namespace, class.Name)
		if !m.examines(class) || unedited(old, class) {
			continue
		}
		if _, blank := model.Incomparable(old, class); blank || hasInlineTemplates(class) {
			continue
		}
		if old != nil && hasInlineTemplates(old) {
			continue
		}

		was := m.before.data(old)
		is := m.after.data(class)
		users, early := m.users(class)
		refused, _ := engine.AdmitClass(was, is, data(users), extensions)
		for _, r := range refused {
			m.refusals = append(m.refusals, Refusal{class, r})
		}

		if len(refused) > 0 || slices.EqualFunc(users, early, identical) {
			continue
		}
		if refused, _ = engine.AdmitClass(was, is, data(early), extensions); len(refused) > 0 {
			m.orders = append(m.orders, Order{First: users[0], Then: class, Refusal: refused[0]})
		}
	}
}

// admitNames holds new objects to what names may be, which no webhook looks at.
func (m *assessment) admitNames() {
	for _, gk := range m.New.Kinds() {
		if !Reads(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			problems := validation.IsDNS1123Subdomain(o.Name)
			if len(problems) == 0 || !m.Selects(o) {
				continue
			}
			if o.Name == "" || model.HoldsPlaceholder(o.Name) {
				continue
			}
			if _, exists := m.Base.Get(gk, o.Namespace, o.Name); !exists {
				m.refusals = append(m.refusals, Refusal{o, engine.Refusal{Field: "metadata.name", Message: "metadata.name: " + problems[0]}})
			}
		}
	}
}

// admitOthers asks admission about the objects of the input that get no verdict.
func (m *assessment) admitOthers() {
	hooks := engine.Hooks()
	for _, gk := range m.New.Kinds() {
		hook, ok := hooks[gk.Kind]
		if !ok || !Reads(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			old, _ := m.Base.Get(gk, o.Namespace, o.Name)
			if !admissible(old, o) || !m.examines(o) {
				continue
			}
			if unedited(old, o) {
				continue
			}

			refused, err := news(hook, m.before.data(m.updated(old, o)), m.after.data(o))
			if err != nil {
				refused = []engine.Refusal{{Message: err.Error()}}
			}

			for _, r := range refused {
				m.refusals = append(m.refusals, Refusal{o, r})
			}
		}
	}
}

// updated is the stored object that o replaces in place, or nil if admission sees a creation.
func (m *assessment) updated(old, o *model.Object) *model.Object {
	if m.Renamed != nil && m.Renamed(o) {
		return nil
	}
	return old
}

// withheld reports whether admission refuses a template that a pool is made from,
// so that the change of it does not arrive.
func (t *topology) withheld(made engine.Made) bool {
	return slices.ContainsFunc(t.assessment.refusals, func(r Refusal) bool { return t.from(made, r.Object) })
}

// from reports whether a pool is made from a template.
func (t *topology) from(made engine.Made, template *model.Object) bool {
	inClass := t.after.blueprint != nil && slices.Contains(t.after.blueprint.uses, template)
	return inClass && generatedFrom(made, template)
}

func generatedFrom(made engine.Made, template *model.Object) bool {
	return made.From(schema.GroupKind(template.GroupKind()), template.Name)
}

// users are the Clusters of a class, after the change and before it.
func (m *assessment) users(class *model.Object) (after, before []*model.Object) {
	name := className{class.Namespace, class.Name}
	uses := func(c *model.Object) bool { return managed(c) && classOf(c) == name }
	for _, c := range m.Base.List(ClusterKind, "") {
		if uses(c) {
			before = append(before, c)
		}
		if _, changed := m.New.Get(ClusterKind, c.Namespace, c.Name); !changed && uses(c) {
			after = append(after, c)
		}
	}

	for _, c := range m.New.List(ClusterKind, "") {
		if uses(c) {
			after = append(after, c)
		}
	}
	return after, before
}

func data(list []*model.Object) []engine.Object {
	return lists.Pick(list, func(o *model.Object) (engine.Object, bool) {
		d, err := object(o)
		return d, err == nil
	})
}

// refusedClass reports whether admission refuses the change of a class, so that
// nothing of it reaches its Clusters.
func (m *assessment) refusedClass(name className) bool {
	return slices.ContainsFunc(m.refusals, func(r Refusal) bool {
		return r.Object.GroupKind() == ClassKind && name == className{r.Object.Namespace, r.Object.Name}
	})
}
