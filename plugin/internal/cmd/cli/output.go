package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// OutputOptions are the flags that say where reports go and what exit code
// they lead to.
type OutputOptions struct {
	*Shared
	Command         string
	Format          string
	Reports         []string
	FailOn          string
	RequireComplete bool
	Color           string
	Limit           int
	compact         bool
	Flags           *pflag.FlagSet
	SuppressOptions

	Targets []Target
}

// Target is one report to write.
type Target struct {
	Format report.Format
	File   string // "-" is standard output
}

// AddFlags adds the flags for reports and suppressions.
func (o *OutputOptions) AddFlags(fs *pflag.FlagSet) {
	o.AddReportFlags(fs)
	o.SuppressOptions.addFlags(fs)
}

// AddReportFlags adds the flags of a command that only reports.
func (o *OutputOptions) AddReportFlags(fs *pflag.FlagSet) {
	o.Flags = fs
	AddOutputFlag(fs, &o.Format, "table", FormatNames(o.Command)...)
	fs.StringArrayVar(&o.Reports, "report", nil, "write a report as FORMAT=FILE (- is standard output); repeatable")
	fs.StringVar(&o.FailOn, "fail-on", "error", "exit 1 on findings of this severity or worse: error, warning, info, never")
	fs.BoolVar(&o.RequireComplete, "require-complete", false, "exit 3 when something could not be evaluated")
	fs.IntVar(&o.Limit, "limit", DefaultLimit, "maximum objects to list for a grouped finding or note; 0 for all")
	fs.BoolVar(&o.compact, "compact", false, "in JSON and YAML, group findings and notes that differ only in their object")
	fs.StringVar(&o.Color, "color", "auto", "colour of tables: auto, always, never")
	Offer(fs, "report", Keys(FormatNames(o.Command))...)
	Offer(fs, "fail-on", failOnLevels...)
	Offer(fs, "color", colorModes...)
}

var (
	failOnLevels = []string{"error", "warning", "info", "never"}
	colorModes   = []string{"auto", "always", "never"}
)

// DefaultLimit is how many objects are named where one text is true of many.
const DefaultLimit = 5

// FormatNames lists the report formats of a command.
func FormatNames(command string) []string {
	return lists.Map(report.FormatsOf(command), func(f report.Format) string { return f.Name })
}

// Validate checks the flags before anything is read, and fills in settings
// where a flag is not given.
func (o *OutputOptions) Validate() error {
	settings, err := o.Settings()
	if err != nil {
		return err
	}
	o.ApplySettings(settings)
	if !slices.Contains(failOnLevels, o.FailOn) {
		return fmt.Errorf("--fail-on %q: use error, warning, info or never", o.FailOn)
	}
	if !slices.Contains(colorModes, o.Color) {
		return fmt.Errorf("--color %q: use auto, always or never", o.Color)
	}
	if o.Limit < 0 {
		return fmt.Errorf("--limit %d: give 0 or more", o.Limit)
	}
	return o.chooseTargets()
}

// ApplySettings takes from the settings what no flag says.
func (o *OutputOptions) ApplySettings(settings *config.Loaded) {
	if settings.FailOn != "" && !o.given("fail-on") {
		o.FailOn = settings.FailOn
	}
	if settings.RequireComplete != nil && !o.given("require-complete") {
		o.RequireComplete = *settings.RequireComplete
	}
	if !o.given("baseline") {
		o.baseline = settings.Path(settings.Baseline)
	}
}

func (o *OutputOptions) given(flag string) bool { return o.Flags != nil && o.Flags.Changed(flag) }

// chooseTargets decides what is written where. Standard output holds one
// report: a --report to it takes the place of the default table.
func (o *OutputOptions) chooseTargets() error {
	main, err := o.mainFormat()
	if err != nil {
		return err
	}
	o.Targets = nil
	used := map[string]string{}
	for _, spec := range o.Reports {
		name, file, ok := strings.Cut(spec, "=")
		if !ok || file == "" {
			return fmt.Errorf("--report %q: use FORMAT=FILE, for example sarif=report.sarif", spec)
		}
		format, err := report.Lookup(name, o.Command)
		if err != nil {
			return fmt.Errorf("--report: %w", err)
		}
		if other, twice := used[file]; twice {
			return fmt.Errorf("--report %s=%s: the %s report already uses that file", name, file, other)
		}
		used[file] = name
		o.Targets = append(o.Targets, Target{format, file})
	}
	other, taken := used["-"]
	switch {
	case !taken:
		o.Targets = append([]Target{{main, "-"}}, o.Targets...)
	case o.Flags.Changed("output"):
		return fmt.Errorf("--report %s=- and -o %s: standard output holds one report, write the other one to a file", other, o.Format)
	}
	return nil
}

// mainFormat is that of --output.
func (o *OutputOptions) mainFormat() (report.Format, error) {
	t, err := report.NewTemplate(o.Format)
	if t != nil || err != nil {
		return report.Format{Name: "template", Report: t.Report}, err
	}
	if name, file, ok := strings.Cut(o.Format, "="); ok {
		if _, err := report.Lookup(name, o.Command); err == nil {
			return report.Format{}, fmt.Errorf("-o %s takes no file: did you mean --report %s=%s?", name, name, file)
		}
	}
	return report.Lookup(o.Format, o.Command)
}

