package verdict

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

func TestNodePoolSurvivesConversion(t *testing.T) {
	machines := 3
	n := predict.Change{
		Namespace: "clusters", Name: "workers", Folder: "prod", Change: "update", Rolls: nodepool.Yes, How: "Replace", Machines: &machines, ScaledDown: 1,
		Inputs: []model.Reference{{Name: "config"}}, Reasons: []string{"a", "b"}, Cause: "b", Allowed: "planned", Upgrade: "u", Forecast: &nodepool.Forecast{},
		Effects: []wording.Effect{{Text: "a"}, {Text: "b", IsCause: true}}, CauseKey: "key of b",
	}
	rollouts, nodePools := Split(Join([]rollout.Rollout{{Name: "md-0"}}, []predict.Change{n}, nil))
	assert.Equal(t, []rollout.Rollout{{Name: "md-0"}}, rollouts)
	assert.Equal(t, []predict.Change{n}, nodePools)
}

func TestOnlyUnknownBecomesNo(t *testing.T) {
	for from, want := range map[rollout.Answer]rollout.Answer{rollout.Unknown: rollout.No, rollout.Yes: rollout.Yes, rollout.Refused: rollout.Refused} {
		p := Of(&rollout.Rollout{Rolls: from})
		p.Revise(Revision{Rolls: rollout.No, Reason: wording.Unstored("nothing changed")})
		assert.Equal(t, want, p.Rolls, from)
	}
}

func TestReasonsOfNodePool(t *testing.T) {
	for name, test := range map[string]struct {
		from     nodepool.Answer
		revision Revision
		cause    string
		reasons  []string
	}{
		"a deletion leads":            {nodepool.Yes, Revision{Rolls: rollout.Yes, How: rollout.Deleted, Reason: wording.Unstored("new")}, "new", []string{"new", "own"}},
		"an upgrade follows":          {nodepool.Yes, Revision{Rolls: rollout.Yes, Reason: wording.Unstored("new"), Additional: true}, "own", []string{"own", "new"}},
		"an upgrade alone is cause":   {nodepool.No, Revision{Rolls: rollout.Yes, Reason: wording.Unstored("new"), Additional: true}, "new", []string{"own", "new"}},
		"a lifted doubt adds nothing": {nodepool.Unknown, Revision{Rolls: rollout.No, Reason: wording.Unstored("new")}, "own", []string{"own"}},
	} {
		p := OfNodePool(predict.Change{Rolls: test.from, Cause: "own", Reasons: []string{"own"}, Effects: []wording.Effect{{Text: "own", IsCause: true}}})
		p.Revise(test.revision)
		_, got := Split([]Pool{p})
		assert.Equal(t, nodepool.Answer(test.revision.Rolls), got[0].Rolls, name)
		assert.Equal(t, test.cause, got[0].Cause, name)
		assert.Equal(t, test.reasons, got[0].Reasons, name)
	}
}

func TestNodePoolKeepsItsKeyWhenItsEditsAreLocated(t *testing.T) {
	effect := wording.Effect{Edits: []wording.Edit{{Path: "spec.arch", From: "a", To: "b"}}, ListsEdits: true, IsCause: true}
	p := OfNodePool(predict.Change{Rolls: nodepool.Yes, Effects: []wording.Effect{effect}, Reasons: []string{"text"}, Cause: "text", CauseKey: "key"})
	inValues := model.Position{File: "values.yaml", Line: 7}

	p.Locate(func(r *rollout.Rollout) []rollout.Cause {
		r.Because[0].Position = inValues
		return r.Because
	})

	published := OfNodePool(p.NodePool())
	assert.Equal(t, []rollout.Cause{{Path: "spec.arch", From: "a", To: "b", Position: inValues}}, published.Because)
	assert.Equal(t, "key", published.CauseKey())
	assert.Zero(t, effect.Edits[0].Position, "the pools of a HostedCluster share its edits")
}
