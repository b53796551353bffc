package check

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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// DefaultApprovalsDir is at the top of the repository, where no deletion of a Cluster
// takes it along.
const DefaultApprovalsDir = "rollout-approvals"

// ApprovalOptions say where approvals come from, and collect what the gate did with them.
type ApprovalOptions struct {
	// Desired and base are manifests of the two revisions, beside those in the snapshots.
	Desired, Base []*checks.Object
	// EnforceWindows is for hooks: an approval counts only while its window is open.
	EnforceWindows bool
	// DeliveredFrom is the folder to which a hook asks users to write approvals.
	DeliveredFrom string
	// OnlyDir is the approvalsDir setting: approvals in other folders do not count.
	OnlyDir string

	Ledger *approval.Ledger
	// Targets are the changes that the gate saw.
	Targets []*approval.Matcher
	// unapproved counts the pools and units that lack an approval. Pending lists them if
	// their digests are printed.
	unapproved int
	pending    []approval.Subject
	// approvedUnits name the units that pass unrendered, each with its reason.
	approvedUnits []string
	// windows are the starts of the windows that have not opened.
	windows []time.Time
	// deferred are the edited settings that are read from the base revision.
	deferred []deferredSetting
	// trust is nil unless the settings come with the change.
	trust *baseTrust
}

func (o *Options) addApprovalFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&o.Limits.RequireApproval, "require-approval", false, "like --no-rollout, but accept only approvals recorded by the approve command")
}

// PrepareGate settles the gate's settings and reads the approvals folder. The base
// revision must be resolved, and the input not yet read.
func (o *Options) PrepareGate(ctx context.Context) error {
	if err := o.ApplyGateSettings(ctx); err != nil || !o.Limits.Active() {
		return err
	}
	return o.readApprovals(ctx)
}

// Dir is the folder that is searched for approvals whatever the input is.
func (a *ApprovalOptions) Dir() string {
	root, _ := cli.RepositoryRoot()
	return cmp.Or(a.OnlyDir, filepath.Join(root, DefaultApprovalsDir))
}

// gateApprovals completes the ledger with the approvals that no unit delivers.
func (o *Options) gateApprovals() (evaluate.Approvals, error) {
	a := &o.Approvals
	if a.Ledger == nil {
		a.Ledger = approval.NewLedger()
	}
	out := evaluate.Approvals{Ledger: a.Ledger, OnlyLedger: a.OnlyDir != "", EnforceWindows: a.EnforceWindows, Mask: o.MaskSecrets}
	out.CountOnly = o.canNameInput()
	if !o.Limits.Active() {
		return out, nil
	}
	a.Ledger.AddBase(a.Base)
	if out.OnlyLedger {
		return out, nil
	}
	return out, a.Ledger.Add(a.Desired)
}

func (a *ApprovalOptions) record(r evaluate.GateResult) {
	a.Targets, a.pending, a.approvedUnits, a.windows = r.Targets, r.Pending, r.ApprovedUnits, r.Windows
	a.unapproved = r.Unapproved
}

// MaskSecrets hides the values of placeholders that come from Secrets.
func (o *Options) MaskSecrets(text string) string {
	return o.InputOptions.Variables.Mask(text)
}

// MaskError hides the values of Secrets in an error, which may name a substituted path or unit.
func (o *Options) MaskError(err error) error {
	if masked := o.MaskSecrets(err.Error()); masked != err.Error() {
		return errors.New(masked)
	}
	return err
}

// suppressGated applies suppressions as far as the gate trusts them, and tells the
// document how to approve what is still refused.
func (o *Options) suppressGated(doc *report.Check, j cli.Judged) error {
	a := &o.Approvals
	if err := o.Suppress(doc, j); err != nil {
		return err
	}
	if err := o.auditSuppressions(doc); err != nil {
		return err
	}
	doc.BaseRef = o.Ref
	for _, setting := range a.deferred {
		doc.Notes = append(doc.Notes, "The edit of the setting "+setting.name+" takes effect after the merge. Until then, use --"+setting.flag+".")
	}
	if len(a.approvedUnits) > 0 {
		doc.Notes = append(doc.Notes, "Approved without being evaluated: "+lists.Few(lists.Distinct(a.approvedUnits), cli.DefaultLimit)+".")
	}
	if len(a.windows) > 0 {
		last := slices.MaxFunc(a.windows, time.Time.Compare).UTC().Format(time.RFC3339)
		doc.Notes = append(doc.Notes, "An approval window has not opened yet: the preflight hooks block this change until "+last+".")
	}
	if a.unapproved > 0 && slices.ContainsFunc(doc.Findings(), func(f *checks.Finding) bool { return f.Suppressed == nil && gate.Approvable(f.Rule) }) {
		doc.Approve = o.approveCommands()
	}
	return nil
}
