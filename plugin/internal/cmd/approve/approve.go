// Package approve is the `approve` command. It runs `check` on a change, and writes an approval into a
// ConfigMap file for each pool that would roll. An approval has a digest of the state that it approves.
package approve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// approveOptions are the flags of `approve`.
type approveOptions struct {
	*cli.Shared
	flags *checkflags.Flags

	reason, notBefore, until, dir string
	dryRun, removeExpired         bool
	pools                         []string

	windowStart, windowEnd time.Time
}

// maxReasonBytes keeps the approvals of a large Cluster within the size limit of a ConfigMap.
const maxReasonBytes = 1000

// NewCommand builds `approve`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &approveOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "approve --base-ref REF --reason TEXT [POOL...]",
		Short: "Approve a change that replaces or deletes machines",
		Long: `Approve a change that replaces or deletes machines, so that the change passes check
--require-approval. approve writes an approval for each affected pool to a file. Commit the files
together with the change.

If the change edits a HelmRelease, Kustomization, Application or chart that cannot be rendered,
approve writes an approval for that edit too, because the edit might replace machines.

To approve only some pools, name them as the report of check does, for example md/shop-web or
shop/shop-web. POOL can also be a glob, a Cluster, or the name of something that cannot be rendered.

When a preflight Job blocks a Flux or Argo CD sync, the Job's log contains an approve command that
you can copy. That command names each pool as POOL@DIGEST, where DIGEST is a hash that identifies
the blocked change. If you name pools in this way, approve needs neither manifests nor --base-ref.

An approval is valid for one specific change. If you make another edit that replaces the pool's
machines, you must approve again. Scaling the pool does not invalidate the approval. However, with
--gate-scale-down or the setting gateScaleDown, a risky scale-down such as one to zero needs an
approval too, which is valid only for the new size.

If a pool already has a valid approval, approve leaves that approval unchanged, unless you name the
pool or set a maintenance window with --not-before or --until.`,
		Example: `  # approve every rollout and deletion that this branch causes
  kubectl rollout-pin approve --base-ref origin/main --reason "kernel update"

  # approve one pool for a maintenance window
  kubectl rollout-pin approve --base-ref origin/main --reason "CHG-1042" --not-before 2030-03-02T22:00:00Z --until 4h shop/md-0

  # remove the approvals whose maintenance window has ended
  kubectl rollout-pin approve --remove-expired`,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.pools = args
			if len(args) > 0 && o.reason == "" { // With --reason, a word such as "list" may be a pool's name.
				if advice, known := cli.Advice(cmd, args[0]); known {
					return fmt.Errorf("approve has no command %q: %s", args[0], advice)
				}
			}
			if err := cmp.Or(o.flags.Complete(), o.Validate()); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.flags = checkflags.New(sh, fs)
	o.flags.Expose(o.flags.ComparisonFlags()...)
	o.flags.Expose("gate-scale-down")
	fs.StringVar(&o.reason, "reason", "", "why the machines may be replaced; this text is stored in the approval (required)")
	fs.StringVar(&o.notBefore, "not-before", "", "start of the approval's maintenance window\n"+
		"Give an RFC 3339 time, a date, or a duration from now such as 4h or 7d.")
	fs.StringVar(&o.until, "until", "", "end of the approval's maintenance window, such as 2026-10-01 or 7d\n"+
		"Give an RFC 3339 time, the date of the window's last day, or the window's length.")
	fs.StringVar(&o.dir, "dir", "", "folder to write the approval files to\n"+
		"The default is the folder that an ApplicationSet's preflight provides, else that of the pool's previous approval, else "+checkrun.DefaultApprovalsDir+".")
	fs.BoolVar(&o.dryRun, "dry-run", false, "print what would be approved, without writing any file")
	fs.BoolVar(&o.removeExpired, "remove-expired", false, "remove the approvals whose maintenance window has ended, instead of approving a change")
	return cmd
}

