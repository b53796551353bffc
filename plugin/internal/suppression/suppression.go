// Package suppression marks the findings of a report that users have accepted, and masks the report's
// secrets.
package suppression

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Options lists the sources of suppressions.
type Options struct {
	// Baseline is the file of accepted findings. WriteBaseline is a file to write all findings to.
	Baseline, WriteBaseline string
	// BaselineOnly disables annotations, comments and Ignores.
	BaselineOnly bool
	// Ignores are the entries of the setting "ignore".
	Ignores []suppress.Ignore
	// Variables may contain secrets to mask. It may be nil.
	Variables *source.Variables
	// Log receives a message when a baseline is written.
	Log io.Writer

	// entries are those of the file Baseline, once isLoaded is true.
	entries  []suppress.BaselineEntry
	isLoaded bool
}

// Load returns options that hold the parsed baseline, and never read its file again. That file may be a pipe.
func (o Options) Load() (Options, error) {
	if o.isLoaded {
		return o, nil
	}
	entries, err := o.readBaseline()
	o.entries, o.isLoaded = entries, err == nil
	return o, err
}

// BaselineEntries returns what Load has read.
func (o Options) BaselineEntries() []suppress.BaselineEntry { return o.entries }

// CheckFiles returns the error that Apply would for a baseline that is invalid or missing.
func (o Options) CheckFiles() error {
	if workdir.IsRegularFile(o.Baseline) || workdir.IsMissing(o.Baseline) { // A pipe can be read only once.
		if _, err := o.readBaseline(); err != nil {
			return err
		}
	}
	return nil
}

// RunInputs describes what a run evaluated. Apply needs it in addition to the report.
type RunInputs struct {
	// Clock is the time that expiry dates are compared with (--now).
	Clock time.Time
	// Snapshots hold the objects that findings name: first the evaluated state, then the state it was
	// compared with.
	Snapshots []*model.Snapshot
	// Identities tells apart objects of the same name in different management clusters. It may be empty
	// if there is only one cluster.
	Identities []identity.Object
	// Covers reports whether flags such as -n include an evaluated object in the report.
	// Nil includes all.
	Covers func(*model.Object) bool
	// Comments are the suppression comments in the evaluated files.
	Comments []suppress.Comment
	// Symptoms are findings that were withheld because other findings, their causes, explain them.
	Symptoms []symptom.Symptom
}

// With returns a copy that includes the objects, comments and symptoms of another part of the run.
func (in RunInputs) With(more RunInputs) RunInputs {
	in.Snapshots = slices.Concat(in.Snapshots, more.Snapshots)
	in.Identities = slices.Concat(in.Identities, more.Identities)
	in.Comments = slices.Concat(in.Comments, more.Comments)
	in.Symptoms = slices.Concat(in.Symptoms, more.Symptoms)
	return in
}

// Apply marks the findings that the user has accepted in a baseline, an annotation, a comment or the
// settings. It adds findings about the suppressions themselves, such as one that has expired or is unused.
// It also masks secrets, because every command calls it with the objects that it evaluated.
func (o Options) Apply(doc document.Document, in RunInputs) error {
	if err := o.ApplyKeepingPaths(doc, in); err != nil {
		return err
	}
	o.MaskPaths(doc, in)
	return nil
}

// ApplyKeepingPaths is Apply for a caller that still needs the findings' fingerprints, and then calls MaskPaths.
func (o Options) ApplyKeepingPaths(doc document.Document, in RunInputs) error {
	suppressor, err := o.Suppressor(doc.Command(), in)
	if err != nil {
		return err
	}
	o.addUnexplainedSymptoms(doc, suppressor, in.Symptoms)
	report.Conceal(doc, func() *mask.Secrets { return SecretsOf(o.Variables, in.Snapshots...) })

	// A suppression is not unused just because its rule could not be evaluated.
	suppressor.Missing = doc.NotEvaluated
	findingsAboutSuppressions := suppressor.Apply(doc.Findings())
	for _, f := range findingsAboutSuppressions {
		doc.Add(f)
	}
	if o.WriteBaseline == "" {
		return nil
	}
	return o.writeBaseline(doc, suppressor, o.secretPathsOf(doc, in))
}

// addUnexplainedSymptoms restores findings that were withheld. A report normally shows a cause, and hides
// the findings that follow from it. If the user suppresses all causes of such a symptom, nothing would
// mention it, so it is added as an info. With --write-baseline, every cause is about to be suppressed.
func (o Options) addUnexplainedSymptoms(doc document.Document, suppressor suppress.Suppressor, symptoms []symptom.Symptom) {
	var causes []*model.Finding
	for _, withheld := range symptoms {
		for i := range withheld.Causes {
			causes = append(causes, &withheld.Causes[i])
		}
	}
	if len(causes) > 0 {
		suppressor.Apply(causes) // This sets Suppressed in place.
	}

	isUnsuppressed := func(f model.Finding) bool { return f.Suppressed == nil }
	for _, withheld := range symptoms {
		if o.WriteBaseline != "" || !slices.ContainsFunc(withheld.Causes, isUnsuppressed) {
			doc.Add(withheld.AsInfo())
		}
	}
}

// Suppressor returns a suppressor with all suppressions that apply to a run of command.
func (o Options) Suppressor(command string, in RunInputs) (suppress.Suppressor, error) {
	loaded, err := o.Load()
	return loaded.LoadedSuppressor(command, in), err
}

// LoadedSuppressor is Suppressor for options that Load has returned.
func (o Options) LoadedSuppressor(command string, in RunInputs) suppress.Suppressor {
	if in.Clock.IsZero() {
		in.Clock = time.Now()
	}
	return suppress.Suppressor{
		Rules: catalog.Rules(), Groups: fullyEvaluatedGroups(command), Snapshots: in.Snapshots, Identities: identity.NewIndex(in.Identities), Covers: in.Covers,
		Ignores: o.Ignores, Comments: in.Comments, Clock: in.Clock, Baseline: o.entries, BaselineOnly: o.BaselineOnly,
	}
}

// writeBaseline writes the findings of doc to the baseline file, and suppresses them in this run too.
func (o Options) writeBaseline(doc document.Document, suppressor suppress.Suppressor, paths secretPaths) error {
	entries := suppressor.NewBaseline(doc.Findings())
	for i, e := range entries {
		entries[i].Subject = mask.Text(paths.masked(e.Subject)) // An entry matches by its fingerprint.
	}
	data, err := formatBaseline(entries)
	if err != nil {
		return err
	}
	if err := workdir.WriteFile(o.WriteBaseline, data); err != nil {
		return err
	}
	suppressor.Baseline = entries
	suppressor.Apply(doc.Findings())
	fmt.Fprintf(o.Log, "wrote %d baseline entries to %s\n", len(entries), display.Clean(o.WriteBaseline))
	return nil
}

// fullyEvaluatedGroups returns the rule groups of which a command runs every rule. Only in these groups
// can a suppression be reported as unused.
func fullyEvaluatedGroups(command string) []string {
	name, _, _ := strings.Cut(command, " ")
	switch name {
	case "explain":
		return []string{"nodepool"}
	case "check":
		return []string{"topology", "pin", "machinepool"}
	case "lint":
		return []string{"input", "output", "pool", "module"}
	case "render-version":
		return []string{"render"}
	}
	return nil
}
