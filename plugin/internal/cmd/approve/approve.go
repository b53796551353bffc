// Package approve is the `approve` command.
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

	opens, closes time.Time
}

// maxReason keeps the approvals of a large Cluster within the size of a ConfigMap.
const maxReason = 1000

// NewCommand builds `approve`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &approveOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "approve --base-ref REF --reason TEXT [POOL...]",
		Short: "Record an approval for the rollouts and deletions that a change causes",
		Long: `Record an approval for each pool that a change replaces or deletes, and for each
changed unit that cannot be rendered. Commit the files with the change. Another edit
that rolls the pool invalidates its approval; scaling does not. A valid approval is
kept unless you name its pool or give a window.

POOL is a pool, a Cluster or a unit as any report names it, such as md/shop-web or
shop/shop-web, or a glob. POOL@DIGEST, as a blocked preflight hook prints it, needs no input.`,
		Example: `  # approve everything that this branch rolls
  kubectl rollout-pin approve --base-ref origin/main --reason "kernel update"

  # approve one pool for a maintenance window
  kubectl rollout-pin approve --base-ref origin/main --reason "CHG-1042" --not-before 2030-03-02T22:00:00Z --until 4h shop/md-0

  # remove the approvals whose window has closed
  kubectl rollout-pin approve --remove-expired`,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.pools = args
			if len(args) > 0 && o.reason == "" { // with a reason, "list" may be a pool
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
	o.flags.Offer(o.flags.Comparing()...)
	fs.StringVar(&o.reason, "reason", "", "why the machines may be replaced (required)")
	fs.StringVar(&o.notBefore, "not-before", "", "start of the window: an RFC 3339 time, a date, or a duration from now")
	fs.StringVar(&o.until, "until", "", "end of the window: an RFC 3339 time, the last day, or a duration from its start such as 4h or 7d")
	fs.StringVar(&o.dir, "dir", "", "folder to write to (default: where the pool's last approval is, else "+checkrun.DefaultApprovalsDir+" in the repository of the input)")
	fs.BoolVar(&o.dryRun, "dry-run", false, "print what would be approved and write nothing")
	fs.BoolVar(&o.removeExpired, "remove-expired", false, "approve nothing, and remove the approvals whose window has closed")
	return cmd
}

// byDigest reports whether the arguments are digests that a hook printed.
func (o *approveOptions) byDigest() bool {
	return slices.ContainsFunc(o.pools, func(arg string) bool { return strings.Contains(arg, "@") })
}

func (o *approveOptions) hasWindow() bool { return o.notBefore != "" || o.until != "" }

// Validate checks the reason and the window.
func (o *approveOptions) Validate() (err error) {
	switch o.reason = strings.TrimSpace(o.reason); {
	case o.removeExpired && (o.reason != "" || len(o.pools) > 0 || o.hasWindow()):
		return errors.New("--remove-expired approves nothing: run it without --reason, a window or pools")
	case o.removeExpired:
		return nil
	case o.reason == "":
		return errors.New("--reason is required: say why the machines may be replaced")
	case strings.EqualFold(strings.Trim(o.reason, `'"`), checkrun.PlaceholderReason):
		return errors.New("--reason " + checkrun.PlaceholderReason + " is a placeholder: replace it with why the machines may be replaced")
	case len(o.reason) > maxReason:
		return fmt.Errorf("--reason is longer than %d bytes: refer to a ticket instead", maxReason)
	case mask.Text(o.reason) != o.reason:
		return errors.New("--reason seems to contain a credential, and would be committed: remove it")
	}
	now := o.flags.Input.Clock
	if o.opens, err = windowTime("--not-before", o.notBefore, now, 0); err != nil {
		return err
	}
	if o.closes, err = windowTime("--until", o.until, cmp.Or(o.opens, now), 24*time.Hour); err != nil {
		return err
	}
	switch {
	case o.until != "" && !o.closes.After(o.opens):
		return errors.New("--until must be later than --not-before")
	case o.until != "" && !o.closes.After(now):
		return fmt.Errorf("--until %s is in the past", o.until)
	case o.byDigest():
		return nil
	}
	return o.flags.Validate()
}

