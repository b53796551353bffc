package compare

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file runs Cluster API's admission webhooks in process. m.New, the input, is what is applied, and
// m.Base, the old state, is what the API server has stored. newStore and oldStore decode their objects.

// Refusal is one reason for which admission refuses an object.
type Refusal struct {
	Object *model.Object
	engine.Refusal
}

// ApplyOrder says that admission accepts a change only if First is applied before Then. For example, a
// ClusterClass must get a new worker class before a Cluster uses it. Refusal is the answer to the wrong order.
type ApplyOrder struct {
	First, Then *model.Object
	engine.Refusal
}

// findClass looks up a ClusterClass for the Cluster webhook.
func (store *objectStore) findClass(namespace, name string) *engine.Blueprint {
	b := store.blueprint(className{namespace, name})
	if b == nil || b.err != nil {
		return nil
	}
	return b.Blueprint
}

// admitCluster runs the Cluster webhook. If the Cluster is accepted with its new class but not with the
// old one, it returns the order in which they must be applied.
func (m *assessment) admitCluster(c, old *model.Object) ([]engine.Refusal, *ApplyOrder) {
	if !canRunWebhooks(old, c) {
		return nil, nil
	}

	identical := old != nil && isIdentical(old, c)
	if identical || isUnchanged(old, c) {
		return nil, nil
	}

	oldData := m.oldStore.data(old)
	newData := m.newStore.data(c)
	refusals, err := engine.AdmitCluster(oldData, newData, m.newStore.findClass)
	if err != nil && old == nil {
		refusals = []engine.Refusal{{Message: err.Error()}}
	}
	if err != nil || len(refusals) > 0 {
		return refusals, nil
	}

	// The Cluster is accepted. If the input also has its class, check whether the old class accepts it too.
	name := classOf(c)
	class, inInput := m.New.Get(ClassKind, name.namespace, name.name)
	_, inBase := m.Base.Get(ClassKind, name.namespace, name.name)
	classMayChange := inInput && inBase
	if !hasTopology(c) || !classMayChange {
		return nil, nil
	}
	if withOldClass, err := engine.AdmitCluster(oldData, newData, m.oldStore.findClass); err == nil && len(withOldClass) > 0 {
		return nil, &ApplyOrder{First: class, Then: c, Refusal: withOldClass[0]}
	}
	return nil, nil
}

// canRunWebhooks reports whether a change has no unresolved values, and is not meant for an older Cluster API.
func canRunWebhooks(old, changed *model.Object) bool {
	_, incomparable := model.WhyIncomparable(old, changed)
	return !incomparable && !targetsOlderClusterAPI(old, changed)
}

// isUnchanged reports whether old exists, and has the same spec, labels and annotations as changed.
func isUnchanged(old, changed *model.Object) bool { return old != nil && Same(old, changed) }

// shouldCheck reports whether the user selected an object, and it has no duplicate YAML keys.
func (m *assessment) shouldCheck(o *model.Object) bool { return len(o.Duplicates) == 0 && m.Selects(o) }

// admitClasses runs the ClusterClass webhook on the changed classes. If a class is accepted with the
// new Clusters but not with the old ones, the Clusters must be applied first.
func (m *assessment) admitClasses() {
	on, isSet := m.Gates["RuntimeSDK"]
	mayUseExtensions := on || !isSet
	for _, class := range m.New.List(ClassKind, "") {
		old, _ := m.Base.Get(ClassKind, class.Namespace, class.Name)
		if !m.shouldCheck(class) || isUnchanged(old, class) {
			continue
		}
		if _, incomparable := model.WhyIncomparable(old, class); incomparable || hasInlineTemplates(class) {
			continue
		}
		if old != nil && hasInlineTemplates(old) {
			continue
		}

		oldData := m.oldStore.data(old)
		newData := m.newStore.data(class)
		newClusters, oldClusters := m.clustersUsing(class)
		refusals, _ := engine.AdmitClass(oldData, newData, readableData(newClusters), mayUseExtensions)
		for _, r := range refusals {
			m.refusals = append(m.refusals, Refusal{class, r})
		}

		if len(refusals) == 0 && !slices.EqualFunc(newClusters, oldClusters, isIdentical) {
			m.findClusterToApplyFirst(old, class, oldClusters, mayUseExtensions)
		}
	}
}

