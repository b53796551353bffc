// Package document has what all reports share: findings, missing evidence and their text.
package document

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Owner is the Job that a report is made by. Kubernetes deletes the results of a Job
// with it, so that they are never taken for those of the next one.
type Owner struct{ Name, UID string }

// MissingShard is the id of missing evidence about shards without a report, and
// UnreachableContext of that about clusters that could not be read.
const (
	MissingShard       = "missing-shard"
	UnreachableContext = "unreachable-context"
)

// NodePoolKind is the kind of HyperShift's pools.
const NodePoolKind = "NodePool"

// APIVersion of every report.
const APIVersion = "rollout-pin.dev/v1alpha1"

// Document is the result of one command. Its JSON encoding is the contract of
// spec'd reports; the other methods serve the formats for people and CI.
type Document interface {
	// Command is what ran, for example "check".
	Command() string
	// Findings points at every finding, in report order, so that suppressions
	// can be marked in place.
	Findings() []*model.Finding
	// Add appends a finding about the run as a whole.
	Add(model.Finding)
	// NotEvaluated lists missing evidence of the report and its items.
	NotEvaluated() []model.NotEvaluated
	// Seal computes the summary. It is called once, after the last Add.
	Seal()
	// Text is the page or table for people.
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
	// Compact joins, in JSON and YAML, what differs in its object only.
	Compact bool
}

// Fails reports whether a finding fails the run.
func (c Context) Fails(f *model.Finding) bool {
	return coverage.Policy{FailOn: c.FailOn}.Fails(f)
}
