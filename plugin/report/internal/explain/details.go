package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/flowchart"
)

// nodePoolDetailsWriter writes what -o wide adds to the page of a NodePool.
type nodePoolDetailsWriter struct {
	display.Page
	pool  *nodepool.Pool
	shown shownMessages
}

// ShortenAndClean removes HyperShift's prefix from annotation names, and makes the text safe to print.
func ShortenAndClean(text string) string {
	return display.Clean(strings.ReplaceAll(text, "hypershift.openshift.io/", ""))
}

// nodePoolDetails explains how a NodePool's state was decided, which determines the ignition Secrets
// that the HyperShift operator keeps. It does not repeat the messages in shown, which are on the page.
func nodePoolDetails(p *nodepool.Pool, shown shownMessages, style display.Style) string {
	s := &nodePoolDetailsWriter{display.Page{Style: style}, p, shown}
	s.writeIntro()
	s.writeDecision()
	s.Bullets("What the HyperShift operator does next", lists.Map(p.Next, shown.omit))
	s.writeRollout()
	s.writeEvidence()
	return s.String()
}

func (s *nodePoolDetailsWriter) writeIntro() {
	p := s.pool
	s.Heading("Details")
	about := fmt.Sprintf("HostedCluster %s on %s, upgrade type %s, control plane in %s.", p.ClusterName, cmp.Or(p.Platform, "?"), p.UpgradeType, p.ControlPlaneNamespace)
	for _, text := range []string{about, p.Operator.Value.Meaning() + " Evidence: " + p.Operator.Basis + ".", p.Headline()} {
		s.Line(s.Wrap(ShortenAndClean(s.shown.omit(text)), "  ", "    "))
	}
}

// faintLines paints line by line: terminals end colours at line breaks.
func (s *nodePoolDetailsWriter) faintLines(text string) string {
	return strings.Join(lists.Map(strings.Split(text, "\n"), s.Faint), "\n")
}

func isCausedByOperator(c pools.Cause) bool {
	return c.Path == wording.OperatorFormula || c.Path == wording.OperatorUpgrade
}

// NodePoolCauses describes the edits that caused a rollout, with their authors (By, from
// managedFields). If no author is known, it adds a hint on why.
func NodePoolCauses(p *nodepool.Pool) []string {
	causes := pools.WhyOfNodePool(p)
	out := CauseTexts(causes)
	_, operatorChangedHashInput := p.AppendedEndpoint()
	switch {
	case len(causes) == 0, slices.ContainsFunc(causes, func(c pools.Cause) bool { return c.By != nil }): // no hint is needed
	case operatorChangedHashInput:
		out = append(out, "nobody edited the configuration: a newer HyperShift operator adds the API endpoint to the configuration that it hashes")
	case slices.ContainsFunc(causes, isCausedByOperator): // the cause already names the operator
	case p.Object.Get("metadata", "managedFields").Exists():
		out = append(out, "no edit in the input matches the time of this change: check the ConfigMaps that the NodePool refers to, and whether the HyperShift operator was upgraded")
	default:
		out = append(out, "to see the edit and its author, export the objects with --show-managed-fields")
	}
	return out
}

const (
	decisionIntro = "With these questions, the HyperShift operator decides which payload it keeps Secrets for. " +
		"A payload is \"current\" if the operator would generate it now, \"deployed\" if new machines boot with it, and \"completed\" if it was the last to reach all nodes."
	severalPathsNote = "Some values are unknown, so several paths through the questions are possible. \"On this path\" marks a question that only some of these paths reach."
)

// writeDecision writes the questions by which the operator picks the state, with their answers.
func (s *nodePoolDetailsWriter) writeDecision() {
	if len(s.pool.Decision) == 0 {
		return
	}
	s.Heading("Decision")
	s.Line(s.Wrap(decisionIntro, "  ", "  "))
	if len(s.pool.Routes) > 1 {
		s.Line(s.Wrap(severalPathsNote, "  ", "  "))
	}
	s.BlankLine()

	for _, text := range NodePoolCauses(s.pool) {
		s.Line(s.Wrap(display.Clean(text), "  - ", "    "))
	}
	for _, step := range s.pool.Decision {
		question := flowchart.QuestionText[nodepool.Question(step.Question)]
		s.Line("  " + question + " " + s.Bold(s.answerText(step.Answer)))
		s.Line(s.Wrap(ShortenAndClean(step.Because), "    ", "    "))
	}
	s.Line("  " + s.Bold("=> "+DecisionOutcome(s.pool)))
}

func (s *nodePoolDetailsWriter) answerText(a nodepool.Answer) string {
	if a == nodepool.Unknown {
		return s.Yellow("unknown")
	}
	return string(a)
}

// DecisionOutcome names the possible states, and the payload hash whose Secrets the operator maintains.
func DecisionOutcome(p *nodepool.Pool) string {
	text := strings.Join(stateNames(p.Candidates), " or ")
	if p.EffectiveHash != "" {
		return text + ", so the operator maintains the Secrets of payload " + p.EffectiveHash
	}
	return text + "; it is unknown which payload's Secrets the operator maintains"
}

// writeEvidence lists the compared hashes and versions, and where each was read.
func (s *nodePoolDetailsWriter) writeEvidence() {
	s.Heading("Evidence")
	for _, f := range NamedFacts(s.pool) {
		s.writeFact(f.Name, f.Fact)
	}
}

type namedFact struct {
	Name string
	Fact nodepool.Fact
}

// NamedFacts returns the hashes and versions that the operator compares to decide a NodePool's state.
func NamedFacts(p *nodepool.Pool) []namedFact {
	h, v := p.Hashes, p.Versions
	return []namedFact{
		{"hash: current", h.Current},
		{"hash: deployed", h.Deployed},
		{"hash: completed", h.Completed},
		{"rollout: desired", h.Rollout},
		{"rollout: workload target", h.WorkloadTarget},
		{"rollout: in progress", h.InProgress},
		{"without version: desired", h.RolloutWithoutVersion},
		{"without version: baseline", h.RolloutBaseline},
		{"version: requested", v.Requested},
		{"version: deployed", v.Deployed},
		{"version: completed", v.Completed},
	}
}

const factNameWidth = 26

// writeFact writes a row with a name, a value and its Basis (where it was read).
func (s *nodePoolDetailsWriter) writeFact(name string, f nodepool.Fact) {
	value := cmp.Or(f.Value, "(none)")
	if !f.Known {
		value = "(unknown)"
	}
	value = display.Clean(value)
	head := fmt.Sprintf("  %-*s %-12s", factNameWidth, name, value)
	basisIndent := strings.Repeat(" ", utf8.RuneCountInString("  ")+factNameWidth+14)
	text := s.Wrap(ShortenAndClean(f.Basis), basisIndent, basisIndent)
	text = strings.TrimPrefix(text, basisIndent)
	if !f.Known {
		head = strings.Replace(head, value, s.Yellow(value), 1)
	}
	s.Line(head + " " + s.faintLines(text))
}