// windowTime parses a time, a duration after from, or a date, which stands for intoDay
// after its midnight in UTC.
func windowTime(flag, text string, from time.Time, intoDay time.Duration) (time.Time, error) {
	if t, err := time.Parse(time.RFC3339, text); err == nil || text == "" {
		return t.UTC(), nil
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return day.Add(intoDay), nil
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
	days, _ := strconv.Atoi(m[1]) // the pattern has only digits
	return time.ParseDuration(strconv.Itoa(24*days) + "h" + m[2])
}

// approvalPlan is what a run of approve does.
type approvalPlan struct {
	// records are written, and kept are subjects that have a valid approval.
	records, kept []approvalRecord
}

// Run evaluates the change and records the approvals.
func (o *approveOptions) Run(ctx context.Context) error {
	seen, err := o.judge(ctx)
	if err != nil {
		return err
	}
	plan, err := o.plan(seen)
	if err != nil {
		return err
	}
	var others []string
	if o.removeExpired {
		others = seen.Policy.ApprovalFiles(seen.Policy.Repository())
	}
	store, err := openApprovalStore(seen, o.dir, others)
	if err != nil {
		return err
	}
	store.ledger.History = seen.Policy.ApprovalHistory(ctx, seen.ledger, store.dir)
	for i := range plan.records {
		r := &plan.records[i]
		r.Reason, r.NotBefore, r.Until = o.reason, o.opens, o.closes
	}
	if len(plan.records) == 0 && o.dir != "" {
		plan = moveKept(plan.kept, store)
	}
	for _, r := range plan.records {
		if err := store.put(r); err != nil {
			return err
		}
	}
	if o.removeExpired {
		store.dropExpired(o.flags.Input.Clock)
	} else if o.flags.Base.Ref != "" {
		store.dropObsolete(seen.targets)
	}
	edits, err := store.edits()
	if err == nil && !o.dryRun {
		err = applyFileEdits(edits)
	}
	if err != nil {
		return err
	}
	o.print(plan, store.dropped, edits)
	if len(plan.records) > 0 {
		o.warnOfSharedChart(seen, store.dir)
		o.noteUnlisted(store.dir)
	}
	return nil
}

// judged is what the gate saw.
type judged struct {
	checkrun.Request
	ledger *approval.Ledger
	// report and targets are empty if no change is compared.
	report  *report.Check
	targets []*approval.Matcher
}

// judge runs the gate, or only reads its approvals if the arguments need no change.
func (o *approveOptions) judge(ctx context.Context) (*judged, error) {
	needsChange := !o.removeExpired && !o.byDigest()
	if needsChange {
		if err := o.flags.FindRevision(ctx); err != nil {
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
		return &judged{Request: req, ledger: approvals.Ledger}, err
	}

	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return nil, err
	}
	return &judged{Request: req, ledger: result.Ledger, report: result.Report, targets: result.Evaluation.Gate.Targets}, nil
}

func (o *approveOptions) plan(seen *judged) (approvalPlan, error) {
	switch {
	case o.removeExpired:
		return approvalPlan{}, nil
	case o.byDigest():
		records, err := o.fromDigests()
		return approvalPlan{records: records}, err
	}
	return o.fromChange(seen)
}

// moveKept is the plan for --dir when everything is approved. A hook asks for that if the
// approvals are not among its manifests. They keep their reasons and windows.
func moveKept(kept []approvalRecord, store *approvalStore) approvalPlan {
	var plan approvalPlan
	for _, r := range kept {
		old, found := store.stored(r)
		if !found || filepath.Dir(workdir.RelativePath(old.Position.File)) == store.dir {
			plan.kept = append(plan.kept, r)
			continue
		}
		r.Reason, r.NotBefore, r.Until = old.Reason, old.NotBefore, old.Until
		plan.records = append(plan.records, r)
	}
	return plan
}

// needed is a subject that needs an approval, with the answer of the gate.
type needed struct {
	approval.Subject
	answer gate.Approval
	// pool is empty for a unit.
	pool poolname.Pool
}

func neededApprovals(target *approval.Matcher) []needed {
	var out []needed
	for _, r := range lists.Filter(target.Change.Rollouts, gate.NeedsApproval) {
		pool := poolname.Pool{Kind: r.Kind, Namespace: r.Namespace, Cluster: r.Cluster, Name: r.Name, Entry: r.Pool}
		out = append(out, needed{Subject: target.PoolSubject(r), answer: target.Change.Approval(r), pool: pool})
	}
	for _, u := range target.Change.Units {
		out = append(out, needed{Subject: target.UnitSubject(u), answer: target.Change.UnitApproval(u)})
	}
	return out
}

// fromChange makes a record for each selected subject that needs an approval.
func (o *approveOptions) fromChange(seen *judged) (approvalPlan, error) {
	var plan approvalPlan
	byTarget := lists.Map(seen.targets, neededApprovals)
	all := slices.Concat(byTarget...)
	selectors := selectorsOf(o.pools, all)
	for i, target := range seen.targets {
		inUse := map[string]bool{}
		for _, obj := range target.Change.New.All() {
			inUse[obj.Namespace] = inUse[obj.Namespace] || !approval.IsManifest(obj)
		}
		for _, s := range byTarget[i] {
			named := slices.ContainsFunc(selectors, func(by selector) bool { return by.selects(s) })
			if len(o.pools) > 0 && !named {
				continue
			}
			r := approvalRecord{Entry: s.Entry(), manifest: approval.ManifestName(s.Target, s.Namespace, s.Owner)}
			if s.Action == approval.Replace || inUse[s.Namespace] { // else the namespace may go with the change
				r.namespace = s.Namespace
			}
			if s.answer.Reason == "" || named || o.hasWindow() {
				plan.records = append(plan.records, r)
				continue
			}
			r.Reason = s.answer.Reason
			plan.kept = append(plan.kept, r)
		}
		for _, p := range target.Change.Unseen {
			fmt.Fprintln(o.ErrOut, "Cannot be approved: "+report.Clean(seen.Mask(p.Message)))
		}
	}
	for _, by := range selectors {
		if !slices.ContainsFunc(all, by.selects) {
			ids := lists.Map(all, func(s needed) string { return s.ID })
			return plan, fmt.Errorf("%q names nothing that this change rolls; it needs approval for: %s", by.text, cmp.Or(lists.Few(ids, cli.DefaultLimit), "nothing"))
		}
	}
	if slices.ContainsFunc(seen.report.Findings(), func(f *model.Finding) bool {
		return f.Severity == model.Error && f.Suppressed == nil && !gate.Approvable(f.Rule)
	}) {
		fmt.Fprintln(o.ErrOut, "The change has errors that an approval does not resolve. Run check to see them.")
	}
	return plan, nil
}

// fromDigests makes a record of each POOL@DIGEST.
func (o *approveOptions) fromDigests() ([]approvalRecord, error) {
	var records []approvalRecord
	for _, arg := range o.pools {
		subject, digest, _ := strings.Cut(arg, "@")
		e := approval.Entry{Subject: subject, Digest: digest, Reason: o.reason}
		if err := e.Validate(); err != nil {
			return nil, fmt.Errorf("%q is not POOL@DIGEST as a hook prints it: %w", arg, err)
		}
		parts := strings.Split(subject, "/")
		records = append(records, approvalRecord{Entry: e, namespace: parts[1], manifest: approval.ManifestName("", parts[1], parts[2])})
	}
	return records, nil
}
