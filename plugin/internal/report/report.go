// Package report turns the result of a command into the formats that people and programs
// read. It has the list of formats; the code is in the packages below.
package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/html"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/printer"
)

// Format is a named way to write a document.
type Format struct {
	Name   string
	Report func(w io.Writer, doc document.Document, c document.Context) error
	// Only limits the format to some commands; empty means all.
	Only []string
	// Rows is true if the format needs only the table rows of the pools, so that their details can be
	// dropped.
	Rows bool
	// Reasons is true if a Rows format also says why something was not evaluated.
	Reasons bool
}

// Formats lists the formats in the order that help shows.
func Formats() []Format {
	return []Format{
		{Name: "table", Report: printer.WriteTable, Rows: true},
		{Name: "wide", Report: printer.WriteWide, Rows: true, Reasons: true},
		{Name: "json", Report: printer.WriteJSON},
		{Name: "yaml", Report: printer.WriteYAML},
		{Name: "name", Report: printer.Filtered(printer.WriteNames, display.Sanitize), Rows: true},
		{Name: "sarif", Report: printer.Filtered(ci.SARIF, display.SanitizeJSON)},
		{Name: "junit", Report: printer.Filtered(ci.JUnit, display.Sanitize)},
		{Name: "github", Report: ci.GitHub},
		{Name: "markdown", Report: printer.Filtered(ci.Markdown, display.Sanitize)},
		{Name: "policyreport", Report: ci.PolicyReport},
		{Name: "openreports", Report: ci.OpenReports},
		{Name: "configmap", Report: ci.ConfigMap},
		{Name: "mermaid", Report: printer.Filtered(printer.WriteMermaid, display.Sanitize), Only: []string{"check", "explain"}},
		{Name: "html", Report: printer.Filtered(html.Write, display.Sanitize), Only: []string{"check", "explain", "report merge"}},
		{Name: "prometheus", Report: printer.Filtered(ci.Prometheus, mask.Text), Only: []string{"explain"}},
		{Name: lint.CompatibleLint, Report: printer.Filtered(lint.WriteCompatible, display.SanitizeJSON), Only: []string{"lint"}},
	}
}

// FormatsOf lists the formats that a command supports.
func FormatsOf(command string) []Format {
	return lists.Filter(Formats(), func(f Format) bool { return len(f.Only) == 0 || slices.Contains(f.Only, command) })
}

// Lookup finds the format for a command.
func Lookup(name, command string) (Format, error) {
	known := FormatsOf(command)
	i := slices.IndexFunc(known, func(f Format) bool { return f.Name == name })
	if i < 0 {
		return Format{}, UnknownFormat(name, lists.Map(known, func(f Format) string { return f.Name }))
	}
	return known[i], nil
}

// UnknownFormat returns the error for an unknown format name, with the closest known name.
func UnknownFormat(name string, known []string) error {
	known = append(slices.Clone(known), printer.TemplateFormats()...)
	if near, ok := model.ClosestWord(name, known); ok {
		return fmt.Errorf("unknown output format %q: did you mean %s? There are %s", name, near, strings.Join(known, ", "))
	}
	return fmt.Errorf("unknown output format %q: use one of %s", name, strings.Join(known, ", "))
}
