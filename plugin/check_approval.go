package plugin

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// defaultApprovalsDir is at the top of the repository, where no deletion of a Cluster
// takes it along.
const defaultApprovalsDir = "rollout-approvals"

// approvalOptions say where approvals come from, and collect what the gate did with them.
type approvalOptions struct {
	// desired and base are manifests of the two revisions, beside those in the snapshots.
	desired, base []*checks.Object
	// enforceWindows is for hooks: an approval counts only while its window is open.
	enforceWindows bool
	// deliveredFrom is the folder to which a hook asks users to write approvals.
	deliveredFrom string
	// onlyDir is the approvalsDir setting: approvals in other folders do not count.
	onlyDir string

	ledger *approval.Ledger
	// targets are the changes that the gate saw.
	targets []*approval.Matcher
	// pending are the pools and units that lack an approval.
	pending []approval.Subject
	// approvedUnits name the units that pass unrendered, each with its reason.
	approvedUnits []string
	// windows are the starts of the windows that have not opened.
	windows []time.Time
	// deferred are the edited settings that are read from the base revision.
	deferred []deferredSetting
	// trust is nil unless the settings come with the change.
	trust *baseTrust
}

func (o *checkOptions) addApprovalFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&o.limits.RequireApproval, "require-approval", false, "like --no-rollout, but accept only approvals recorded by the approve command")
}

// prepareGate settles the gate's settings and reads the approvals folder. The base
// revision must be resolved, and the input not yet read.
func (o *checkOptions) prepareGate(ctx context.Context) error {
	if err := o.applyGateSettings(ctx); err != nil || !o.limits.Active() {
		return err
	}
	return o.readApprovals(ctx)
}

// dir is the folder that is searched for approvals whatever the input is.
func (a *approvalOptions) dir() string {
	root, _ := repositoryRoot()
	return cmp.Or(a.onlyDir, filepath.Join(root, defaultApprovalsDir))
}

// gateApprovals completes the ledger with the approvals that no unit delivers.
func (o *checkOptions) gateApprovals() (evaluate.Approvals, error) {
	a := &o.approvals
	if a.ledger == nil {
		a.ledger = approval.NewLedger()
	}
	out := evaluate.Approvals{Ledger: a.ledger, OnlyLedger: a.onlyDir != "", EnforceWindows: a.enforceWindows, Mask: o.maskSecrets}
	if !o.limits.Active() {
		return out, nil
	}
	a.ledger.AddBase(a.base)
	if out.OnlyLedger {
		return out, nil
	}
	return out, a.ledger.Add(a.desired)
}

func (a *approvalOptions) record(r evaluate.GateResult) {
	a.targets, a.pending, a.approvedUnits, a.windows = r.Targets, r.Pending, r.ApprovedUnits, r.Windows
}

func (o *checkOptions) maskSecrets(text string) string {
	return o.inputOptions.variables.Mask(text)
}

// maskError hides the values of Secrets in an error, which may name a substituted path or unit.
func (o *checkOptions) maskError(err error) error {
	if masked := o.maskSecrets(err.Error()); masked != err.Error() {
		return errors.New(masked)
	}
	return err
}

// suppressGated applies suppressions as far as the gate trusts them, and tells the
// document how to approve what is still refused.
func (o *checkOptions) suppressGated(doc *report.Check, j judged) error {
	a := &o.approvals
	if err := o.suppress(doc, j); err != nil {
		return err
	}
	if err := o.auditSuppressions(doc); err != nil {
		return err
	}
	doc.BaseRef = o.ref
	for _, setting := range a.deferred {
		doc.Notes = append(doc.Notes, "The edit of the setting "+setting.name+" takes effect after the merge. Until then, use --"+setting.flag+".")
	}
	if len(a.approvedUnits) > 0 {
		doc.Notes = append(doc.Notes, "Approved without being evaluated: "+lists.Few(lists.Distinct(a.approvedUnits), defaultLimit)+".")
	}
	if len(a.windows) > 0 {
		last := slices.MaxFunc(a.windows, time.Time.Compare).UTC().Format(time.RFC3339)
		doc.Notes = append(doc.Notes, "An approval window has not opened yet: the preflight hooks block this change until "+last+".")
	}
	if len(a.pending) > 0 && slices.ContainsFunc(doc.Findings(), func(f *checks.Finding) bool { return f.Suppressed == nil && gate.Approvable(f.Rule) }) {
		doc.Approve = o.approveCommands()
	}
	return nil
}