// hasDigestArgs reports whether the arguments have the form POOL@DIGEST. A preflight (the check inside
// Flux or Argo CD) prints that form when it blocks a sync.
func (o *approveOptions) hasDigestArgs() bool {
	return slices.ContainsFunc(o.pools, func(arg string) bool { return strings.Contains(arg, "@") })
}

func (o *approveOptions) hasWindow() bool { return o.notBefore != "" || o.until != "" }

// Validate checks the reason and the window.
func (o *approveOptions) Validate() (err error) {
	o.reason = strings.TrimSpace(o.reason)
	switch {
	case o.removeExpired && (o.reason != "" || len(o.pools) > 0 || o.hasWindow()):
		return errors.New("--remove-expired approves nothing: run it without --reason, --not-before, --until or pool names")
	case o.removeExpired:
		return nil
	case o.reason == "":
		return errors.New("--reason is required: say why the machines may be replaced")
	case strings.EqualFold(strings.Trim(o.reason, `'"`), checkrun.PlaceholderReason):
		return errors.New("--reason " + checkrun.PlaceholderReason + " is a placeholder: replace it with your reason for replacing the machines")
	case len(o.reason) > maxReasonBytes:
		return fmt.Errorf("--reason is longer than %d bytes: refer to a ticket instead", maxReasonBytes)
	case mask.Text(o.reason) != o.reason:
		return errors.New("--reason seems to contain a credential, and would be committed: remove it")
	}
	now := o.flags.Input.Clock
	if o.windowStart, err = parseWindowTime("--not-before", o.notBefore, now, 0); err != nil {
		return err
	}
	if o.windowEnd, err = parseWindowTime("--until", o.until, cmp.Or(o.windowStart, now), 24*time.Hour); err != nil {
		return err
	}
	switch {
	case o.until != "" && !o.windowEnd.After(o.windowStart):
		return errors.New("--until must be later than --not-before")
	case o.until != "" && !o.windowEnd.After(now):
		return fmt.Errorf("--until %s is in the past", o.until)
	case o.hasDigestArgs():
		return nil
	}
	return o.flags.Validate()
}

// parseWindowTime parses a time, a duration after from, or a date. A date means midnight UTC plus
// dateOffset. Empty text gives the zero time.
func parseWindowTime(flag, text string, from time.Time, dateOffset time.Duration) (time.Time, error) {
	if t, err := time.Parse(time.RFC3339, text); err == nil || text == "" {
		return t.UTC(), nil
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return day.Add(dateOffset), nil
	}
	if d, err := parseDuration(text); err == nil {
		return from.Add(d).Truncate(time.Second), nil
	}
	return time.Time{}, fmt.Errorf("%s %q: use a time such as 2030-03-02T22:00:00Z, a date such as 2030-03-02, or a duration such as 4h or 7d", flag, text)
}

var leadingDays = regexp.MustCompile(`^(\d{1,4})d(\d.*)?$`)

// parseDuration is time.ParseDuration with days of 24 hours, as in 7d or 1d12h.
func parseDuration(text string) (time.Duration, error) {
	m := leadingDays.FindStringSubmatch(text)
	if m == nil {
		return time.ParseDuration(text)
	}
	days, _ := strconv.Atoi(m[1]) // The pattern matches only digits.
	return time.ParseDuration(strconv.Itoa(24*days) + "h" + m[2])
}

// approvalPlan lists the pools and units (Kustomizations, HelmReleases, ...) that a run covers.
type approvalPlan struct {
	toWrite, alreadyApproved []approvalRecord
}

