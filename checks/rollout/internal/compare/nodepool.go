package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// nodePool has the commonly written fields of a NodePool, for checking their types.
type nodePool struct {
	Spec struct {
		ClusterName string `json:"clusterName"`
		Replicas    int32  `json:"replicas"`
		Arch        string `json:"arch"`
		PausedUntil string `json:"pausedUntil"`
		AutoScaling struct {
			Min int32 `json:"min"`
			Max int32 `json:"max"`
		} `json:"autoScaling"`
		Release struct {
			Image string `json:"image"`
		} `json:"release"`
		Management struct {
			UpgradeType string `json:"upgradeType"`
			AutoRepair  bool   `json:"autoRepair"`
		} `json:"management"`
		Config []struct {
			Name string `json:"name"`
		} `json:"config"`
		TuningConfig []struct {
			Name string `json:"name"`
		} `json:"tuningConfig"`
		NodeLabels map[string]string `json:"nodeLabels"`
	} `json:"spec"`
}

// addRejections records as refusals what the caller's schema validation or dry run rejected. It returns
// the rejected objects.
func (m *assessment) addRejections() map[*model.Object]bool {
	rejected := map[*model.Object]bool{}
	for _, f := range m.Rejected {
		ref := f.Object.Reference()
		if o, ok := m.New.Get(ref.GroupKind, ref.Namespace, ref.Name); ok && m.Selects(o) {
			rejected[o] = true
			m.refuse(o, engine.Refusal{Field: f.Field, Message: f.Message})
		}
	}
	return rejected
}

// admitNodePools checks the field types of the NodePools that are not rejected yet, in case the caller
// did not validate them.
func (m *assessment) admitNodePools(rejected map[*model.Object]bool) {
	for _, o := range m.New.List(model.NodePoolKind, "") {
		if rejected[o] || !m.shouldCheck(o) {
			continue
		}

		old, _ := m.Base.Get(model.NodePoolKind, o.Namespace, o.Name)
		if _, incomparable := model.WhyIncomparable(old, o); incomparable {
			continue
		}

		m.refuse(o, engine.Mistyped(m.newStore.data(o), nodePool{})...)
	}
}
