package check_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestOutcome(t *testing.T) {
	web := reporttest.Object("MachineDeployment", "prod", "web")
	approve := model.Remedy{Kind: model.RemedyApprove, Text: "approve"}
	notAllowed := model.Finding{Rule: "rollout/not-allowed", Severity: model.Error, Object: web, Fix: model.NewFix(model.Remedy{Kind: model.RemedyRevert, Text: "revert"}, approve)}
	notKnown := model.Finding{Rule: "rollout/not-known", Severity: model.Error, Object: web, Fix: model.NewFix(model.FollowNotes(), approve)}
	tooEarly := model.Finding{Rule: "rollout/not-allowed", Severity: model.Error, Object: web, Fix: &model.Fix{Description: "wait for the window"}}
	tooMany := model.Finding{Rule: "rollout/too-many", Severity: model.Error}
	mistake := model.Finding{Rule: "a/b", Severity: model.Error}
	warning := model.Finding{Rule: "a/c", Severity: model.Warning}

	for _, c := range []struct {
		name, want             string
		rolls                  rollout.Answer
		findings               []model.Finding
		noteID, reason, failOn string
		windows                []time.Time
		ungated, complete      bool
	}{
		{name: "nothing rolls", rolls: rollout.No, ungated: true, want: "passes"},
		{name: "within the limit", rolls: rollout.Yes, findings: []model.Finding{warning}, want: "passes"},
		{name: "no gate", rolls: rollout.Unknown, ungated: true, want: "passes without a gate"},
		{name: "waived", rolls: rollout.Yes, findings: []model.Finding{notAllowed}, failOn: "never", want: "passes only because of --fail-on never"},
		{name: "approved", rolls: rollout.Yes, reason: "planned", want: "approved"},
		{name: "window", rolls: rollout.Yes, reason: "planned", windows: []time.Time{time.Date(2026, 9, 4, 22, 0, 0, 0, time.UTC)}, want: "approved from 2026-09-04T22:00:00Z"},
		{name: "before the window", rolls: rollout.Yes, findings: []model.Finding{tooEarly}, want: "fails with an error"},
		{name: "approved with a mistake", rolls: rollout.Yes, reason: "planned", findings: []model.Finding{mistake, tooMany}, want: "fails with errors"},
		{name: "blocked", rolls: rollout.Yes, findings: []model.Finding{notAllowed, warning}, want: "needs an approval"},
		{name: "missing class", rolls: rollout.Unknown, findings: []model.Finding{notKnown}, noteID: "cluster-class", want: "needs more input or an approval"},
		{name: "unknown provider", rolls: rollout.Unknown, findings: []model.Finding{notKnown}, noteID: "provider", want: "needs an approval"},
		{name: "blocked and too many", rolls: rollout.Yes, findings: []model.Finding{notAllowed, tooMany}, want: "fails with an error and needs an approval"},
		{name: "blocked and strict", rolls: rollout.Yes, findings: []model.Finding{notAllowed, warning}, failOn: "warning", want: "fails with a warning and needs an approval"},
		{name: "blocked and incomplete", rolls: rollout.Yes, findings: []model.Finding{notAllowed}, noteID: "cluster-stability", complete: true, want: "needs an approval and more input"},
		{name: "waived but incomplete", rolls: rollout.Yes, findings: []model.Finding{notAllowed}, failOn: "never", noteID: "cluster-stability", complete: true, want: "fails as incomplete"},
		{name: "bug", rolls: rollout.Yes, findings: []model.Finding{notAllowed}, noteID: model.InternalError, want: "fails with an internal error"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var result evaluate.Result
			result.Rollouts = []rollout.Rollout{reporttest.Pool("web", c.rolls)}
			result.Rollouts[0].Allowed, result.Findings, result.Gate.Windows = c.reason, c.findings, c.windows
			if c.noteID != "" {
				result.NotEvaluated = []model.NotEvaluated{note(c.noteID)}
			}
			if !c.ungated {
				result.Gate.Targets = []*approval.Matcher{{}}
			}
			d := check.Of("", &result)
			d.FailOn, d.RequireComplete = c.failOn, c.complete
			if slices.ContainsFunc(d.Findings(), approval.Resolves) {
				d.Approve = []string{"kubectl rollout-pin approve"}
			}
			d.Seal()
			assert.Regexp(t, "^"+c.want+": ", d.Verdict())
			assert.Regexp(t, "^"+c.want+": ", d.SummaryLine())
			if c.failOn == "" && c.noteID != model.InternalError {
				assert.Equal(t, strings.Contains(c.want, "an approval"), strings.Contains(d.Text(display.Style{}), "kubectl rollout-pin approve"))
			}
		})
	}
}

func TestPoolsWithOneCauseKeepTheirOwnApprovals(t *testing.T) {
	d := reporttest.Blocked()
	approved := d.Rollouts[3]
	approved.Name, approved.Allowed = "cache", "planned"
	d.Rollouts = append(d.Rollouts, approved)
	for _, f := range d.Findings() {
		*f = model.WithApprovalProblem(*f, "the approval expired")
	}
	d.Seal()
	assert.Contains(t, d.Text(display.Style{}), `
    web (3): needs an approval (the approval expired) [error rollout/not-allowed]
    cache (3): approved, with the reason: planned
`)
}

func TestEditOfClassTemplateIsPrintedOnce(t *testing.T) {
	d := reporttest.Blocked()
	d.Rollouts[3].TemplateChanges = []rollout.TemplateChange{
		{Kind: "HCloudMachineTemplate", Path: "spec.template.spec.type", From: "cx23", To: "cx33"},
		{Kind: "HCloudMachineTemplate", Path: "spec.template.spec.image", From: "a", To: "b"},
	}
	d.Seal()
	page := d.Text(display.Style{})
	reporttest.StatesCausesOnce(t, page)
	assert.Contains(t, page, "template: HCloudMachineTemplate spec.template.spec.image a -> b")
}