// Run evaluates the change and records the approvals.
func (o *approveOptions) Run(ctx context.Context) error {
	run, err := o.runGate(ctx)
	if err != nil {
		return err
	}
	plan, err := o.plan(run)
	if err != nil {
		return err
	}

	var extraFiles []string
	if o.removeExpired {
		extraFiles = run.Policy.ApprovalFiles(run.Policy.Repository())
	}
	store, err := openApprovalStore(run, o.dir, extraFiles)
	if err != nil {
		return err
	}
	dirs := append(lists.Map(plan.toWrite, store.dirFor), store.dir)
	store.ledger.History = run.Policy.ApprovalHistory(ctx, run.ledger, dirs...)

	for i := range plan.toWrite {
		r := &plan.toWrite[i]
		r.Reason, r.NotBefore, r.Until = o.reason, o.windowStart, o.windowEnd
	}
	if len(plan.toWrite) == 0 && o.dir != "" {
		plan = planMoveToDir(plan.alreadyApproved, store)
	}
	for _, r := range plan.toWrite {
		if err := store.put(r); err != nil {
			return err
		}
	}
	if o.removeExpired {
		store.dropExpired(o.flags.Input.Clock)
	} else if o.flags.Base.Ref != "" {
		store.dropObsolete(run.targets)
	}

	edits, err := store.edits()
	if err == nil && !o.dryRun {
		err = applyFileEdits(edits)
	}
	if err != nil {
		return err
	}
	o.print(plan, store.dropped, edits)
	if len(plan.toWrite) > 0 {
		o.warnOfSharedChart(run, store.dir)
		o.warnIfNotDelivered(store.dir)
	}
	return nil
}

// gateRun is the result of running `check` on the change. ledger indexes the existing approvals.
type gateRun struct {
	checkrun.Request
	ledger *approval.Ledger
	// targets has one entry per management cluster. It and report are empty if no change is compared.
	report  *report.Check
	targets []*approval.Matcher
	// applicationDirs has, by Application, the folder of approvals that its preflight delivers.
	applicationDirs map[string]string
}

// runGate runs `check`. If the arguments need no change, it only reads the existing approvals.
func (o *approveOptions) runGate(ctx context.Context) (*gateRun, error) {
	needsChange := !o.removeExpired && !o.hasDigestArgs()
	if needsChange {
		if err := o.flags.ResolveRef(ctx); err != nil {
			return nil, err
		}
	}

	options := o.flags.Options()
	options.Limits.RequireApproval = true
	req, err := o.flags.Request(ctx, options)
	if err != nil {
		return nil, err
	}
	req.Policy = req.Policy.ForApproving(o.dir)

	if !needsChange {
		approvals, err := checkrun.ReadApprovals(ctx, &req)
		return &gateRun{Request: req, ledger: approvals.Ledger}, err
	}

	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return nil, err
	}
	run := &gateRun{Request: req, ledger: result.Ledger, report: result.Report, targets: result.Evaluation.Gate.Targets}
	run.applicationDirs = applicationDirs(run, result.Change)
	return run, nil
}

func (o *approveOptions) plan(run *gateRun) (approvalPlan, error) {
	switch {
	case o.removeExpired:
		return approvalPlan{}, nil
	case o.hasDigestArgs():
		records, err := o.recordsFromDigests()
		return approvalPlan{toWrite: records}, err
	}
	return o.planFromChange(run)
}

// planMoveToDir moves existing approvals to --dir, with their reasons and windows. A preflight asks for
// that if the approvals are not among the manifests that it sees.
func planMoveToDir(approved []approvalRecord, store *approvalStore) approvalPlan {
	var plan approvalPlan
	for _, r := range approved {
		old, found := store.findReplaced(r)
		if !found || filepath.Dir(workdir.RelativePath(old.Position.File)) == store.dir {
			plan.alreadyApproved = append(plan.alreadyApproved, r)
			continue
		}
		r.Reason, r.NotBefore, r.Until = old.Reason, old.NotBefore, old.Until
		plan.toWrite = append(plan.toWrite, r)
	}
	return plan
}

// neededApproval is a pool or unit that needs an approval.
type neededApproval struct {
	approval.Subject
	existing gate.Approval
	// pool and units are empty for a unit.
	pool poolname.Pool
	// units deliver the pool, after and before the change.
	units []string
}

