package explain

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/said"
)

// pageRecord returns the record of a report that has printed a pool's page up to its findings.
func (l *Line) pageRecord(style display.Style) *said.Record {
	record := said.New()
	if l.Cause != nil {
		for _, c := range slices.Concat([]pool.Cause{*l.Cause}, l.Chain, l.Also) {
			recordQuotation(record, c)
			if quotesFailureField(l.Status, c) {
				record.Quote(c.Message)
			}
		}
	}

	page, _ := l.page()
	if page.wait.Sentence != "" && page.wait.Report.Type != "" {
		record.Quote(page.wait.Report.Message)
	}

	for _, f := range l.findings {
		equalsCause := l.Cause != nil && f.Message == l.Cause.Message
		switch {
		case f.Rule == hazards.UndeterminedRule:
			record.Cover(said.Section("Secrets"), f.Message)
		case !style.Wide && (equalsCause || l.isAboutCause(f.Rule)):
			record.Cover(said.Section("Cause"), f.Message)
		}
	}

	if style.Wide && page.manifest == nil { // A shorter page may leave out some of its advice.
		for i, text := range l.Advice {
			section := said.Section(page.titleOfAdvice(i))
			record.Mention(text, section)
			record.Cover(section, text)
		}
		if l.nodePool != nil && !secretstate.Of(l.nodePool).Alike {
			record.Mention(howToBeSure(l.nodePool, style.Wide), said.Section("To be sure"))
		}
	}
	return record
}

// stepsRecord returns a record of what the pool waits for, and of what the user should do.
func (p poolPage) stepsRecord() *said.Record {
	record := said.New()
	record.Cover(said.Section("Waiting"), p.wait.Sentence)
	record.Cover(said.Section(adviceTitle), p.Advice...)
	return record
}

// recordQuotation records the message of a condition. A cause without a condition is in our own words, which a
// finding may need to repeat.
func recordQuotation(record *said.Record, c pool.Cause) {
	if c.Condition != "" {
		record.Quote(c.Message)
	}
}

// quotesFailureField reports whether a cause is a field such as status.failureMessage. Unlike a condition or
// an Event, such a field has neither a type nor a time.
func quotesFailureField(s pool.Status, c pool.Cause) bool {
	return slices.ContainsFunc(s.Observations, func(o health.Observation) bool {
		return o.Type == "" && o.At.IsZero() && strings.HasSuffix(o.Text(), c.Message)
	})
}
