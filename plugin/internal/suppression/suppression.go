// Package suppression marks the findings of a report that somebody accepted, and hides its secrets.
package suppression

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/symptom"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Options say what accepts findings.
type Options struct {
	// Baseline is the file of accepted findings. WriteBaseline is one to which all are written.
	Baseline, WriteBaseline string
	// BaselineOnly leaves out annotations, comments and Ignores.
	BaselineOnly bool
	// Ignores are those of the settings.
	Ignores []suppress.Ignore
	// Variables may hold secrets, and may be nil.
	Variables *source.Variables
	// Log is told of a baseline that is written.
	Log io.Writer
}

// Judged is what Apply has to know about a run beside its document.
type Judged struct {
	// Clock is the time that expiry dates are compared with (--now).
	Clock time.Time
	// Snapshots hold the objects that findings name: first what was judged,
	// then what it was compared with.
	Snapshots []*model.Snapshot
	// Covers tells whether the report speaks about an object of the first
	// snapshot, as far as flags such as -n or names limit it; nil: about all.
	Covers func(*model.Object) bool
	// Comments are those in the judged files that accept findings.
	Comments []suppress.Comment
	// Symptoms join the report if all their causes are accepted.
	Symptoms []symptom.Symptom
}

// With adds the objects and comments of another part of the run.
func (j Judged) With(more Judged) Judged {
	j.Snapshots = slices.Concat(j.Snapshots, more.Snapshots)
	j.Comments = slices.Concat(j.Comments, more.Comments)
	j.Symptoms = slices.Concat(j.Symptoms, more.Symptoms)
	return j
}

// Apply marks what was accepted and adds findings about the suppressions. Every command
// comes here with the objects that it judged, so this is also where their secrets are hidden.
func (o Options) Apply(doc report.Document, j Judged) error {
	s, err := o.Suppressor(doc.Command(), j)
	if err != nil {
		return err
	}
	o.releaseSymptoms(doc, s, j.Symptoms)
	report.Conceal(doc, func() *mask.Secrets { return SecretsOf(o.Variables, j.Snapshots...) })

	s.Missing = doc.NotEvaluated
	for _, f := range s.Apply(doc.Findings()) {
		doc.Add(f)
	}
	if o.WriteBaseline == "" {
		return nil
	}
	return o.acceptAll(doc, s)
}

// releaseSymptoms adds those that no open finding explains. A new baseline accepts every cause.
func (o Options) releaseSymptoms(doc report.Document, s suppress.Suppressor, symptoms []symptom.Symptom) {
	var causes []*model.Finding
	for _, held := range symptoms {
		for i := range held.Causes {
			causes = append(causes, &held.Causes[i])
		}
	}
	if len(causes) > 0 {
		s.Apply(causes)
	}

	isOpen := func(f model.Finding) bool { return f.Suppressed == nil }
	for _, held := range symptoms {
		if o.WriteBaseline != "" || !slices.ContainsFunc(held.Causes, isOpen) {
			doc.Add(held.Released())
		}
	}
}

// Suppressor knows everything that accepts findings of a run.
func (o Options) Suppressor(command string, j Judged) (suppress.Suppressor, error) {
	if j.Clock.IsZero() {
		j.Clock = time.Now()
	}
	s := suppress.Suppressor{
		Rules: catalog.Rules(), Groups: groupsOf(command), Snapshots: j.Snapshots, Covers: j.Covers,
		Ignores: o.Ignores, Comments: j.Comments, Clock: j.Clock, BaselineOnly: o.BaselineOnly,
	}
	var err error
	s.Baseline, err = o.readBaseline()
	return s, err
}

// acceptAll writes the baseline; what it holds does not count in this run
// either.
func (o Options) acceptAll(doc report.Document, s suppress.Suppressor) error {
	entries := s.NewBaseline(doc.Findings())
	data, err := formatBaseline(entries)
	if err != nil {
		return err
	}
	if err := workdir.WriteFile(o.WriteBaseline, data); err != nil {
		return err
	}
	s.Baseline = entries
	s.Apply(doc.Findings())
	fmt.Fprintf(o.Log, "wrote %d baseline entries to %s\n", len(entries), report.Clean(o.WriteBaseline))
	return nil
}

// groupsOf names the groups whose rules a command evaluates wherever they
// apply. Groups of which it runs a part are left out: an unused suppression
// cannot be told there.
func groupsOf(command string) []string {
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
