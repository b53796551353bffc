package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The webhooks of a Cluster and of its ClusterClass each read the other object, so the order in which
// they are applied matters. Each is first checked against the new state of the other. If it passes, but
// fails against the old state, the change works in one order only.

// ApplyOrder says that admission accepts a change only if First is applied before Then. For example, a
// ClusterClass must get a new worker class before a Cluster uses it. Refusal is the answer to the wrong order.
type ApplyOrder struct {
	First, Then *model.Object
	engine.Refusal
	// IsCircular is true if First also has to wait for Then, as when a worker class is renamed in both.
	IsCircular bool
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
	class, inInput := m.New.Get(model.ClusterClassKind, name.namespace, name.name)
	_, inBase := m.Base.Get(model.ClusterClassKind, name.namespace, name.name)
	classMayChange := inInput && inBase
	if !hasTopology(c) || !classMayChange {
		return nil, nil
	}
	if withOldClass, err := engine.AdmitCluster(oldData, newData, m.oldStore.findClass); err == nil && len(withOldClass) > 0 {
		return nil, &ApplyOrder{First: class, Then: c, Refusal: withOldClass[0]}
	}
	return nil, nil
}

// findClass looks up a ClusterClass for the Cluster webhook.
func (store *objectStore) findClass(namespace, name string) *engine.Blueprint {
	b := store.blueprint(className{namespace, name})
	if b == nil || b.err != nil {
		return nil
	}
	return b.Blueprint
}

// admitClasses runs the ClusterClass webhook on the changed classes. If a class is accepted with the
// new Clusters but not with the old ones, the Clusters must be applied first.
func (m *assessment) admitClasses() {
	on, isSet := m.Gates["RuntimeSDK"]
	mayUseExtensions := on || !isSet
	for _, class := range m.New.List(model.ClusterClassKind, "") {
		old, _ := m.Base.Get(model.ClusterClassKind, class.Namespace, class.Name)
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
		m.refuse(class, refusals...)

		if len(refusals) == 0 && !slices.EqualFunc(newClusters, oldClusters, isIdentical) {
			m.findClusterToApplyFirst(old, class, oldClusters, mayUseExtensions)
		}
	}
}

// findClusterToApplyFirst records the first Cluster whose old state makes the webhook refuse the class.
// That Cluster may now use another class. One that also waits for the class takes precedence.
func (m *assessment) findClusterToApplyFirst(oldClass, class *model.Object, oldClusters []*model.Object, mayUseExtensions bool) {
	oldData := m.oldStore.data(oldClass)
	newData := m.newStore.data(class)

	// Usually no Cluster is refused, which one call for all of them shows.
	refusals, _ := engine.AdmitClass(oldData, newData, readableData(oldClusters), mayUseExtensions)
	if len(refusals) == 0 {
		return
	}

	var orders []ApplyOrder
	for _, oldCluster := range oldClusters {
		edited, isInInput := m.New.Get(model.ClusterKind, oldCluster.Namespace, oldCluster.Name)
		if !isInInput {
			continue
		}

		refusals, _ = engine.AdmitClass(oldData, newData, readableData([]*model.Object{oldCluster}), mayUseExtensions)
		if len(refusals) == 0 {
			continue
		}
		_, reverse := m.admitCluster(edited, oldCluster)
		order := ApplyOrder{First: edited, Then: class, Refusal: refusals[0], IsCircular: reverse != nil && reverse.First == class}
		if order.IsCircular || len(orders) == 0 {
			orders = []ApplyOrder{order}
		}
		if order.IsCircular {
			break
		}
	}
	m.applyOrders = append(m.applyOrders, orders...)
}

// clustersUsing returns the Clusters that use a class after and before the change.
func (m *assessment) clustersUsing(class *model.Object) (after, before []*model.Object) {
	name := className{class.Namespace, class.Name}
	uses := func(c *model.Object) bool { return hasTopology(c) && classOf(c) == name }
	for _, c := range m.Base.List(model.ClusterKind, "") {
		if uses(c) {
			before = append(before, c)
		}
		if _, inInput := m.New.Get(model.ClusterKind, c.Namespace, c.Name); !inInput && uses(c) {
			after = append(after, c)
		}
	}

	for _, c := range m.New.List(model.ClusterKind, "") {
		if uses(c) {
			after = append(after, c)
		}
	}
	return after, before
}

func (m *assessment) isClassRefused(name className) bool {
	return slices.ContainsFunc(m.refusals, func(r Refusal) bool {
		return r.Object.GroupKind() == model.ClusterClassKind && name == className{r.Object.Namespace, r.Object.Name}
	})
}
