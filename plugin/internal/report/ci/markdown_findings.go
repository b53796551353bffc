package ci

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/display"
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
		correction, _ := cutAcceptance(b[0].Rule, fix)
		first += "<br>**" + label + ":** " + escapeAndClip(correction)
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

// acceptance is the end of a fix: what the error assumes, and the command that accepts it as mistaken.
type acceptance struct{ rule, assumption, command string }

// cutAcceptance separates how to correct an error from how to accept it. The latter is empty for most fixes.
func cutAcceptance(rule string, fix *model.Fix) (correction string, how acceptance) {
	i := slices.IndexFunc(fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyAssumption })
	if i < 0 {
		return fix.Description, acceptance{}
	}
	_, command := model.CutCommand(fix)
	return model.NewFix(fix.Remedies[:i]...).Description, acceptance{rule: rule, assumption: fix.Remedies[i].Text, command: command}
}

// writeHowToAccept writes the commands that accept the errors. It follows their list, and says once what each of their
// fixes would repeat.
func (m *markdown) writeHowToAccept(groups []check.RuleGroup, v *check.Verdict) {
	offers := lists.FilterMap(slices.Concat(groups...), func(f *model.Finding) (acceptance, bool) {
		if f.Fix == nil || f.Suppressed != nil {
			return acceptance{}, false
		}
		_, how := cutAcceptance(f.Rule, f.Fix)
		return how, how.command != ""
	})
	if len(offers) == 0 {
		return
	}

	rulesOf := func(some []acceptance) []string {
		return lists.Distinct(lists.Map(some, func(a acceptance) string { return a.rule }))
	}
	sentences := lists.Map(lists.GroupBy(offers, func(a acceptance) string { return a.assumption }), func(same []acceptance) string {
		if len(rulesOf(offers)) == 1 {
			return display.Sentence(same[0].assumption)
		}
		return "For " + strings.Join(rulesOf(same), ", ") + ", " + same[0].assumption + "."
	})
	instruction := "If you know that the error is mistaken, accept it:"
	if len(rulesOf(offers)) > 1 {
		instruction = "If you know that an error is mistaken, accept it with the command for its rule:"
	}
	m.printf("\n%s\n", escapeMarkdown(display.JoinNonEmpty(" ", clip(strings.Join(sentences, " ")), clip(v.IfAccepted()), instruction)))
	m.writeWithinBudget(acceptBudget, lists.Distinct(lists.Map(offers, func(a acceptance) string { return commandBlock(a.command) })))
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