// findClusterToApplyFirst records the first Cluster whose old state makes the webhook refuse the class.
// That Cluster may now use another class.
func (m *assessment) findClusterToApplyFirst(oldClass, class *model.Object, oldClusters []*model.Object, mayUseExtensions bool) {
	oldData := m.oldStore.data(oldClass)
	newData := m.newStore.data(class)

	// Usually no Cluster is refused, which one call for all of them shows.
	refusals, _ := engine.AdmitClass(oldData, newData, readableData(oldClusters), mayUseExtensions)
	if len(refusals) == 0 {
		return
	}

	for _, oldCluster := range oldClusters {
		edited, isInInput := m.New.Get(ClusterKind, oldCluster.Namespace, oldCluster.Name)
		if !isInInput {
			continue
		}

		refusals, _ = engine.AdmitClass(oldData, newData, readableData([]*model.Object{oldCluster}), mayUseExtensions)
		if len(refusals) > 0 {
			m.applyOrders = append(m.applyOrders, ApplyOrder{First: edited, Then: class, Refusal: refusals[0]})
			return
		}
	}
}

// admitNames refuses new objects with invalid names, which the API server checks instead of a webhook.
func (m *assessment) admitNames() {
	for _, gk := range m.New.Kinds() {
		if !IsRelevantKind(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			problems := validation.IsDNS1123Subdomain(o.Name)
			if len(problems) == 0 || !m.Selects(o) {
				continue
			}
			if o.Name == "" || model.ContainsVariable(o.Name) {
				continue
			}
			if _, exists := m.Base.Get(gk, o.Namespace, o.Name); !exists {
				m.refusals = append(m.refusals, Refusal{o, engine.Refusal{Field: "metadata.name", Message: "metadata.name: " + problems[0]}})
			}
		}
	}
}

// admitOthers runs the webhooks of the objects that are not pools, such as templates.
func (m *assessment) admitOthers() {
	hooks := engine.Hooks()
	for _, gk := range m.New.Kinds() {
		hook, ok := hooks[gk.Kind]
		if !ok || !IsRelevantKind(gk) {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			old, _ := m.Base.Get(gk, o.Namespace, o.Name)
			if !canRunWebhooks(old, o) || !m.shouldCheck(o) {
				continue
			}
			if isUnchanged(old, o) {
				continue
			}

			refusals, err := newRefusals(hook, m.oldStore.data(m.oldForAdmission(old, o)), m.newStore.data(o))
			if err != nil {
				refusals = []engine.Refusal{{Message: err.Error()}}
			}

			for _, r := range refusals {
				m.refusals = append(m.refusals, Refusal{o, r})
			}
		}
	}
}

// oldForAdmission returns old, or nil if the deploy tool creates o under a new name, so that admission
// sees a create.
func (m *assessment) oldForAdmission(old, o *model.Object) *model.Object {
	if m.Renamed != nil && m.Renamed(o) {
		return nil
	}
	return old
}

// usesRefusedTemplate reports whether admission refuses the edit of a template that a pool is generated from.
func (t *topology) usesRefusedTemplate(generated engine.Made) bool {
	return slices.ContainsFunc(t.assessment.refusals, func(r Refusal) bool { return t.usesClassTemplate(generated, r.Object) })
}

func (t *topology) usesClassTemplate(generated engine.Made, template *model.Object) bool {
	inClass := t.after.blueprint != nil && slices.Contains(t.after.blueprint.classAndTemplates, template)
	return inClass && generatedFrom(generated, template)
}

func generatedFrom(generated engine.Made, template *model.Object) bool {
	return generated.From(schema.GroupKind(template.GroupKind()), template.Name)
}

// clustersUsing returns the Clusters that use a class after and before the change.
func (m *assessment) clustersUsing(class *model.Object) (after, before []*model.Object) {
	name := className{class.Namespace, class.Name}
	uses := func(c *model.Object) bool { return hasTopology(c) && classOf(c) == name }
	for _, c := range m.Base.List(ClusterKind, "") {
		if uses(c) {
			before = append(before, c)
		}
		if _, inInput := m.New.Get(ClusterKind, c.Namespace, c.Name); !inInput && uses(c) {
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

// readableData returns the objects as decoded JSON, and skips those that cannot be decoded.
func readableData(list []*model.Object) []engine.Object {
	return lists.FilterMap(list, func(o *model.Object) (engine.Object, bool) {
		d, err := objectData(o)
		return d, err == nil
	})
}

func (m *assessment) isClassRefused(name className) bool {
	return slices.ContainsFunc(m.refusals, func(r Refusal) bool {
		return r.Object.GroupKind() == ClassKind && name == className{r.Object.Namespace, r.Object.Name}
	})
}
