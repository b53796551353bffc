package plugin

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// outputOptions are the flags that say where reports go and what exit code
// they lead to.
type outputOptions struct {
	*shared
	command         string
	format          string
	reports         []string
	failOn          string
	requireComplete bool
	color           string
	limit           int
	compact         bool
	flags           *pflag.FlagSet
	suppressOptions

	targets []target
}

// judged is what finish has to know about a run beside its document.
type judged struct {
	// clock is the time that expiry dates are compared with (--now).
	clock time.Time
	// snapshots hold the objects that findings name: first what was judged,
	// then what it was compared with.
	snapshots []*checks.Snapshot
	// covers tells whether the report speaks about an object of the first
	// snapshot, as far as flags such as -n or names limit it; nil: about all.
	covers func(*checks.Object) bool
	// comments are those in the judged files that accept findings.
	comments []suppress.Comment
}

// target is one report to write.
type target struct {
	format report.Format
	file   string // "-" is standard output
}

func (o *outputOptions) addFlags(fs *pflag.FlagSet) {
	o.addReportFlags(fs)
	o.suppressOptions.addFlags(fs)
}

// addReportFlags adds the flags of a command that only reports.
func (o *outputOptions) addReportFlags(fs *pflag.FlagSet) {
	o.flags = fs
	fs.StringVarP(&o.format, "output", "o", "table", oneOf(formatNames(o.command)...))
	fs.StringArrayVar(&o.reports, "report", nil, "write a report as FORMAT=FILE (- is standard output); repeatable")
	fs.StringVar(&o.failOn, "fail-on", "error", "exit 1 on findings of this severity or worse: error, warning, info, never")
	fs.BoolVar(&o.requireComplete, "require-complete", false, "exit 3 when something could not be evaluated")
	fs.IntVar(&o.limit, "limit", defaultLimit, "maximum objects to list for a grouped finding or note; 0 for all")
	fs.BoolVar(&o.compact, "compact", false, "in JSON and YAML, group findings and notes that differ only in their object")
	fs.StringVar(&o.color, "color", "auto", "colour of tables: auto, always, never")
}

// defaultLimit is how many objects are named where one text is true of many.
const defaultLimit = 5

func formatNames(command string) []string {
	return lists.Map(report.FormatsOf(command), func(f report.Format) string { return f.Name })
}

// validate checks the flags before anything is read, and fills in settings
// where a flag is not given.
func (o *outputOptions) validate() error {
	settings, err := o.settings()
	if err != nil {
		return err
	}
	if settings.FailOn != "" && !o.flags.Changed("fail-on") {
		o.failOn = settings.FailOn
	}
	if settings.RequireComplete != nil && !o.flags.Changed("require-complete") {
		o.requireComplete = *settings.RequireComplete
	}
	if !o.flags.Changed("baseline") {
		o.baseline = settings.Path(settings.Baseline)
	}
	if !slices.Contains([]string{"error", "warning", "info", "never"}, o.failOn) {
		return fmt.Errorf("--fail-on %q: use error, warning, info or never", o.failOn)
	}
	if !slices.Contains([]string{"auto", "always", "never"}, o.color) {
		return fmt.Errorf("--color %q: use auto, always or never", o.color)
	}
	if o.limit < 0 {
		return fmt.Errorf("--limit %d: give 0 or more", o.limit)
	}
	return o.chooseTargets()
}

// chooseTargets decides what is written where. Standard output holds one
// report: a --report to it takes the place of the default table.
func (o *outputOptions) chooseTargets() error {
	main, err := o.mainFormat()
	if err != nil {
		return err
	}
	o.targets = nil
	used := map[string]string{}
	for _, spec := range o.reports {
		name, file, ok := strings.Cut(spec, "=")
		if !ok || file == "" {
			return fmt.Errorf("--report %q: use FORMAT=FILE, for example sarif=report.sarif", spec)
		}
		format, err := report.Lookup(name, o.command)
		if err != nil {
			return fmt.Errorf("--report: %w", err)
		}
		if other, twice := used[file]; twice {
			return fmt.Errorf("--report %s=%s: the %s report already uses that file", name, file, other)
		}
		used[file] = name
		o.targets = append(o.targets, target{format, file})
	}
	other, taken := used["-"]
	switch {
	case !taken:
		o.targets = append([]target{{main, "-"}}, o.targets...)
	case o.flags.Changed("output"):
		return fmt.Errorf("--report %s=- and -o %s: standard output holds one report, write the other one to a file", other, o.format)
	}
	return nil
}

// mainFormat is that of --output.
func (o *outputOptions) mainFormat() (report.Format, error) {
	t, err := report.NewTemplate(o.format)
	if t != nil || err != nil {
		return report.Format{Name: "template", Report: t.Report}, err
	}
	if name, file, ok := strings.Cut(o.format, "="); ok {
		if _, err := report.Lookup(name, o.command); err == nil {
			return report.Format{}, fmt.Errorf("-o %s takes no file: did you mean --report %s=%s?", name, name, file)
		}
	}
	return report.Lookup(o.format, o.command)
}

