package report

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/conceal"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/printer"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/renderversion"
)

// Types that all reports share.
type (
	// Document is the result of one command.
	Document = document.Document
	// Base is the part that reports of kind Report share.
	Base = document.Base
	// Summary counts the objects and findings of a report.
	Summary = document.Summary
	// Context holds what a format may need besides the document, such as the text style.
	Context = document.Context
	// Owner identifies the Job that created a report, for an owner reference.
	Owner = document.Owner
	// Style holds the options of text output, such as width and color.
	Style = display.Style
	// Template prints the JSON form of a value with a user's template, as kubectl does.
	Template = printer.Template
)

// The report of check.
type (
	// Check is the document of `check`.
	Check = check.Check
	// CheckedCluster is the change of one Cluster, with its evaluated outcome.
	CheckedCluster = check.CheckedCluster
	// Unit is rendered and applied as a whole, such as a HelmRelease or a chart.
	Unit = check.Unit
	// ChangedFiles accounts for the files that differ from the base revision.
	ChangedFiles = check.ChangedFiles
)

// The report of explain.
type (
	// Explain is the document of kind ExplainReport.
	Explain = explain.Explain
	// Table holds the options for listing pools, as `kubectl get` has them.
	Table = explain.Table
	// Rows are what a table shows of some pools.
	Rows = explain.Rows
	// RowMaker formats table rows, and can be used concurrently.
	RowMaker = explain.RowMaker
	// Shard is one part of a run of explain that is split over several processes.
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
	// VersionPair holds an object's version before and after a change.
	VersionPair = renderversion.VersionPair
	// SemanticVersionPair holds the versions that are not integers.
	SemanticVersionPair = renderversion.SemanticVersionPair
)

// Reports that combine other reports.
type (
	// Merged is several reports as one.
	Merged = merge.Merged
	// Source is a report that was merged.
	Source = merge.Source
	// Joined is the explain report that is put together from the reports of all shards.
	Joined = merge.Joined
)

const (
	// APIVersion of every report.
	APIVersion = document.APIVersion
	// MissingShard is the id of the "not evaluated" note about shards without a report.
	MissingShard = document.MissingShard
	// UnreachableContext is the id of the "not evaluated" note about clusters that could not be read.
	UnreachableContext = document.UnreachableContext
	// CompatibleLint is the format that programs which read tfcapi-lint understand.
	CompatibleLint = lint.CompatibleLint
	// ConfigMapKey is the key under which a ConfigMap stores the report, as gzipped JSON.
	ConfigMapKey = ci.ConfigMapKey
	// ReportLabel is the label of a stored report. Its value names the command.
	ReportLabel = ci.ReportLabel
)

// NewCheck returns the report for evaluated Cluster changes and their findings. The profile is the
// version of Cluster API's rules for per-pool Kubernetes versions that was applied.
func NewCheck(profile string, clusters []CheckedCluster, found model.Result) *Check {
	return check.New(profile, clusters, found)
}

// CheckOf returns the report for the result of a whole evaluation.
func CheckOf(profile string, r *evaluate.Result) *Check { return check.Of(profile, r) }

// SortKeys returns the named sort orders of a Table.
func SortKeys() []string { return explain.SortKeys() }

// States returns the names of all pool states, those that need attention first.
func States() []string { return explain.States() }

// LiveRows lays out the live view of explain --watch and wait.
func LiveRows(view pool.View, style Style, maxRows int) []string {
	return explain.LiveRows(view, style, maxRows)
}

// ParseShard parses an index and a count, such as "3/100".
func ParseShard(text string) (Shard, error) { return explain.ParseShard(text) }

// IsShard reports whether a report is that of a shard.
func IsShard(data []byte) bool { return merge.IsShard(data) }

// Agreed merges the findings of several runs. It keeps all findings about objects. A finding about the
// settings is kept once, and only if every run reported it.
func Agreed(runs [][]model.Finding) []model.Finding { return merge.Agreed(runs) }

// TemplateFormats lists the formats that take a template, as in jsonpath=TEMPLATE.
func TemplateFormats() []string { return printer.TemplateFormats() }

// NewTemplate parses a format such as jsonpath=TEMPLATE. It returns nil if the format is not one of
// TemplateFormats.
func NewTemplate(format string) (*Template, error) { return printer.NewTemplate(format) }

// YAML returns a Template that prints the whole value as YAML.
func YAML() *Template { return printer.YAML() }

// Conceal masks secret values in every text of a document. It must run before a format escapes or wraps
// the texts. The secrets function scans the whole input, so it is called only if the document shows
// values.
func Conceal(doc Document, secrets func() *mask.Secrets) {
	roots, quotesValues := []any{doc}, false
	switch d := doc.(type) {
	case *Explain:
		roots = append(roots, explain.Assessments(d), explain.StuckClusters(d))
		quotesValues = explain.QuotesControllers(d)
	case *Check:
		roots = append(roots, check.Parts(d))
		quotesValues = len(d.Result.Findings) > 0
	}
	texts := conceal.Find(roots...)
	texts.Replace(mask.Report)
	if quotesValues || texts.ShowsChangedValues() {
		texts.Redact(secrets())
	}
	if d, isCheck := doc.(*Check); isCheck {
		for _, part := range check.Parts(d) {
			for i := range part.NodePools {
				verdict.RewriteReasons(&part.NodePools[i])
			}
		}
	}
}

// MaskOutput passes a finished report through hide. In JSON, only string values are passed.
func MaskOutput(output []byte, hide func(string) string) string {
	return conceal.MaskOutput(output, hide)
}

// Clean redacts secrets in one line of input, and escapes terminal control characters.
func Clean(s string) string { return display.Clean(s) }

// Sanitize makes text safe for a CI log: it redacts secrets and escapes the runners' commands.
func Sanitize(text string) string { return display.Sanitize(text) }

// Some joins the first limit items of a list and counts the others. Limit 0 joins all.
func Some(list []string, limit int) string { return display.Some(list, limit) }

// About returns the printable name of an object and a part of it, such as "Cluster default/c1,
// MachineDeployment/md-0".
func About(o *model.ObjectRef, subject string) string { return document.About(o, subject) }

// ObjectName is the name of an object as -o name prints it.
func ObjectName(o *model.ObjectRef) string { return document.ObjectName(o) }

// Place returns "file:line:column" for printing, with the template that the text came from.
func Place(at model.Position) string { return document.Place(at) }

// RuleURL returns the address of a rule's documentation.
func RuleURL(id string) string { return ci.RuleURL(id) }

// Pointers returns a pointer to each element.
func Pointers(list []model.Finding) []*model.Finding { return lists.Pointers(list) }

// NonNil returns the list, or an empty one that JSON shows as [].
func NonNil[T any](list []T) []T { return document.NonNil(list) }
