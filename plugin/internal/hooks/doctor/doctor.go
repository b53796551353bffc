// Package doctor checks that an installed preflight can run, and that nothing gets around
// it. It talks only to the API server, and changes nothing.
package doctor

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// Status is the outcome of a check.
type Status string

// The outcomes of a check.
const (
	OK         Status = "ok"
	Problem    Status = "problem"
	NotChecked Status = "not checked"
)

// Result is one problem, or the outcome of a check that found none.
type Result struct {
	Check   string `json:"check"`
	Status  Status `json:"status"`
	Message string `json:"message,omitempty"`
	Fix     string `json:"fix,omitempty"`
}

// Warning is a way around the preflight, or a way in which syncs stall, that an installation may accept.
type Warning struct {
	Check   string `json:"check"`
	Message string `json:"message"`
	Fix     string `json:"fix,omitempty"`
}

// Section holds the results for one gated object, or for the rest of the cluster.
type Section struct {
	Subject string   `json:"subject"`
	Results []Result `json:"results"`
	// Warnings do not change the exit code.
	Warnings []Warning `json:"warnings,omitempty"`
}

// Report is what the doctor found.
type Report struct {
	Sections []Section `json:"sections"`
}

// Count returns the number of results with a status.
func (r *Report) Count(status Status) (count int) {
	for _, section := range r.Sections {
		for _, result := range section.Results {
			if result.Status == status {
				count++
			}
		}
	}
	return count
}

// Write prints the report. clean makes text from the cluster safe to print.
func (r *Report) Write(w io.Writer, clean func(string) string) error {
	var out strings.Builder
	warnings := 0
	for _, section := range r.Sections {
		fmt.Fprintln(&out, clean(section.Subject))
		for _, result := range section.Results {
			out.WriteString(result.text(clean))
		}
		for _, warning := range section.Warnings {
			out.WriteString(Result{Check: warning.Check, Status: "warning", Message: warning.Message, Fix: warning.Fix}.text(clean))
			warnings++
		}
		fmt.Fprintln(&out)
	}

	fmt.Fprintf(&out, "Problems: %d. Not checked: %d.", r.Count(Problem), r.Count(NotChecked))
	if warnings > 0 {
		fmt.Fprintf(&out, " Warnings: %d.", warnings)
	}
	fmt.Fprintln(&out)
	_, err := io.WriteString(w, out.String())
	return err
}

func (r Result) text(clean func(string) string) string {
	text := fmt.Sprintf("  %-11s  %s", r.Status, r.Check)
	if r.Message != "" {
		text += ": " + clean(r.Message)
	}
	if r.Fix != "" {
		text += fmt.Sprintf("\n%15sfix: %s", "", clean(r.Fix))
	}
	return text + "\n"
}

// examination collects the results for one section.
type examination struct {
	*inspect.Cluster
	Gate
	section Section
	// check is the name of the running check.
	check string
	// gates are all known ones. covered are the units that some preflight looks at.
	gates   []Gate
	covered map[model.Reference]bool
	// jobs are those of the cluster, followed by those of the files.
	jobs []batchv1.Job
	// approvalsDir must be in the artifacts of Flux.
	approvalsDir string
	// deliveries reads the pools once.
	deliveries func() (*hooks.Deliveries, error)
	// admission reads the admission policies once.
	admission func() (*admission, error)
	// denied has the answers of checkRBAC, as the Applications of a set share one account.
	denied map[accountUse][]string
}

// run records a check as passed unless it reports something or cannot finish.
func (e *examination) run(ctx context.Context, name string, check func(context.Context) error) {
	e.check = name
	before := len(e.section.Results) + len(e.section.Warnings)
	err := check(ctx)
	if refused, ok := errors.AsType[*hooks.ForbiddenError](err); ok {
		err = refused // without the advice that is meant for the Job
	}
	switch {
	case err != nil:
		e.section.Results = append(e.section.Results, Result{Check: name, Status: NotChecked, Message: err.Error()})
	case len(e.section.Results)+len(e.section.Warnings) == before:
		e.section.Results = append(e.section.Results, Result{Check: name, Status: OK})
	}
}

func (e *examination) problem(message, fix string) {
	e.section.Results = append(e.section.Results, Result{Check: e.check, Status: Problem, Message: message, Fix: fix})
}

func (e *examination) warn(message, fix string) {
	e.section.Warnings = append(e.section.Warnings, Warning{Check: e.check, Message: message, Fix: fix})
}

// pass records a check as passed, with what it does not cover.
func (e *examination) pass(message string) {
	e.section.Results = append(e.section.Results, Result{Check: e.check, Status: OK, Message: message})
}

// regenerate is the fix for whatever init gets right by itself, or with the given flags.
func (e *examination) regenerate(flags ...string) string {
	return "repeat your preflight init command with " + strings.Join(append([]string{"--overwrite"}, flags...), " ") + ", then commit and apply its folder"
}
