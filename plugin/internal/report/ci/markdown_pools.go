package ci

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// incompleteNotice is for a comment that cannot show all that an approval accepts. Its first line is not
// rendered, and tells gitops/ci/offer.sh to offer nothing.
const incompleteNotice = `
<!-- rollout-pin: incomplete -->

**This comment has no room for every cause and pool.** Before you approve, read the report of ` + "`check --limit 0`.\n"

// writePools writes what happens to machines, and why. It folds the causes and pools that the limits cut.
func (m *markdown) writePools(d *check.Check) {
	v := check.VerdictOf(d)
	ifAccepted, remarksIfAccepted := v.SectionsIfAccepted(m.Style.Limit)
	parts := slices.Concat(
		lists.Map(v.Sections(m.Style.Limit), m.sectionPart),
		plainParts(check.CreatedLines(d)),
		plainParts(d.PoolNotes(m.Style)),
		lists.Map(ifAccepted, m.sectionPart),
		plainParts(remarksIfAccepted),
	)
	written := m.writeWithinBudget(causesBudget, lists.Map(parts, func(p poolsPart) string { return p.text }))
	omitted := check.OmissionsOf(v, m.Context, lists.FlatMap(parts[:written], func(p poolsPart) []check.Fact { return p.wholeFacts }))

	hasAllCauses := m.writeFolded(display.Count(len(omitted.Causes), "more detail")+" of the change", "", omittedBudget, lists.Map(omitted.Causes, factItem))
	hasAllPools := true
	if omitted.HasPools {
		hasAllPools = m.writeFolded("Pools by Cluster", "| Where | Machines |\n|---|---|\n", omittedBudget, poolRows(d, omitted))
	} else { // That table has the order too.
		m.writeWithinBudget(omittedBudget, paragraphs(lists.FilterMap(check.ClusterSummaries(d), upgradeOrder)))
	}
	if !hasAllCauses || !hasAllPools {
		m.WriteString(incompleteNotice)
	}
}

// poolsPart is a section or a paragraph.
type poolsPart struct {
	text string
	// wholeFacts are those that text shows without a cut.
	wholeFacts []check.Fact
}

func plainParts(texts []string) []poolsPart {
	return lists.Map(paragraphs(texts), func(text string) poolsPart { return poolsPart{text: text} })
}

func (m *markdown) sectionPart(s check.Section) poolsPart {
	c := m.Context
	if c.Style.Limit == 0 { // A section that exceeds the budget would be left out as a whole.
		c.Style.Limit = check.ScreenLines / 2
	}

	part := poolsPart{text: "\n#### " + escapeMarkdown(s.Title()) + "\n\n"}
	for _, f := range s.Facts(c) {
		if len(f.Text) > longestMessage {
			f.Text = clip(f.Text)
		} else {
			part.wholeFacts = append(part.wholeFacts, f)
		}

		switch {
		case f.Label != "":
			part.text += factItem(f)
		case f.Tag.Rule != "":
			part.text += "- **" + escapeAndClip(f.Text) + `** \[` + string(f.Tag.Severity) + " " + m.ruleLink(f.Tag.Rule) + "\\]\n"
		default:
			part.text += "- " + escapeAndClip(f.Text) + "\n"
		}
	}
	return part
}

func factItem(f check.Fact) string { return "- " + f.Label + ": " + factWithCode(f) + "\n" }

func upgradeOrder(cluster check.ClusterSummary) (text string, isUpgradedInSteps bool) {
	steps := cluster.NumberedSteps()
	return cluster.Title() + " is upgraded in this order: " + strings.Join(steps, "; "), len(steps) > 1 && !cluster.IsNewCluster()
}

// poolRows returns the rows of the table that names every affected pool.
func poolRows(d *check.Check, omitted check.Omissions) []string {
	rows := lists.FilterMap(check.ClusterSummaries(d), clusterRow)
	for _, n := range check.NodePools(d) {
		if check.AnswerOf(*n.Rollout) != rollout.No {
			rows = append(rows, tableRow(escapeAndMask("NodePool "+check.NodePoolName(n)), escapeAndMask(check.NodePoolVerdictText(n, ""))))
		}
	}
	for _, f := range omitted.SeparatePools {
		rows = append(rows, tableRow(escapeAndMask(f.Text), escapeAndMask(f.Label)))
	}
	return rows
}

// clusterRow has a line for each outcome, such as "Replaced: web (3)", and then the steps of an upgrade.
func clusterRow(cluster check.ClusterSummary) (row string, isAffected bool) {
	// One outcome can have two headings, such as "Replaced" and "Updated in place".
	var groups [][]rollout.Rollout
	for _, outcome := range check.Outcomes {
		groups = append(groups, lists.GroupBy(cluster.PoolsWithAnswer(outcome.Answer), check.OutcomeHeading)...)
	}
	slices.SortStableFunc(groups, func(a, b []rollout.Rollout) int { return check.HarmRank(a...) - check.HarmRank(b...) })

	lines := lists.Map(groups, func(same []rollout.Rollout) string {
		return escapeAndMask(check.OutcomeHeading(same[0]) + check.PaceSuffix(same) + ": " + check.PoolList(same, true))
	})
	if steps := cluster.NumberedSteps(); len(steps) > 1 {
		lines = append(lines, escapeAndClip("In this order: "+strings.Join(steps, "; ")))
	}
	return tableRow(escapeAndMask(cluster.Title()), strings.Join(lines, "<br>")), len(groups) > 0
}
