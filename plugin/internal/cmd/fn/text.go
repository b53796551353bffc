package fn

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// textReport returns the report for standard error, which is all that kustomize shows.
func (c *invocation) textReport(doc *report.Check) string {
	var lines []string
	verdict, notes := c.verdict(doc)
	if verdict != "" {
		lines = append(lines, report.Clean("Verdict: "+verdict))
	}

	for _, f := range doc.Findings() {
		if f.Suppressed != nil {
			continue
		}
		lines = append(lines, report.Clean(c.findingLine(f)))
		if fix := fixOf(f); fix != "" {
			lines = append(lines, "  fix: "+report.Clean(fix))
		}
	}
	for _, s := range c.poolStates {
		lines = append(lines, report.Clean(s.line()))
	}
	if assumption := doc.Assumption(); assumption != "" {
		lines = append(lines, "assumes: "+report.Clean(assumption))
	}
	lines = append(lines, noteLines(doc, notes)...)
	if c.guessedReferences {
		lines = append(lines, "note: not every kustomization of the build can be read, so references between "+
			"Cluster API and HyperShift objects are assumed to follow renamed objects")
	}
	lines = append(lines, helpLines(doc)...)
	if n := len(doc.Approve); n > 0 {
		lines = append(lines, report.Clean("to approve, run in the kustomization's folder: "+doc.Approve[n-1]))
	}
	return strings.Join(lists.Map(lines, func(line string) string { return line + "\n" }), "")
}

// verdict returns the verdict line, and the notes about checks that lacked input which the line omits.
// Without a base (a previous state) everything looks new, so the line then says nothing about machines.
// It may be only a Caveat, which names the incomplete checks.
func (c *invocation) verdict(doc *report.Check) (string, []model.NotEvaluated) {
	switch {
	case c.hasBase():
		return doc.Verdict(), doc.NotEvaluated()
	case c.passesWithoutBase(doc):
		return verdictWithoutBase(doc)
	case doc.Summary.Errors > 0: // Do not mention the missing base, which is not why the check failed.
		return coverage.Of(doc).Without(coverage.Rollouts).Caveat(), doc.NotEvaluated()
	}
	return coverage.Of(doc).Caveat(), doc.NotEvaluated()
}

func (c *invocation) findingLine(f *model.Finding) string {
	parts := []string{string(f.Severity), f.Rule}
	if f.Object != nil {
		parts = append(parts, f.Object.Kind, strings.TrimPrefix(f.Object.Namespace+"/"+f.Object.Name, "/"))
		if file := c.sourceFile(f.Object); file != nil {
			parts = append(parts, "("+file.Path+")")
		}
	}
	for _, part := range []string{modulePosition(f), f.Subject, f.Field} {
		if part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, " ") + ": " + f.Message
}

// fixOf returns the finding's advice or, for an error or warning without any, its rule's.
func fixOf(f *model.Finding) string {
	rule, _ := catalog.Lookup(f.Rule)
	var fix string
	switch {
	case f.Fix != nil && f.Fix.Description != "":
		fix = f.Fix.Description
	case f.Severity != model.Info:
		fix = rule.Fix
	}

	if f.Rule == "config/placeholder" && fix == rule.Fix { // The rule's advice names flags that a function lacks.
		return "give the values under set or setFrom in the functionConfig"
	}
	return fix
}
