package explain

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// guideSection links to the recovery guide if the user is likely to revert an edit or to delete a Machine next,
// because both can do harm. It is empty if the page has that link already.
func (p poolPage) guideSection(s display.Style) pageSection {
	isFailedRollout := p.Health == health.Stuck && (len(p.edits) > 0 || p.namesFailedMachine())
	guide := project.FileURL("docs/guides/recover.md")
	if !isFailedRollout && len(p.ending().Lines) == 0 && p.quorumWarning() == "" || p.linksTo(guide) {
		return pageSection{}
	}

	// Other pools get no section, because a MachineDeployment can hold members of etcd too.
	switch {
	case p.nodePool != nil:
		guide += "#a-nodepool"
	case poolname.IsControlPlaneKind(p.Kind), p.ending().HasSteps():
		guide += "#a-control-plane"
	}
	// An address that a narrow terminal breaks is hard to copy.
	if short := strings.TrimPrefix(guide, "https://"); len(sectionIndent+short) <= s.Width && s.Width < len(sectionIndent+guide) {
		guide = short
	}
	return pageSection{title: guideTitle, lastLines: []string{guide}}
}

func (p poolPage) linksTo(address string) bool {
	fixes := lists.FilterMap(p.findings, func(f model.Finding) (string, bool) {
		if f.Fix == nil || f.Suppressed != nil || f.Severity == model.Info { // The page does not show these.
			return "", false
		}
		return f.Fix.Description, true
	})
	return slices.ContainsFunc(slices.Concat(p.advice(), fixes), func(text string) bool { return strings.Contains(text, address) })
}

func (p poolPage) namesFailedMachine() bool {
	return slices.ContainsFunc(health.ListMachines(p.report), func(m health.MachineState) bool {
		return m.Health == health.Stuck || m.Health == health.Degraded
	})
}
