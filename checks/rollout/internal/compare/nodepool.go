package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// NodePoolKind is that of HyperShift's NodePools.
var NodePoolKind = model.GroupKind{Group: "hypershift.openshift.io", Kind: "NodePool"}

// nodePool has the types of what people write of HyperShift's NodePools.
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

// admitNodePools takes over what the API server rejects. For callers that did not ask it,
// it checks the types of NodePools.
func (m *assessment) admitNodePools() {
	rejected := map[*model.Object]bool{}
	for _, f := range m.Rejected {
		ref := f.Object.Reference()
		if o, ok := m.New.Get(ref.GroupKind, ref.Namespace, ref.Name); ok && m.Selects(o) {
			rejected[o] = true
			m.refusals = append(m.refusals, Refusal{o, engine.Refusal{Field: f.Field, Message: f.Message}})
		}
	}

	for _, o := range m.New.List(NodePoolKind, "") {
		if rejected[o] || !m.examines(o) {
			continue
		}

		old, _ := m.Base.Get(NodePoolKind, o.Namespace, o.Name)
		if _, blank := model.Incomparable(old, o); blank {
			continue
		}

		for _, r := range engine.Mistyped(m.after.data(o), nodePool{}) {
			m.refusals = append(m.refusals, Refusal{o, r})
		}
	}
}
