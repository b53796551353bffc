package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func (s *situation) liveMembers() []trial.Member {
	return lists.Filter(s.Cloud.Members, func(m trial.Member) bool { return m.State != trial.Terminated })
}
