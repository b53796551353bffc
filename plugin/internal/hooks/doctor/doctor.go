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

// Section holds the results for one gated object, or for the rest of the cluster.
type Section struct {
	Subject string   `json:"subject"`
	Results []Result `json:"results"`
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
	for _, section := range r.Sections {
		fmt.Fprintln(&out, clean(section.Subject))
		for _, result := range section.Results {
			fmt.Fprintf(&out, "  %-11s  %s", result.Status, result.Check)
			if result.Message != "" {
				fmt.Fprintf(&out, ": %s", clean(result.Message))
			}
			if result.Fix != "" {
				fmt.Fprintf(&out, "\n%15sfix: %s", "", clean(result.Fix))
			}
			fmt.Fprintln(&out)
		}
		fmt.Fprintln(&out)
	}
	fmt.Fprintf(&out, "Problems: %d. Not checked: %d.\n", r.Count(Problem), r.Count(NotChecked))
	_, err := io.WriteString(w, out.String())
	return err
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
}

// run records a check as passed unless it reports a problem or cannot finish.
func (e *examination) run(ctx context.Context, name string, check func(context.Context) error) {
	e.check = name
	before := len(e.section.Results)
	err := check(ctx)
	if refused, ok := errors.AsType[*hooks.ForbiddenError](err); ok {
		err = refused // without the advice that is meant for the Job
	}
	switch {
	case err != nil:
		e.section.Results = append(e.section.Results, Result{Check: name, Status: NotChecked, Message: err.Error()})
	case len(e.section.Results) == before:
		e.section.Results = append(e.section.Results, Result{Check: name, Status: OK})
	}
}

func (e *examination) problem(message, fix string) {
	e.section.Results = append(e.section.Results, Result{Check: e.check, Status: Problem, Message: message, Fix: fix})
}

// regenerate is the fix for whatever init gets right by itself, or with the given flags.
func (e *examination) regenerate(flags ...string) string {
	return "repeat your preflight init command with " + strings.Join(append([]string{"--overwrite"}, flags...), " ") + ", then commit and apply its folder"
}
