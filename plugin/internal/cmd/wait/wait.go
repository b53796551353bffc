package wait

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/wallclock"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/synced"
)

// Options are the flags of `wait`.
type Options struct {
	*cli.Shared
	pools       explainflags.Options
	observer    *explainrun.Observer
	timeout     time.Duration
	interval    feed.Interval
	keepWaiting bool
	revision    string
	format      string
	change      changeOptions

	// commit is empty without --revision.
	commit synced.Commit
}

// NewCommand builds `wait`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &Options{Shared: sh, pools: explainflags.New(sh)}
	cmd := &cobra.Command{
		Use:   "wait [[KIND/]NAME...]",
		Short: "Wait until a rollout has finished, or fail with the cause if a pool gets stuck",
		Long: `Wait until the latest edits have reached the machines of the selected pools, and every one of those
pools is Healthy. Use wait as the last step of a pipeline, because a successful sync means only that
the manifests were applied.

You can select pools by name, for example md/shop-web or np/workers. cluster/NAME selects all pools
of a Cluster, including any pools that your edit adds.

To wait for a merged change instead, pass --filename and --base-ref. wait renders the manifests from
before and after the change, and selects the pools that the change creates, deletes, scales, may
roll or may repair. It waits until Flux, Argo CD or any other tool has applied the changed fields,
and then waits for those pools.

The exit code tells you the result:
  0  Every selected pool is Healthy, is paused with no work pending, or was deleted.
  1  A pool is Stuck or Degraded, or the change was rolled back. With --keep-waiting, neither ends the wait.
  2  wait cannot follow the rollout, for example because a flag is wrong, no pool matches, or the cluster cannot be read.
  3  The time ran out.`,
		Example: `  # wait for a merge; $PREVIOUS is the commit that the branch had before the push
  kubectl rollout-pin wait -f . --base-ref "$PREVIOUS" --timeout 2h

  # wait for all pools of a Cluster after kubectl apply
  kubectl rollout-pin wait cluster/shop -n prod

  # without a clone: wait for Flux or Argo CD to apply a commit, then for the pools
  kubectl rollout-pin wait -A --revision 3f2a9c1

  # wait for a NodePool, and print one JSON object whenever it changes
  kubectl rollout-pin wait np/workers -n clusters -o json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.Complete(cmd, args); err != nil {
				return err
			}
			if err := o.Validate(); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	o.pools.AddSelectionFlags(cmd)
	fs := cmd.Flags()
	fs.DurationVar(&o.timeout, "timeout", 30*time.Minute, "how long to wait before giving up; 0 means no limit")
	o.interval.AddFlag(fs, 5*time.Second, "how often to check the pools")
	fs.BoolVar(&o.keepWaiting, "keep-waiting", false, "wait until the timeout even if a pool is Stuck or Degraded\n"+
		"This also applies if the change was rolled back.")
	fs.StringVar(&o.revision, "revision", "", "first wait until Flux or Argo CD has applied the commit with this SHA")
	fs.StringVarP(&o.format, "output", "o", "text", "Output format. One of: (text, json). json prints one object per line.")
	cli.SetCompletions(fs, "output", "text", "json")
	o.change.addFlags(sh, fs)
	return cmd
}

// Complete resolves arguments and flags. An empty --revision is an error, since it is
// usually a variable that was not set.
func (o *Options) Complete(cmd *cobra.Command, args []string) error {
	if err := o.change.complete(cmd, args); err != nil {
		return err
	}
	if cmd.Flags().Changed("revision") {
		var err error
		if o.commit, err = synced.ParseCommit(o.revision); err != nil {
			return fmt.Errorf("--revision %q: %w", o.revision, err)
		}
	}

	if err := o.pools.CompleteSelection(args); err != nil {
		return err
	}
	return o.pools.CompleteParameters()
}

// Validate checks the flags.
func (o *Options) Validate() error {
	switch {
	case o.timeout < 0:
		return fmt.Errorf("--timeout %s: give a positive duration, or 0 for no limit", o.timeout)
	case o.interval.Duration < 100*time.Millisecond:
		return fmt.Errorf("--interval %s: give 100ms or more", o.interval)
	case o.format != "text" && o.format != "json":
		return fmt.Errorf("unknown output format %q: use text or json", o.format)
	}
	return nil
}

var errTimeout = errors.New("the time ran out")

// Run polls the cluster until there is a result.
func (o *Options) Run(ctx context.Context) error {
	var deadline time.Time
	if o.timeout > 0 {
		deadline = time.Now().Add(o.timeout)
	}

	r := &poller{}
	out := newPrinter(o.IOStreams, o.format == "json")
	defer out.screen.CloseWith(ctx)()
	out.clusterFlags = shell.Suffix(live.NewConnection(o.Config, o.ErrOut).Args())
	var clusters []model.Reference
	if o.change.hasChange() {
		plan, err := o.change.plan(ctx)
		if err != nil {
			return err
		}
		out.warn(plan.Notes)
		if len(plan.Pools) == 0 {
			return out.finish(cli.ExitOK, o.change.nothingToWaitForText(), nil)
		}
		clusters = plan.Clusters()
		r.change = o.change.newChangeTracker(ctx, plan, o.change.Base.Ref, deadline, out)
		out.unevaluated = plan.Unevaluated
	}

	// Build the request after the plan, which loads the variables that must be masked.
	request := o.pools.Request()
	request.LiveView = out.screen != nil
	o.observer = explainrun.NewObserver(request, o.interval.After)
	r.observer = o.observer
	if r.change != nil {
		o.observer.SelectClusters(clusters)
	}
	if o.commit != "" {
		r.revision = newRevisionTracker(ctx, o.commit)
	}
	if err := o.checkConnection(); err != nil {
		return err
	}
	defer o.observer.Close()
	return o.pollUntilDecided(o.withServerClock(ctx), r, out, deadline)
}

// withServerClock measures periods by the API server's clock, which also dates the edits and conditions.
// With a local clock that is ahead, a controller would seem to have had its time to react.
func (o *Options) withServerClock(ctx context.Context) context.Context {
	offset, err := live.ClockOffset(ctx, o.Config)
	if err != nil {
		return ctx // The first poll reports a server that cannot be reached.
	}
	return wallclock.With(ctx, func() time.Time { return wallclock.Now(ctx).Add(offset) })
}

func (o *Options) checkConnection() error {
	_, err := live.Open(o.Config)
	if errors.Is(err, live.ErrNoCluster) {
		return errors.New("no cluster is configured: set KUBECONFIG or --kubeconfig")
	}
	return err
}

func (o *Options) pollUntilDecided(ctx context.Context, r *poller, out *printer, deadline time.Time) error {
	p := &progress{keepWaiting: o.keepWaiting}
	// The timeout does not apply to the first poll, without which there is nothing to report.
	current, err := o.firstPoll(ctx, r, out)
	if err != nil {
		return err
	}

	timeoutCtx := ctx
	if !deadline.IsZero() {
		var cancel context.CancelFunc
		timeoutCtx, cancel = context.WithDeadlineCause(ctx, deadline, errTimeout)
		defer cancel()
	}

	for {
		decided := p.decide(current)
		if err := out.show(current); err != nil {
			return err
		}

		readCtx := timeoutCtx
		switch decided {
		case succeeded:
			result, lines := p.successText(current)
			return out.finish(cli.ExitOK, result, lines)
		case failed:
			return out.printFailures(p.expiredFailures(current.at))
		case changeRolledBack:
			return out.finish(cli.ExitFindings, "the change was applied and then rolled back", current.rolledBack)
		case confirmSuccess, confirmFailure: // Poll again at once, even if the time has run out.
			o.observer.Refresh()
			readCtx = ctx
		case pollLater:
			if !o.observer.Wait(timeoutCtx) {
				return o.giveUp(timeoutCtx, out, current)
			}
		}

		next, err := r.pollAgain(readCtx, current)
		if readCtx.Err() != nil {
			return o.giveUp(readCtx, out, current)
		}
		if err != nil {
			return err
		}
		current = next
	}
}

// firstPoll polls twice if the cluster turns out to lack earlier commits that affect more pools.
func (o *Options) firstPoll(ctx context.Context, r *poller, out *printer) (*pollResult, error) {
	first, err := r.poll(ctx)
	if err != nil || r.change == nil {
		return first, err
	}

	extendedTracker := o.change.withUnappliedCommits(ctx, r.change, out)
	if extendedTracker == nil {
		return first, nil
	}
	r.change = extendedTracker
	o.observer.SelectClusters(extendedTracker.plan.Clusters())
	return r.poll(ctx)
}

// giveUp ends the command at the timeout or at a signal.
func (o *Options) giveUp(ctx context.Context, out *printer, last *pollResult) error {
	if !errors.Is(context.Cause(ctx), errTimeout) {
		return out.finish(cli.ExitFailed, "interrupted; the rollout continues", last.remaining())
	}
	if failures := last.failures(); len(failures) > 0 && !o.keepWaiting {
		return out.printFailures(failures)
	}
	lines := last.remaining()
	if last.whyUnsynced != "" {
		lines = append(lines, "if Flux or Argo CD went straight to a later commit, their status may never show this commit; "+useFilenameAdvice)
	}
	return out.finish(cli.ExitIncomplete, fmt.Sprintf("timed out after %s", o.timeout), lines)
}
