package report

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/conceal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/merge"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/printer"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/renderversion"
)

// What all reports share.
type (
	// Document is the result of one command.
	Document = document.Document
	// Base is the part that reports of kind Report share.
	Base = document.Base
	// Summary counts what a report holds.
	Summary = document.Summary
	// Context is what a format may need beside the document.
	Context = document.Context
	// Owner is the Job that a report is made by.
	Owner = document.Owner
	// Style says how text may look.
	Style = display.Style
	// Template prints what a value has in JSON as the user wants it.
	Template = printer.Template
)

// The report of check.
type (
	// Check is the document of `check`.
	Check = check.Check
	// CheckedCluster is one Cluster with the answer about it.
	CheckedCluster = check.CheckedCluster
	// Unit is something that delivers manifests.
	Unit = check.Unit
	// ChangedFiles accounts for the files that differ from the base revision.
	ChangedFiles = check.ChangedFiles
)

// The report of explain.
type (
	// Explain is the document of kind ExplainReport.
	Explain = explain.Explain
	// Table says how pools are listed, as `kubectl get` does.
	Table = explain.Table
	// Rows are what a table shows of some pools.
	Rows = explain.Rows
	// RowMaker sets rows, several at the same time.
	RowMaker = explain.RowMaker
	// Shard is one of the parts that an explanation is made in.
	Shard = explain.Shard
)

// The reports of lint and render-version.
type (
	// Lint is the document of `lint`.
	Lint = lint.Lint
	// LintModule counts what was found in one module.
	LintModule = lint.Module
	// Render is the document of `render-version check`, `diff` and `pin`.
	Render = renderversion.Render
	// RenderObject is the verdict for one object.
	RenderObject = renderversion.RenderObject
	// VersionPair holds the versions of both sides.
	VersionPair = renderversion.VersionPair
	// SemanticVersionPair holds the versions that are not integers.
	SemanticVersionPair = renderversion.SemanticVersionPair
)

// Reports that are made of others.
type (
	// Merged is several reports as one.
	Merged = merge.Merged
	// Source is a report that was merged.
	Source = merge.Source
	// Joined is the explanation that shards make together.
	Joined = merge.Joined
)

const (
	// APIVersion of every report.
	APIVersion = document.APIVersion
	// MissingShard is the id of missing evidence about shards without a report.
	MissingShard = document.MissingShard
	// UnreachableContext is the id of missing evidence about clusters that could not be read.
	UnreachableContext = document.UnreachableContext
	// CompatibleLint is the format that programs which read tfcapi-lint understand.
	CompatibleLint = lint.CompatibleLint
	// ConfigMapKey is where a ConfigMap has the report, as JSON in gzip.
	ConfigMapKey = ci.ConfigMapKey
	// ReportLabel of a ConfigMap with a report names the command.
	ReportLabel = ci.ReportLabel
)

// NewCheck makes the document of judged changes with what was found in them.
func NewCheck(profile string, clusters []CheckedCluster, found model.Result) *Check {
	return check.New(profile, clusters, found)
}

// CheckOf makes the document of an evaluation, whose verdicts are final.
func CheckOf(profile string, r *evaluate.Result) *Check { return check.Of(profile, r) }

// SortKeys are the orders of a Table that have a name.
func SortKeys() []string { return explain.SortKeys() }

// States lists the names of all states, those that ask for attention first.
func States() []string { return explain.States() }

// ParseShard reads "3/100".
func ParseShard(text string) (Shard, error) { return explain.ParseShard(text) }

// IsShard reports whether a report is that of a shard.
func IsShard(data []byte) bool { return merge.IsShard(data) }

// Agreed are the findings of several runs about objects, and once those about the settings
// that every run gave.
func Agreed(runs [][]model.Finding) []model.Finding { return merge.Agreed(runs) }

// TemplateFormats lists the formats that take a template, as in jsonpath=TEMPLATE.
func TemplateFormats() []string { return printer.TemplateFormats() }

// NewTemplate reads a format with its template; nil when the format is none of TemplateFormats.
func NewTemplate(format string) (*Template, error) { return printer.NewTemplate(format) }

// YAML prints the value whole.
func YAML() *Template { return printer.YAML() }

// Conceal hides secret values in every text of a document, before a format escapes or wraps
// them. Secrets is called only if the document shows values: finding them reads the whole input.
func Conceal(doc Document, secrets func() *mask.Secrets) {
	roots, quotesValues := []any{doc}, false
	switch d := doc.(type) {
	case *Explain:
		roots = append(roots, explain.Assessments(d), explain.RowLines(d))
		quotesValues = explain.QuotesControllers(d)
	case *Check:
		quotesValues = len(d.Result.Findings) > 0
	}
	texts := conceal.Find(roots...)
	texts.Replace(mask.Report)
	if quotesValues || texts.ShowValues() {
		texts.Redact(secrets())
	}
}

// MaskOutput passes a finished report through hide; of JSON, only the string values.
func MaskOutput(output []byte, hide func(string) string) string {
	return conceal.MaskOutput(output, hide)
}

// Clean redacts secrets in one line of the input, and shows what a terminal acts on as escapes.
func Clean(s string) string { return display.Clean(s) }

// Sanitize makes text safe for a CI log: it redacts secrets and escapes the runners' commands.
func Sanitize(text string) string { return display.Sanitize(text) }

// Some names the first of a list and counts the others; limit 0 names all.
func Some(list []string, limit int) string { return display.Some(list, limit) }

// About names an object and a part of it, cleaned: "Cluster default/c1, MachineDeployment/md-0".
func About(o *model.ObjectRef, subject string) string { return document.About(o, subject) }

// ObjectName is the name of an object as -o name prints it.
func ObjectName(o *model.ObjectRef) string { return document.ObjectName(o) }

// Place is "file:line:column", cleaned, with the template that the text came from.
func Place(at model.Position) string { return document.Place(at) }

// RuleURL is the page of a rule.
func RuleURL(id string) string { return ci.RuleURL(id) }

// Pointers returns a pointer to each element.
func Pointers(list []model.Finding) []*model.Finding { return document.Pointers(list) }

// NonNil returns the list, or an empty one that JSON shows as [].
func NonNil[T any](list []T) []T { return document.NonNil(list) }
