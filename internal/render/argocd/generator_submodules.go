package argocd

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var _ appset.PartialRepository = generatorSource{}

func (s generatorSource) MissingSubmodules() []string {
	return lists.FilterMap(s.Tree.Submodules(), func(name string) (string, bool) {
		return strings.TrimPrefix(name, s.Root+"/"), revision.Within(name, s.Root)
	})
}

// NeedSubmodule looks into the submodule. The tree records that, and the submodule becomes a gap.
func (s generatorSource) NeedSubmodule(name string) { s.Tree.Files(s.Path(name)) }
