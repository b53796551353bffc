// Package lint has the document of `lint` and its text.
package lint

import (
	"encoding/json"
	"fmt"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/planned"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Lint is the report of `lint` about Terraform MachinePool modules, and the manifests beside them.
type Lint struct {
	document.Base
	Modules []Module
	// Planned is the result for Terraform plans, or nil if none was given.
	Planned *planned.Answer
	// Contract and Role are what the modules were checked against.
	Contract, Role string
	// ShowUnknown lists in full the rules that could not be decided.
	ShowUnknown bool
}

// Module counts what was found in one module.
type Module struct {
	Dir      string `json:"dir"`
	Runtime  string `json:"runtime"`
	Errors   int    `json:"errors"`
	Warnings int    `json:"warnings"`
	Infos    int    `json:"infos"`
	// Unknown counts the rules that could not be decided.
	Unknown int `json:"unknown"`
}

// Seal sorts the findings and counts them for each module.
func (d *Lint) Seal() {
	d.Base.Seal()
	modules := map[string]*Module{}
	for i := range d.Modules {
		m := &d.Modules[i]
		m.Errors, m.Warnings, m.Infos = 0, 0, 0
		if modules[m.Dir] == nil {
			modules[m.Dir] = m
		}
	}
	for i := range d.Result.Findings {
		f := &d.Result.Findings[i]
		m := moduleOf(f, modules)
		switch {
		case m == nil || f.Suppressed != nil: // not counted
		case f.Severity == model.Error:
			m.Errors++
		case f.Severity == model.Warning:
			m.Warnings++
		default:
			m.Infos++
		}
	}
}

// moduleOf finds the module that a finding lies in, by directory: the nearest one,
// as one module can lie below another.
func moduleOf(f *model.Finding, modules map[string]*Module) *Module {
	if f.Object != nil {
		return nil
	}
	for dir := path.Dir(f.File); ; dir = path.Dir(dir) {
		if m := modules[dir]; m != nil || dir == "." || dir == ".." || dir == "/" {
			return m
		}
	}
}

// MarshalJSON writes the report of kind Report.
func (d *Lint) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		document.Head
		Modules []Module        `json:"modules"`
		Planned *planned.Answer `json:"planned,omitempty"`
		document.Tail
	}{d.Head(), lists.NonNil(d.Modules), d.Planned, d.Tail()})
}

// Verdict says whether the run passes, which rules fail it, and what it could not examine.
func Verdict(d *Lint) string {
	details := display.JoinNonEmpty("; ", d.FailingRulesText(), d.Coverage.Caveat())
	return display.JoinNonEmpty(": ", d.OutcomeText(), details)
}

// Text returns the verdict, a table of the modules if there are several, and the findings.
func (d *Lint) Text(style display.Style) string {
	p := &display.Page{Style: style}
	document.WriteVerdict(p, Verdict(d))
	if len(d.Modules) > 1 {
		d.writeModules(p)
	}
	if d.Planned != nil {
		d.writePlanned(p)
	}
	document.WriteFindings(p, d.Findings())
	d.writeUndecided(p)
	document.WriteSection(p, "Notes", document.HiddenText(d.Findings(), style))
	return p.String()
}

// writeUndecided says what was not decided, or was assumed. By default, each gets one line.
func (d *Lint) writeUndecided(p *display.Page) {
	switch notes := d.Result.NotEvaluated; {
	case d.ShowUnknown, p.Wide:
		document.WriteNotes(p, document.Notes(notes, p.Style))
	case len(notes) > 0:
		lines := lists.Map(notes, func(n model.NotEvaluated) string { return n.Because })
		document.WriteSection(p, document.NotEvaluatedTitle, append(lines, "--show-unknown lists the affected rules and how to resolve them")...)
	}
}

func (d *Lint) writeModules(p *display.Page) {
	width := len("MODULE")
	for _, m := range d.Modules {
		width = max(width, len(display.Clean(m.Dir)))
	}
	p.Heading("Modules")
	p.Line(fmt.Sprintf("  %-*s  %-9s  %6s  %8s  %5s  %7s", width, "MODULE", "RUNTIME", "ERRORS", "WARNINGS", "INFOS", "UNKNOWN"))
	for _, m := range d.Modules {
		line := fmt.Sprintf("%-*s  %-9s  %6d  %8d  %5d  %7d", width, display.Clean(m.Dir), m.Runtime, m.Errors, m.Warnings, m.Infos, m.Unknown)
		switch {
		case m.Errors > 0:
			line = p.Red(line)
		case m.Warnings > 0:
			line = p.Yellow(line)
		}
		p.Line("  " + line)
	}
}

// SummaryLine says in one line what was looked at and found.
func (d *Lint) SummaryLine() string {
	if len(d.Modules) == 0 && d.Summary.Read == nil && d.Planned == nil {
		return "no pool module was found, so nothing was checked"
	}
	line := d.Base.SummaryLine()
	if len(d.Modules) > 0 {
		line += " in " + display.Count(len(d.Modules), "module")
	}
	if len(d.Modules) == 1 {
		line += " (checked for the " + d.Modules[0].Runtime + " runtime)"
	}
	return line
}

// Names lists the modules.
func (d *Lint) Names() []string {
	return lists.Map(d.Modules, func(m Module) string { return "module/" + m.Dir })
}
