// Package document has what all reports share: findings, notes about checks that were not evaluated,
// and their text.
package document

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
)

// Owner identifies the Job that created a report. Kubernetes deletes the report with the Job, so that
// it is never taken for the result of the next one.
type Owner struct{ Name, UID string }

// The ids of the "not evaluated" notes about shards without a report, and about clusters that could not
// be read.
const (
	MissingShard       = "missing-shard"
	UnreachableContext = "unreachable-context"
)

// NodePoolKind is the kind of HyperShift's pools.
const NodePoolKind = "NodePool"

// APIVersion of every report.
const APIVersion = "rollout-pin.dev/v1alpha1"

// Document is the result of one command. Its JSON encoding is a documented contract. The methods serve
// the other formats.
type Document interface {
	// Command is what ran, for example "check".
	Command() string
	// Findings points at every finding, in report order, so that suppressions can be marked in place.
	Findings() []*model.Finding
	// Add appends a finding about the run as a whole.
	Add(model.Finding)
	// NotEvaluated lists the checks that lacked input, for the report and all its items.
	NotEvaluated() []model.NotEvaluated
	// Seal computes the summary. It is called once, after the last Add.
	Seal()
	// Text returns the default text output.
	Text(style display.Style) string
	// Names lists what -o name prints.
	Names() []string
}

// Context is what a format may need beside the document.
type Context struct {
	Style display.Style
	// Rules has the description of every rule.
	Rules []model.Meta
	// Version of the program.
	Version string
	// FailOn is the severity from which findings fail the run, or "never".
	FailOn string
	// Dir is the working directory; files below it are named relative to it
	// where a format asks for that.
	Dir string
	// Owner of what is written into a cluster, empty for none.
	Owner Owner
	// Compact makes JSON and YAML merge the entries that differ only in their object.
	Compact bool
}

// Fails reports whether a finding fails the run.
func (c Context) Fails(f *model.Finding) bool {
	return coverage.Policy{FailOn: c.FailOn}.Fails(f)
}

// RuleOf finds the description of a rule.
func RuleOf(c Context, id string) (model.Meta, bool) {
	return lists.Find(c.Rules, func(m model.Meta) bool { return m.ID == id })
}