// oneOf describes --output in the words of kubectl.
func oneOf(formats ...string) string {
	return "Output format. One of: (" + strings.Join(append(formats, report.TemplateFormats()...), ", ") + ")."
}

// finish marks what is suppressed, writes every report and turns the document
// into an exit code. A summary for people goes to standard error.
func (o *outputOptions) finish(doc report.Document, j judged) error {
	if err := o.suppress(doc, j); err != nil {
		return err
	}
	return o.conclude(doc)
}

// conclude is finish without suppressions.
func (o *outputOptions) conclude(doc report.Document) error {
	if check, ok := doc.(*report.Check); ok && o.variables.Secret() {
		check.Mask(o.variables.Mask)
	}
	doc.Seal()
	for _, t := range o.targets {
		if err := o.write(t, doc); err != nil {
			return err
		}
	}
	o.summarize(doc)
	if code := o.exitCode(doc); code != exitOK {
		return exitError{code}
	}
	return nil
}

// summarize tells people what was looked at; programs read their report.
func (o *outputOptions) summarize(doc report.Document) {
	if check, ok := doc.(*report.Check); ok {
		// On one terminal the verdict is already in view. A log may have only one of the streams.
		check.VerdictShown = isTerminal(o.Out) && isTerminal(o.ErrOut)
	}
	s, ok := doc.(interface{ SummaryLine() string })
	if ok && slices.ContainsFunc(o.targets, func(t target) bool {
		return t.file == "-" && slices.Contains([]string{"table", "wide", "github"}, t.format.Name)
	}) {
		fmt.Fprintln(o.ErrOut, o.variables.Mask(s.SummaryLine()))
	}
}

func (o *outputOptions) write(t target, doc report.Document) error {
	c := o.context()
	if t.file == "-" {
		c.Style = o.style()
	}
	c.Style.Limit, c.Style.Complete = o.limit, o.requireComplete
	write := func(w io.Writer) error {
		if err := t.format.Report(w, doc, c); err != nil {
			return fmt.Errorf("write %s report: %w", t.format.Name, err)
		}
		return nil
	}
	if o.variables.Secret() {
		var buf bytes.Buffer
		if err := write(&buf); err != nil {
			return err
		}
		write = func(w io.Writer) error {
			_, err := io.WriteString(w, report.MaskOutput(buf.Bytes(), o.variables.Mask))
			return err
		}
	}
	if t.file == "-" {
		return buffered(o.Out, write)
	}
	return streamFile(t.file, write)
}

// buffered spares the system many small writes.
func buffered(w io.Writer, write func(io.Writer) error) error {
	b := bufio.NewWriterSize(w, 1<<16)
	if err := write(b); err != nil {
		return err
	}
	return b.Flush()
}

func (o *outputOptions) context() report.Context {
	c := report.Context{
		Rules: catalog(), Version: readVersion().Version, FailOn: o.failOn, Compact: o.compact,
		Owner: report.Owner{Name: os.Getenv("JOB_NAME"), UID: os.Getenv("JOB_UID")},
	}
	if dir, err := os.Getwd(); err == nil {
		c.Dir = dir
	}
	return c
}

// style asks the terminal; NO_COLOR and TERM=dumb switch colour off.
func (o *outputOptions) style() report.Style {
	style := report.Style{Color: o.color == "always"}
	file, ok := o.Out.(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return style
	}
	if w, _, err := term.GetSize(int(file.Fd())); err == nil {
		style.Width = w
	}
	if o.color == "auto" {
		style.Color = os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	}
	return style
}

// exitCode follows the order 2, 1, 3 of the interface.
func (o *outputOptions) exitCode(doc report.Document) int {
	missing := doc.NotEvaluated()
	if slices.ContainsFunc(missing, func(n checks.NotEvaluated) bool { return n.ID == checks.InternalError }) {
		return exitFailed
	}
	if slices.ContainsFunc(doc.Findings(), o.context().Fails) {
		return exitFindings
	}
	if o.requireComplete && len(missing) > 0 {
		return exitIncomplete
	}
	return exitOK
}

// writeFile writes data as streamFile does.
func writeFile(name string, data []byte) error {
	return streamFile(name, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// streamFile writes beside the target and renames, so that a report is there
// whole or not at all.
// What is there and no regular file, a pipe for example, is written to directly.
func streamFile(name string, write func(io.Writer) error) (err error) {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() && !info.IsDir() {
		f, err := os.OpenFile(name, os.O_WRONLY, 0)
		if err != nil {
			return fmt.Errorf("write %s: %w", name, err)
		}
		return errors.Join(buffered(f, write), f.Close())
	}
	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		name = resolved
	}
	tmp, err := os.CreateTemp(filepath.Dir(name), "."+filepath.Base(name)+".*")
	if err != nil {
		var path *fs.PathError
		if errors.As(err, &path) {
			err = path.Err // the name is one that nobody chose
		}
		return fmt.Errorf("write %s: %w", name, err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, os.Remove(tmp.Name()))
		}
	}()
	if err = buffered(tmp, write); err == nil {
		err = tmp.Chmod(0o644)
	}
	if err = errors.Join(err, tmp.Close()); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	if err = os.Rename(tmp.Name(), name); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return nil
}
