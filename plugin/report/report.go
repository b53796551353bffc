// Package report turns the result of a command into the formats that people
// and programs read, one Reporter per format.
package report

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// APIVersion of every report.
const APIVersion = "rollout-pin.dev/v1alpha1"

// Document is the result of one command. Its JSON encoding is the contract of
// spec'd reports; the other methods serve the formats for people and CI.
type Document interface {
	// Command is what ran, for example "check".
	Command() string
	// Findings points at every finding, in report order, so that suppressions
	// can be marked in place.
	Findings() []*checks.Finding
	// Add appends a finding about the run as a whole.
	Add(checks.Finding)
	// NotEvaluated lists missing evidence of the report and its items.
	NotEvaluated() []checks.NotEvaluated
	// Seal computes the summary. It is called once, after the last Add.
	Seal()
	// Text is the page or table for people.
	Text(style Style) string
	// Names lists what -o name prints.
	Names() []string
}

// Style says how text may look.
type Style struct {
	Wide  bool
	Color bool
	// Width of the terminal in columns, 0 when it is none.
	Width int
	// Limit is how many objects are named where one text is true of many, 0 for all.
	Limit int
	// Complete is set where everything has to be evaluated: what is missing is told
	// one by one.
	Complete bool
}

// Context is what a format may need beside the document.
type Context struct {
	Style Style
	// Rules has the description of every rule.
	Rules []checks.Meta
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
func (c Context) Fails(f *checks.Finding) bool {
	if f.Suppressed != nil || c.FailOn == "never" {
		return false
	}
	return f.Severity.Rank() <= checks.Severity(c.FailOn).Rank()
}

// Format is a named way to write a document.
type Format struct {
	Name   string
	Report func(w io.Writer, doc Document, c Context) error
	// Only limits the format to some commands; empty means all.
	Only []string
	// Rows tells that the format shows no more of many pools than their rows.
	Rows bool
	// Reasons tells that such a format says why something is not evaluated.
	Reasons bool
}

// Formats lists the formats in the order that help shows.
func Formats() []Format {
	return []Format{
		{Name: "table", Report: writeTable, Rows: true},
		{Name: "wide", Report: writeWide, Rows: true, Reasons: true},
		{Name: "json", Report: writeJSON},
		{Name: "yaml", Report: writeYAML},
		{Name: "name", Report: filtered(writeNames, Sanitize), Rows: true},
		{Name: "sarif", Report: filtered(writeSARIF, sanitizeJSON)},
		{Name: "junit", Report: filtered(writeJUnit, Sanitize)},
		{Name: "github", Report: writeGitHub},
		{Name: "markdown", Report: filtered(writeMarkdown, Sanitize)},
		{Name: "policyreport", Report: writePolicyReport},
		{Name: "openreports", Report: writeOpenReports},
		{Name: "configmap", Report: writeConfigMap},
		{Name: "mermaid", Report: filtered(writeMermaid, Sanitize), Only: []string{"check", "explain"}},
		{Name: "html", Report: filtered(writeHTML, Sanitize), Only: []string{"check", "explain", "report merge"}},
		{Name: "prometheus", Report: filtered(writePrometheus, mask.Text), Only: []string{"explain"}},
		{Name: CompatibleLint, Report: filtered(writeCompatibleLint, sanitizeJSON), Only: []string{"lint"}},
	}
}

// FormatsOf lists those that a command has.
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

// UnknownFormat is the error about a format that is none of the known ones, and no
// template.
func UnknownFormat(name string, known []string) error {
	known = append(slices.Clone(known), TemplateFormats()...)
	if near, ok := checks.Nearest(name, known); ok {
		return fmt.Errorf("unknown output format %q: did you mean %s? There are %s", name, near, strings.Join(known, ", "))
	}
	return fmt.Errorf("unknown output format %q: use one of %s", name, strings.Join(known, ", "))
}

func writeTable(w io.Writer, doc Document, c Context) error {
	c.Style.Wide = false
	return writeText(w, doc, c)
}

func writeWide(w io.Writer, doc Document, c Context) error {
	c.Style.Wide = true
	return writeText(w, doc, c)
}

func writeText(w io.Writer, doc Document, c Context) error {
	_, err := io.WriteString(w, cleanTerminal(doc.Text(c.Style), c.Style.Color))
	return err
}

func writeJSON(w io.Writer, doc Document, c Context) error {
	return filtered(writeRawJSON, sanitizeJSON)(w, doc, c)
}

func writeRawJSON(w io.Writer, doc Document, c Context) error {
	if d, ok := doc.(*Joined); ok && !c.Compact {
		return d.WriteJSON(w)
	}
	if d, ok := doc.(*Check); ok && !c.Compact {
		return encodeEscapedJSON(w, d.jsonView(), "  ") // as its MarshalJSON does
	}
	if !c.Compact {
		return encodeJSON(w, doc, "  ")
	}
	tree, err := compact(doc)
	if err != nil {
		return err
	}
	return encodeJSON(w, tree, "")
}

func encodeJSON(w io.Writer, v any, indent string) error {
	enc := json.NewEncoder(jsonIndenter{w, indent})
	enc.SetEscapeHTML(false)
	return encode(enc, v)
}

// encodeEscapedJSON is EncodeJSON with the escapes of json.Marshal for HTML.
func encodeEscapedJSON(w io.Writer, v any, indent string) error {
	return encode(json.NewEncoder(jsonIndenter{w, indent}), v)
}

func encode(enc *json.Encoder, v any) error {
	if err := enc.Encode(v); err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	return nil
}

func writeYAML(w io.Writer, doc Document, c Context) error {
	var b bytes.Buffer
	if err := writeJSON(&b, doc, c); err != nil {
		return err
	}
	data, err := yaml.JSONToYAML(b.Bytes())
	if err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	if data, err = sanitizeYAML(data); err != nil {
		return err
	}
	_, err = w.Write(data)
	return err
}

func writeNames(w io.Writer, doc Document, _ Context) error {
	for _, name := range doc.Names() {
		if _, err := fmt.Fprintln(w, Clean(name)); err != nil {
			return err
		}
	}
	return nil
}
