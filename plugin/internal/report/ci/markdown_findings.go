package ci

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// The comment of `check` has a list item for the findings that share a fix:
//
//	- **error:** MachineDeployment prod/jobs would run v1.35.0, but its control plane runs v1.34.1 (`shop.yaml:14`)
//	  **Fix for each:** upgrade the control plane first [rollout/plain-skew]
//	  - also: MachineDeployment prod/web would run v1.36.0, but its control plane runs v1.34.1 (`shop.yaml:31`)

// findingLists has the findings of each list of the comment.
type findingLists struct {
	// errors include the other findings that fail the run, as with --fail-on warning.
	errors                      []check.RuleGroup
	warnings, infos, suppressed []check.RuleGroup
}

func (m *markdown) findingListsOf(d *check.Check) findingLists {
	var found findingLists
	for _, g := range check.RuleGroups(d) {
		switch {
		case document.IsHidden(g[0]):
			found.suppressed = append(found.suppressed, g)
		case g[0].Severity == model.Error, m.Fails(g[0]):
			found.errors = append(found.errors, g)
		case g[0].Severity == model.Info:
			found.infos = append(found.infos, g)
		default:
			found.warnings = append(found.warnings, g)
		}
	}
	return found
}

// writeFindingList writes a section. If it is full, a sentence names the rest.
func (m *markdown) writeFindingList(title string, budget int, groups []check.RuleGroup) {
	if len(groups) == 0 {
		return
	}
	m.printf("\n#### %s\n\n", title)
	items := lists.Map(groups, m.findingItems)
	written := m.writeWithinBudget(budget, slices.Concat(items...))
	for i := range groups {
		if written -= len(items[i]); written < 0 {
			counts := lists.Map(groups[i:], func(g check.RuleGroup) string {
				return display.Count(len(g), string(g[0].Severity)) + " (" + g[0].Rule + ")"
			})
			m.printf("\nNot listed in full: %s.\n", escapeAndClip(strings.Join(counts, ", ")))
			return
		}
	}
}

// findingItems returns the list items for a few examples of one rule's findings.
func (m *markdown) findingItems(g check.RuleGroup) []string {
	blocks, omitted := g.FirstBlocks(m.Style)
	items := lists.FlatMap(blocks, m.blockItems)
	if omitted > 0 {
		items = append(items, "- **and "+display.Thousands(omitted)+" more** of this rule; `--limit 0` lists all.\n")
	}
	return items
}

// blockItems returns an item with the first finding and the fix, and a nested item for each further example.
func (m *markdown) blockItems(b document.Block) []string {
	examples := check.RuleGroup(b).Examples(m.Style.Limit)
	first := "- **" + escapeMarkdown(string(b[0].Severity)) + ":** " + m.findingText(examples[0])
	if accepted := b[0].Suppressed; accepted != nil {
		first += "<br>**Suppressed** " + escapeAndClip(document.SuppressedText(accepted))
	} else if fix := b.Fix(); fix != nil {
		label := "Fix"
		if len(b) > 1 {
			label = "Fix for each"
		}
		first += "<br>**" + label + ":** " + escapeAndClip(fix.Description)
	}

	items := []string{first + ` \[` + m.ruleLink(b[0].Rule) + "\\]\n"}
	for _, f := range examples[1:] {
		items = append(items, "  - also: "+m.findingText(f)+"\n")
	}
	if more := len(b) - len(examples); more > 0 {
		items = append(items, "  - **and "+display.Thousands(more)+" more**\n")
	}
	return items
}

func (m *markdown) findingText(f *model.Finding) string {
	text := escapeAndClip(document.WithSubject(f))
	if f.File == "" {
		return text
	}
	at := f.Position
	at.File = document.Relative(m.Context, at.File)
	return text + " (" + placeWithCode(at) + ")"
}

// noteItem returns a list item with why a check was not evaluated, and what to do.
func (m *markdown) noteItem(n document.Note) string {
	item := "- **" + escapeMarkdown(n.Label()) + ":** " + escapeAndClip(display.JoinNonEmpty(": ", document.About(n.Object, "")+n.Places.String(), n.Because))
	if n.How != "" {
		item += "<br>**What to do:** " + escapeAndClip(n.How)
	}
	if len(n.Places) > 0 {
		item += "<br>**Where:** " + escapeAndClip(strings.Join(n.Places.Named(m.Style.Limit), "; "))
	}
	return item + "\n"
}
