package explain

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/flowchart"
)

// nodePoolDetails returns what -o wide adds to the page of a NodePool. It retraces how the HyperShift operator
// decides the pool's state, and so for which ignition payload it keeps Secrets:
//
//	Decision
//	  Was a change requested? yes
//	    rollout hash without version fef19729 differs from baseline 89eac4f3
//	  Does the deployed payload differ from the current one? no
//	    deployed 1fae70fb equals current 1fae70fb
//	  => NewRollout, so the operator maintains the Secrets of payload 1fae70fb
func nodePoolDetails(p *nodepool.Pool, shown quotations, style display.Style) string {
	s := &nodePoolDetailsWriter{Page: display.Page{Style: style}, pool: p, shown: shown}
	s.writeIntro()
	s.writeDecision()
	s.Bullets("What the HyperShift operator does next", p.Next)
	s.writeRollout()
	s.writeEvidence()
	return s.String()
}

// nodePoolDetailsWriter writes what -o wide adds to the page of a NodePool.
type nodePoolDetailsWriter struct {
	display.Page
	pool  *nodepool.Pool
	shown quotations
}

// ShortenAndClean removes HyperShift's prefix from annotation names, and makes the text safe to print.
func ShortenAndClean(text string) string {
	return display.Clean(strings.ReplaceAll(text, "hypershift.openshift.io/", ""))
}

func (s *nodePoolDetailsWriter) writeIntro() {
	p := s.pool
	s.Heading("Details")
	about := fmt.Sprintf("HostedCluster %s on %s, upgrade type %s, control plane in %s.", p.ClusterName, cmp.Or(p.Platform, "?"), p.UpgradeType, p.ControlPlaneNamespace)
	operatorBehavior := p.Operator.Meaning() + " Evidence: " + p.Operator.Basis + "."
	for _, text := range []string{about, operatorBehavior, p.Headline()} {
		s.Line(s.Wrap(ShortenAndClean(text), "  ", "    "))
	}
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