// AddOutputFlag adds --output with some formats and those that take a template, in the words of kubectl.
func AddOutputFlag(fs *pflag.FlagSet, format *string, byDefault string, formats ...string) {
	templates := report.TemplateFormats()
	fs.StringVarP(format, "output", "o", byDefault, "Output format. One of: ("+strings.Join(slices.Concat(formats, templates), ", ")+").")
	Offer(fs, "output", slices.Concat(formats, Keys(templates))...)
}

// Finish marks what is suppressed, writes every report and turns the document
// into an exit code. A summary for people goes to standard error.
func (o *OutputOptions) Finish(doc report.Document, j suppression.Judged) error {
	if err := o.Suppress(doc, j); err != nil {
		return err
	}
	return o.Conclude(doc)
}

// Conclude is finish without suppressions.
func (o *OutputOptions) Conclude(doc report.Document) error {
	if check, ok := doc.(*report.Check); ok && o.Variables.Secret() {
		check.Mask(o.Variables.Mask)
	}
	doc.Seal()
	for _, t := range o.Targets {
		if err := o.write(t, doc); err != nil {
			return err
		}
	}
	o.summarize(doc)
	if code := o.ExitCode(doc); code != ExitOK {
		return ExitError{code}
	}
	return nil
}

// summarize tells people what was looked at; programs read their report.
func (o *OutputOptions) summarize(doc report.Document) {
	if check, ok := doc.(*report.Check); ok {
		// On one terminal the verdict is already in view. A log may have only one of the streams.
		check.VerdictShown = isTerminal(o.Out) && isTerminal(o.ErrOut)
	}
	s, ok := doc.(interface{ SummaryLine() string })
	if ok && slices.ContainsFunc(o.Targets, func(t Target) bool {
		return t.File == "-" && slices.Contains([]string{"table", "wide", "github"}, t.Format.Name)
	}) {
		summary := o.Variables.Mask(s.SummaryLine())
		if isTerminal(o.Out) && isTerminal(o.ErrOut) {
			lines := lists.Map(strings.Split(summary, "\n"), func(line string) string { return o.Style().Wrap(line, "", "  ") })
			summary = strings.Join(lines, "\n")
		}
		o.warnOfAssumption(doc)
		fmt.Fprintln(o.ErrOut, summary)
	}
}

// warnOfAssumption is for the log of a GitHub job, whose annotations have no place for it.
func (o *OutputOptions) warnOfAssumption(doc report.Document) {
	check, ok := doc.(*report.Check)
	if !ok || o.Format != "github" {
		return
	}
	if assumption := check.Assumption(); assumption != "" {
		fmt.Fprintln(o.ErrOut, o.Variables.Mask(report.Clean("the verdict assumes that "+assumption)))
	}
}

func (o *OutputOptions) write(t Target, doc report.Document) error {
	c := o.Context()
	if t.File == "-" {
		c.Style = o.Style()
	}
	c.Style.Limit, c.Style.Complete = o.Limit, o.RequireComplete
	write := func(w io.Writer) error {
		if err := t.Format.Report(w, doc, c); err != nil {
			return fmt.Errorf("write %s report: %w", t.Format.Name, err)
		}
		return nil
	}
	if o.Variables.Secret() {
		var buf bytes.Buffer
		if err := write(&buf); err != nil {
			return err
		}
		write = func(w io.Writer) error {
			_, err := io.WriteString(w, report.MaskOutput(buf.Bytes(), o.Variables.Mask))
			return err
		}
	}
	if t.File == "-" {
		return workdir.Buffered(o.Out, write)
	}
	return workdir.StreamFile(t.File, write)
}

// Context is what a report format needs beside the document.
func (o *OutputOptions) Context() report.Context {
	c := report.Context{
		Rules: catalog.Rules(), Version: o.Build.Version, FailOn: o.FailOn, Compact: o.compact,
		Owner: report.Owner{Name: os.Getenv("JOB_NAME"), UID: os.Getenv("JOB_UID")},
	}
	if dir, err := os.Getwd(); err == nil {
		c.Dir = dir
	}
	return c
}

// Style asks the terminal; NO_COLOR and TERM=dumb switch colour off.
func (o *OutputOptions) Style() report.Style {
	style := report.Style{Color: o.Color == "always"}
	file, ok := o.Out.(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return style
	}
	if w, _, err := term.GetSize(int(file.Fd())); err == nil {
		style.Width = w
	}
	if o.Color == "auto" {
		style.Color = os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	}
	return style
}

// Outcome says what becomes of the run.
func (o *OutputOptions) Outcome(doc report.Document) coverage.Outcome {
	policy := coverage.Policy{FailOn: o.FailOn, RequireComplete: o.RequireComplete}
	return policy.Judge(doc.Findings(), doc.NotEvaluated())
}

// ExitCode is that of the outcome.
func (o *OutputOptions) ExitCode(doc report.Document) int {
	switch o.Outcome(doc).Status {
	case coverage.Passed:
		return ExitOK
	case coverage.Incomplete:
		return ExitIncomplete
	case coverage.Failed:
		return ExitFindings
	default:
		return ExitFailed
	}
}
