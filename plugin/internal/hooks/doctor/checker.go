package doctor

import (
	"context"
	"errors"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// checker runs checks of an installed preflight Job, and collects their results in one section of the
// doctor's report.
type checker struct {
	cluster *inspect.Cluster
	// preflight is the Job that the section is about. It is zero in the section about the whole cluster.
	preflight    preflightJob
	section      Section
	currentCheck string

	// The remaining fields are the same for all sections.

	allPreflights []preflightJob
	// belowPreflight marks the Kustomizations, HelmReleases and Applications that the section of some
	// preflight has dealt with, so that the section about the cluster does not report them again.
	belowPreflight map[model.Reference]bool
	// jobs are the cluster's Jobs, followed by those from files.
	jobs []batchv1.Job
	// approvalsDir is the folder of approvals, which Flux artifacts must include.
	approvalsDir string
	// settings are those of the repository, or nil if they are unknown.
	settings *config.Settings
	// bypassFinder and admissionPolicies read the cluster on their first call.
	bypassFinder      func() (*hooks.BypassFinder, error)
	admissionPolicies func() (*admissionPolicies, error)
	// deniedByAccount caches the results of checkRBAC, because the Applications of an ApplicationSet
	// share one ServiceAccount.
	deniedByAccount map[accountKey][]string
}

// forSection returns a checker with a new, empty section.
func (c *checker) forSection(subject string) *checker {
	next := *c
	next.section = Section{Subject: subject}
	return &next
}

// run runs a check. An error is recorded as NotChecked, and a check that reported nothing as OK.
func (c *checker) run(ctx context.Context, name string, check func(context.Context) error) {
	c.currentCheck = name
	before := len(c.section.Results) + len(c.section.Warnings)
	err := check(ctx)
	if refused, ok := errors.AsType[*hooks.ForbiddenError](err); ok {
		err = refused // Drop the wrapping advice, which is meant for the Job.
	}
	switch {
	case err != nil:
		c.section.Results = append(c.section.Results, Result{Check: name, Status: NotChecked, Message: err.Error()})
	case len(c.section.Results)+len(c.section.Warnings) == before:
		c.section.Results = append(c.section.Results, Result{Check: name, Status: OK})
	}
}

func (c *checker) addProblem(message, fix string) {
	c.section.Results = append(c.section.Results, Result{Check: c.currentCheck, Status: Problem, Message: message, Fix: fix})
}

func (c *checker) addWarning(message, fix string) {
	c.section.Warnings = append(c.section.Warnings, Warning{Check: c.currentCheck, Message: message, Fix: fix})
}

func (c *checker) passWithCaveat(message string) {
	c.section.Results = append(c.section.Results, Result{Check: c.currentCheck, Status: OK, Message: message})
}

// regenerateAdvice tells the user to run `preflight init` again, with the given extra flags.
func (c *checker) regenerateAdvice(args ...string) string {
	return "repeat your preflight init command with --overwrite" + shell.Suffix(args) + ", then commit and apply the folder that the command writes"
}
