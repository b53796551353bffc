package approval

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// HasEverAccepted reports whether an entry has accepted errors with the rule and object of f, for whichever
// manifest. The entry may have expired, or an earlier commit may have removed it.
func (m *Matcher) HasEverAccepted(f *model.Finding) bool {
	s := m.Prediction(model.Meta{ID: f.Rule}, []*model.Finding{f}, Manifests).Subject()
	first := Entry{
		Subject: s.ID, Target: s.Target, Action: Accept, Generation: 1,
		Position: model.Position{File: ManifestName(s.Target, s.Namespace, s.Owner) + ".yaml"},
	}
	return len(m.Ledger.Entries(s.ID, s.Target)) > 0 || m.Ledger.IsUsedUp(first)
}
