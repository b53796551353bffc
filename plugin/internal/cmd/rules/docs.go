package rules

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
)

// Pages renders the pages of docs/rules, keyed by path: one for each rule, and the index README.md.
func Pages() map[string][]byte {
	rules := catalog.Rules()
	out := map[string][]byte{"README.md": ruleIndex(rules)}
	for _, m := range rules {
		out[m.ID+".md"] = rulePage(m)
	}
	return out
}

func ruleIndex(rules []model.Meta) []byte {
	var b bytes.Buffer
	b.WriteString("# Rules\n\nEach finding in a report names the rule that produced it. The rule's page shows a sample finding, explains how to fix the problem, and has an example that fails and an example that passes.\n")
	b.WriteString("To read about a rule in your terminal, run `kubectl rollout-pin rules explain ID`.\n")
	b.WriteString("[NodePool secrets](../guides/nodepool-secrets.md) defines the terms that the `nodepool` rules use.\n")
	// The catalog is ordered by package, and several packages have rules of one group.
	for _, group := range lists.GroupBy(rules, func(m model.Meta) string { return groupOf(m.ID) }) {
		fmt.Fprintf(&b, "\n## %s\n\n", groupOf(group[0].ID))
		b.Write(ruleTable(group, func(m model.Meta) string { return m.ID + ".md" }))
	}

	b.WriteString("\n## Not evaluated\n\n")
	b.Write(evidenceTable(evidence.Kinds()...))
	return b.Bytes()
}

func ruleTable(rules []model.Meta, link func(model.Meta) string) []byte {
	var b bytes.Buffer
	b.WriteString("| Rule | Severity | Runs in | What it finds |\n|---|---|---|---|\n")
	for _, m := range rules {
		fmt.Fprintf(&b, "| [%s](%s) | %s | %s | %s |\n", m.ID, link(m), severityCell(m), strings.Join(m.RunsIn, ", "), strings.ReplaceAll(markdownText(m.Title), "|", `\|`))
	}
	return b.Bytes()
}

func severityCell(m model.Meta) string {
	if _, varies := catalog.OtherSeverities[m.ID]; varies {
		return string(m.Severity) + " (varies)"
	}
	return string(m.Severity)
}

func rulePage(m model.Meta) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "# %s\n\n%s\n\nSeverity: **%s**.", m.ID, markdownText(m.Title), m.Severity)
	if other, varies := catalog.OtherSeverities[m.ID]; varies {
		b.WriteString(" " + other)
	}
	fmt.Fprintf(&b, "\n\nCommands that apply this rule: %s\n", strings.Join(lists.Map(m.RunsIn, codeSpan), ", "))
	if gate.Enforces(m.ID) {
		fmt.Fprintf(&b, "\nIf this rule stops your change, follow [My pull request is blocked](../../%s).\n", blockedGuide)
	}
	if m.ID == delivery.ScaleDownID {
		fmt.Fprintf(&b, "\nIf a pool shrinks as a matter of routine, give it a [standing permission](../../%s).\n", permissionsGuide)
	}
	section := func(title, text string) { fmt.Fprintf(&b, "\n## %s\n\n%s\n", title, strings.TrimSpace(text)) }
	section("Why", markdownText(m.Why))
	section("Fix", markdownText(m.Fix))
	section("An example that fails", exampleMarkdown(m.Fails, nil))
	section("An example that passes", exampleMarkdown(m.Passes, exampleFiles(m.Fails)))
	section("Accept a finding", howToAccept(m))
	section("Source", linkSources(markdownText(m.Source)))
	return b.Bytes()
}

// exampleMarkdown renders an example. Files in shown are only named, so that the difference stands out.
func exampleMarkdown(e model.Example, shown []txtar.File) string {
	var b bytes.Buffer
	var unchanged []string
	for _, f := range exampleFiles(e) {
		if slices.ContainsFunc(shown, func(s txtar.File) bool { return s.Name == f.Name && bytes.Equal(s.Data, f.Data) }) {
			unchanged = append(unchanged, codeSpan(f.Name))
			continue
		}
		text := strings.TrimSuffix(string(f.Data), "\n")
		fence := "```"
		for strings.Contains(text, fence) {
			fence += "`"
		}
		fmt.Fprintf(&b, "`%s`\n\n%s%s\n%s\n%s\n\n", f.Name, fence, language(f.Name), text, fence)
	}
	if len(unchanged) > 0 {
		fmt.Fprintf(&b, "Unchanged from the failing example: %s\n\n", strings.Join(unchanged, ", "))
	}
	fmt.Fprintf(&b, "```console\n$ %s\n```\n", commandLine(e))
	return b.String()
}

func codeSpan(text string) string { return "`" + text + "`" }

func language(file string) string {
	switch ext := strings.TrimPrefix(path.Ext(file), "."); ext {
	case "tf", "tofu":
		return "hcl"
	case "yml":
		return "yaml"
	case "yaml", "json", "go":
		return ext
	}
	return ""
}

// markdownText escapes angle brackets outside code spans, which Markdown would read as HTML.
func markdownText(s string) string {
	parts := strings.Split(s, "`")
	for i := 0; i < len(parts); i += 2 {
		parts[i] = strings.NewReplacer("<", "&lt;", ">", "&gt;").Replace(parts[i])
	}
	return strings.Join(parts, "`")
}
