package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/printer"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// OutputOptions holds the flags that choose the reports to write and decide the exit code.
type OutputOptions struct {
	*Shared
	Command         string
	Format          string
	Reports         []string
	FailOn          string
	RequireComplete bool
	ReportOnly      bool // Only the preflights have this flag.
	Color           string
	Limit           int
	compact         bool
	Flags           *pflag.FlagSet
	SuppressOptions

	Destinations []Destination
}

// Destination is the format and the file of one report.
type Destination struct {
	Format report.Format
	File   string // "-" is standard output
}

// AddFlags adds the flags for reports and suppressions.
func (o *OutputOptions) AddFlags(fs *pflag.FlagSet) {
	o.AddReportFlags(fs)
	o.SuppressOptions.addFlags(fs)
}

// AddReportFlags adds the flags for reports, without those for suppressions.
func (o *OutputOptions) AddReportFlags(fs *pflag.FlagSet) {
	o.Flags = fs
	AddOutputFlag(fs, &o.Format, "table", FormatNames(o.Command)...)
	fs.StringArrayVar(&o.Reports, "report", nil, "also write the report to a file, as FORMAT=FILE\n"+
		"For example, give sarif=report.sarif. The file - is standard output.")
	fs.StringVar(&o.FailOn, "fail-on", "error", "lowest severity that gives exit code 1: error, warning, info or never")
	fs.BoolVar(&o.RequireComplete, "require-complete", false, "exit with 3 if a check was not evaluated because it lacked input")
	fs.IntVar(&o.Limit, "limit", DefaultLimit, "maximum number of objects to list for one finding or note, or 0 for all")
	fs.BoolVar(&o.compact, "compact", false, "in JSON and YAML output, merge findings and notes that differ only in the object that they refer to")
	fs.StringVar(&o.Color, "color", "auto", "when to use colour in tables: auto, always or never")
	SetCompletions(fs, "report", KeyPrefixes(FormatNames(o.Command))...)
	SetCompletions(fs, "fail-on", failOnLevels...)
	SetCompletions(fs, "color", colorModes...)
}

var (
	failOnLevels = []string{"error", "warning", "info", "never"}
	colorModes   = []string{"auto", "always", "never"}
)

// DefaultLimit is the default number of objects that a grouped finding lists.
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
	return o.chooseDestinations()
}

// CheckReportFolders finds a mistyped folder in --report or --write-baseline before the work is done.
func (o *OutputOptions) CheckReportFolders() error {
	reports := lists.Map(o.Destinations, func(d Destination) string { return d.File })
	for _, file := range append(reports, o.WriteBaseline) {
		if err := workdir.CheckFolderOf(file); err != nil && !o.holdsCache(filepath.Dir(file)) {
			return err
		}
	}
	return nil
}

// holdsCache reports whether the run may create a folder for a cache, as --cache-dir out/cache creates out.
func (o *OutputOptions) holdsCache(dir string) bool {
	userCache, _ := os.UserCacheDir() // It is empty if there is none.
	caches := []string{userCache, os.Getenv("ROLLOUT_PIN_CACHE")}
	if o.Config.CacheDir != nil {
		caches = append(caches, *o.Config.CacheDir)
	}
	return slices.ContainsFunc(caches, func(cache string) bool {
		_, isWithin := workdir.PathWithin(dir, cache)
		return cache != "" && isWithin
	})
}

// ApplySettings takes from the settings each value whose flag was not given.
func (o *OutputOptions) ApplySettings(settings *config.Loaded) {
	if settings.FailOn != "" && !o.flagGiven("fail-on") {
		o.FailOn = settings.FailOn
	}
	if settings.RequireComplete != nil && !o.flagGiven("require-complete") {
		o.RequireComplete = *settings.RequireComplete
	}
	if !o.flagGiven("baseline") {
		o.baseline = settings.Path(settings.Baseline)
	}
}

func (o *OutputOptions) flagGiven(flag string) bool { return o.Flags != nil && o.Flags.Changed(flag) }

// chooseDestinations fills o.Destinations from --output and --report. Standard output can hold only one
// report, so --report FORMAT=- replaces the default table.
func (o *OutputOptions) chooseDestinations() error {
	outputFormat, err := o.parseOutputFlag()
	if err != nil {
		return err
	}

	o.Destinations = nil
	formatByFile := map[string]string{}
	for _, spec := range o.Reports {
		name, file, ok := strings.Cut(spec, "=")
		if !ok || file == "" {
			return fmt.Errorf("--report %q: use FORMAT=FILE, for example sarif=report.sarif", spec)
		}
		format, err := report.Lookup(name, o.Command)
		if err != nil {
			return fmt.Errorf("--report: %w", err)
		}
		if other, twice := formatByFile[file]; twice {
			return fmt.Errorf("--report %s=%s: the %s report already uses that file", name, file, other)
		}
		formatByFile[file] = name
		o.Destinations = append(o.Destinations, Destination{format, file})
	}

	other, stdoutTaken := formatByFile["-"]
	switch {
	case !stdoutTaken:
		o.Destinations = append([]Destination{{outputFormat, "-"}}, o.Destinations...)
	case o.Flags.Changed("output"):
		return fmt.Errorf("--report %s=- and -o %s: only one report can go to standard output, so write the other report to a file", other, o.Format)
	}
	return nil
}

func (o *OutputOptions) parseOutputFlag() (report.Format, error) {
	t, err := printer.NewTemplate(o.Format)
	if t != nil || err != nil {
		return report.Format{Name: "template", Report: t.Report}, err
	}
	if name, file, ok := strings.Cut(o.Format, "="); ok {
		if _, err := report.Lookup(name, o.Command); err == nil {
			return report.Format{}, fmt.Errorf("-o %s takes no file: did you mean %s?", name, shell.Command("--report %s=%s", name, file))
		}
	}
	return report.Lookup(o.Format, o.Command)
}

// AddOutputFlag adds --output, which accepts the given formats and the template formats.
func AddOutputFlag(fs *pflag.FlagSet, format *string, defaultFormat string, formats ...string) {
	templates := printer.TemplateFormats()
	fs.StringVarP(format, "output", "o", defaultFormat, outputUsage(formats, templates))
	SetCompletions(fs, "output", slices.Concat(formats, KeyPrefixes(templates))...)
}
