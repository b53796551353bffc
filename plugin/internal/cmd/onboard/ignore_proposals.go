package onboard

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// IgnoreProposal is a candidate for the setting "ignorePaths": the folder of a chart or template that nothing
// installs, such as the skeleton of a Backstage template.
type IgnoreProposal struct {
	Glob string `json:"glob"`
	// Blocked counts the replayed commits that the folder blocked.
	Blocked int `json:"blockedCommits"`

	folder string
}

// proposeIgnorePaths lists the candidates, those that blocked most commits first.
func proposeIgnorePaths(s Survey, commits []Commit) []IgnoreProposal {
	all := lists.Distinct(lists.FilterMap(s.Unreadable, func(u Unreadable) (IgnoreProposal, bool) {
		return IgnoreProposal{Glob: u.ignorable.Glob, folder: u.ignorable.Path}, u.ignorable.Glob != ""
	}))
	outermost := lists.Filter(all, func(p IgnoreProposal) bool {
		return !slices.ContainsFunc(all, func(other IgnoreProposal) bool { return other != p && revision.Within(p.folder, other.folder) })
	})
	for i, p := range outermost {
		outermost[i].Blocked = len(lists.Filter(commits, func(c Commit) bool { return slices.ContainsFunc(c.obstacles, p.removes) }))
	}
	slices.SortFunc(outermost, func(a, b IgnoreProposal) int {
		return cmp.Or(cmp.Compare(b.Blocked, a.Blocked), cmp.Compare(a.Glob, b.Glob))
	})
	return outermost
}

func (p IgnoreProposal) removes(o obstacle) bool { return revision.Within(o.file, p.folder) }

func (p IgnoreProposal) trailingComment() string {
	return Proposal{Blocked: p.Blocked}.trailingComment()
}