func neededApprovals(target *approval.Matcher) []neededApproval {
	var out []neededApproval
	for _, r := range lists.Filter(target.Change.Rollouts, gate.NeedsApproval) {
		pool := poolname.Pool{Kind: r.Kind, Namespace: r.Namespace, Cluster: r.Cluster, Name: r.Name, Entry: r.Pool}
		out = append(out, neededApproval{Subject: target.PoolSubject(r), existing: target.Change.Approval(r), pool: pool, units: target.DefiningUnits(r)})
	}
	for _, u := range target.Change.Units {
		out = append(out, neededApproval{Subject: target.UnitSubject(u), existing: target.Change.UnitApproval(u)})
	}
	return out
}

// planFromChange plans an approval for each selected pool or unit that needs one.
func (o *approveOptions) planFromChange(run *gateRun) (approvalPlan, error) {
	var plan approvalPlan
	byTarget := lists.Map(run.targets, neededApprovals)
	all := slices.Concat(byTarget...)
	selectors := selectorsOf(o.pools, all)
	for i, target := range run.targets {
		// Find the namespaces that still have objects other than approvals after the change.
		namespaceInUse := map[string]bool{}
		for _, obj := range target.Change.New.All() {
			namespaceInUse[obj.Namespace] = namespaceInUse[obj.Namespace] || !approval.IsManifest(obj)
		}
		for _, needed := range byTarget[i] {
			isNamed := slices.ContainsFunc(selectors, func(by selector) bool { return by.selects(needed) })
			if len(o.pools) > 0 && !isNamed {
				continue
			}
			if problem := whyNotInDir(needed, o.dir); problem != "" {
				fmt.Fprintln(o.ErrOut, report.Clean("Left out "+needed.ID+": "+problem+"."))
				continue
			}
			record := approvalRecord{Entry: needed.Entry(), configMapName: approval.ManifestName(needed.Target, needed.Namespace, needed.Owner)}
			if len(needed.units) > 0 {
				record.deliveredDir = deliveredDir(run, target.Change.New, needed.units[0], record.fileName())
			}
			// Put the approval into the pool's namespace, unless the change may delete that namespace.
			if needed.Action == approval.Replace || namespaceInUse[needed.Namespace] {
				record.namespace = needed.Namespace
			}
			// A valid approval is kept, unless the user names its pool or gives a window.
			if needed.existing.Reason == "" || isNamed || o.hasWindow() {
				plan.toWrite = append(plan.toWrite, record)
				continue
			}
			record.Reason = needed.existing.Reason
			plan.alreadyApproved = append(plan.alreadyApproved, record)
		}
		for _, p := range target.Change.Unseen { // These changes could not be read.
			fmt.Fprintln(o.ErrOut, "Cannot be approved: "+report.Clean(run.Mask(p.Message)))
		}
	}

	for _, by := range selectors {
		if !slices.ContainsFunc(all, by.selects) {
			ids := lists.Map(all, func(s neededApproval) string { return s.ID })
			return plan, fmt.Errorf("%q names nothing that this change rolls; the change needs approval for: %s", by.text, cmp.Or(lists.JoinAtMost(ids, cli.DefaultLimit), "nothing"))
		}
	}
	if slices.ContainsFunc(run.report.Findings(), func(f *model.Finding) bool {
		return f.Severity == model.Error && f.Suppressed == nil && !gate.Approvable(f.Rule)
	}) {
		fmt.Fprintln(o.ErrOut, "The change has errors that an approval does not resolve. Run check to see them.")
	}
	return plan, nil
}

func (o *approveOptions) recordsFromDigests() ([]approvalRecord, error) {
	var records []approvalRecord
	for _, arg := range o.pools {
		subject, digest, _ := strings.Cut(arg, "@")
		e := approval.Entry{Subject: subject, Digest: digest, Reason: o.reason}
		if err := e.Validate(); err != nil {
			return nil, fmt.Errorf("%q is not POOL@DIGEST as a preflight Job prints it: %w", arg, err)
		}
		parts := strings.Split(subject, "/") // parts[1] is the namespace, and parts[2] names the ConfigMap.
		records = append(records, approvalRecord{Entry: e, namespace: parts[1], configMapName: approval.ManifestName("", parts[1], parts[2])})
	}
	return records, nil
}
