package compare

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// This file predicts which objects the API server refuses when the manifests in Input.New are applied
// over the stored objects in Input.Base.

// Refusal is one reason for which admission refuses an object.
type Refusal struct {
	Object *model.Object
	engine.Refusal
}

// refuse records why admission refuses o, unless the user has accepted that as mistaken.
func (m *assessment) refuse(o *model.Object, reasons ...engine.Refusal) {
	if m.isAdmitted(o) {
		return
	}
	for _, reason := range reasons {
		m.refusals = append(m.refusals, Refusal{o, reason})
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
				m.refuse(o, engine.Refusal{Field: "metadata.name", Message: problems[0]})
			}
		}
	}
}

// admitNonPoolObjects runs the webhooks of the objects that are not pools, such as templates.
func (m *assessment) admitNonPoolObjects() {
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
			if err != nil { // Perhaps only the old manifest cannot be decoded. No API server has stored that one.
				refusals, err = hook(nil, m.newStore.data(o))
			}
			if err != nil {
				refusals = []engine.Refusal{{Message: err.Error()}}
			}

			m.refuse(o, refusals...)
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

// canRunWebhooks reports whether a change has no unresolved values, and is not meant for an older Cluster API.
func canRunWebhooks(old, changed *model.Object) bool {
	_, incomparable := model.WhyIncomparable(old, changed)
	return !incomparable && !targetsOlderClusterAPI(old, changed)
}

// isUnchanged reports whether old exists, and has the same API version, spec, labels and annotations as changed.
func isUnchanged(old, changed *model.Object) bool {
	return old != nil && old.APIVersion == changed.APIVersion && Same(old, changed)
}

// shouldCheck reports whether the user selected an object, and it has no duplicate YAML keys.
func (m *assessment) shouldCheck(o *model.Object) bool { return len(o.Duplicates) == 0 && m.Selects(o) }

// newRefusals runs a webhook and drops the refusals that the unchanged old object gets too. The real
// cluster accepted that object, so they do not apply there.
func newRefusals(admit engine.Hook, old, changed engine.Object) ([]engine.Refusal, error) {
	if old != nil && engine.Equal(old, changed) {
		return nil, nil
	}

	list, err := admit(old, changed)
	if err != nil || len(list) == 0 {
		return list, err
	}
	if old == nil {
		return list, nil
	}

	preexisting, err := admit(old, old)
	return slices.DeleteFunc(list, func(r engine.Refusal) bool { return slices.Contains(preexisting, r) }), err
}

func (m *assessment) isObjectRefused(o *model.Object) bool {
	return slices.ContainsFunc(m.refusals, func(r Refusal) bool { return r.Object.Reference() == o.Reference() })
}
