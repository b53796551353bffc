package wait

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/arrival"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// changeOptions are the flags of `check` that describe the change to wait for.
type changeOptions struct {
	*checkflags.Flags
	exposedFlags  []string
	labelSelector string
}

// selectionFlags select live pools or, with --filename, the objects of the input.
var selectionFlags = []string{"all-namespaces", "selector", "field-selector"}

func (o *changeOptions) addFlags(sh *cli.Shared, fs *pflag.FlagSet) {
	o.Flags = checkflags.New(sh, fs)
	o.exposedFlags = lists.SortedUnique(o.ComparisonFlags(slices.Concat(selectionFlags, []string{"base", "now", "affected"})...))
	o.Expose(o.exposedFlags...)
	fs.Lookup("filename").Usage = "wait for the pools in this file, directory or glob\nWith --base-ref, only the pools that the change affects count."
	fs.Lookup("base-ref").Usage = "git revision from before the change, such as the commit that the branch had before the push"
}

func (o *changeOptions) hasChange() bool { return o.Input.FromFiles() }

func (o *changeOptions) complete(cmd *cobra.Command, args []string) error {
	flags := cmd.Flags()
	if !o.Input.FromFiles() && !flags.Changed("base-ref") {
		if i := slices.IndexFunc(o.exposedFlags, flags.Changed); i >= 0 {
			return fmt.Errorf("--%s applies only when wait renders a change: name the change with --filename and --base-ref", o.exposedFlags[i])
		}
		return nil
	}
	if len(args) > 0 || flags.Changed("cluster") || flags.Changed("hosted-cluster") {
		return errors.New("--filename cannot be combined with the names of pools or clusters: to select fewer pools, use a narrower path, --namespace or --selector")
	}
	if flags.Changed("revision") {
		return errors.New("--revision cannot be combined with --filename or --base-ref: with those flags, wait checks the changed fields in the cluster, so leave out --revision")
	}

	// Move the selectors from the live pools to the rendered input: a topology's pools lack the labels
	// of their Cluster.
	o.labelSelector = flags.Lookup("selector").Value.String()
	for _, name := range selectionFlags {
		if err := o.Set(name, flags.Lookup(name).Value.String()); err != nil {
			return err
		}
		if err := flags.Set(name, flags.Lookup(name).DefValue); err != nil {
			return err
		}
	}

	if o.Base.Ref == "" {
		if err := o.Set("base", "none"); err != nil {
			return err
		}
	}
	if err := o.Complete(); err != nil {
		return err
	}
	return o.Base.Validate(&o.Input)
}

// changePlan is a rendered change, with the pools that it affects.
type changePlan struct {
	*arrival.Plan
	request checkrun.Request
	// series compares the same input with other commits, to tell which of them the cluster has.
	series checkrun.Series
	// emptyInput is true if neither revision has manifests in the named paths.
	emptyInput bool
}

// plan renders the change, and finds its pools.
func (o *changeOptions) plan(ctx context.Context) (*changePlan, error) {
	if err := o.ResolveRef(ctx); err != nil {
		return nil, err
	}
	req, err := o.UngatedRequest(ctx)
	if err != nil {
		return nil, err
	}
	// An object without a namespace goes into that of the context, as with kubectl apply.
	if namespace, _, err := o.Input.Config.ToRawKubeConfigLoader().Namespace(); err == nil {
		req.Input.Files.Namespace = cmp.Or(namespace, "default")
	}

	plan, err := newChangePlan(ctx, req)
	if err != nil {
		return nil, err
	}
	if len(plan.Pools) == 0 && len(plan.Unevaluated) > 0 {
		return nil, errors.New("the change cannot be evaluated: " + plan.Unevaluated[0])
	}
	if o.Base.Ref == "" && len(plan.Pools) == 0 {
		return nil, errors.New("no pool matches: the input has none; check --filename, --namespace and --selector")
	}
	if plan.emptyInput {
		return nil, errors.New("the input contains no manifests: name the folder of the clusters with --filename")
	}
	return plan, nil
}

func newChangePlan(ctx context.Context, req checkrun.Request) (*changePlan, error) {
	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return nil, err
	}
	plan, err := arrival.NewPlan(result.Change, result.Evaluation, req.Selects)
	if err != nil {
		return nil, req.MaskError(err)
	}
	for _, emptyInputNote := range result.EmptyInputNotes {
		plan.Notes = append(plan.Notes, emptyInputNote.Because+": "+emptyInputNote.How)
	}
	plan.Notes = lists.Map(plan.Notes, req.Mask)
	plan.Unevaluated = lists.Map(plan.Unevaluated, req.Mask)

	emptyInput := len(plan.Pools) == 0 && result.Change.SelectsNothing()
	return &changePlan{Plan: plan, request: req, series: result.Series, emptyInput: emptyInput}, nil
}

// nothingToWaitForText names the filters, because a typo in one may be why no pool changes.
func (o *changeOptions) nothingToWaitForText() string {
	text := "no pool"
	if namespace := o.Input.SelectedNamespace(); namespace != "" {
		text += " in namespace " + namespace
	}
	if o.labelSelector != "" {
		text += " with the labels " + o.labelSelector
	}
	return text + " changes, so there is nothing to wait for"
}

// changeTracker detects, poll by poll, whether the edited fields of the change have arrived in the
// cluster. If the cluster has other values, search looks for the commit that they come from.
type changeTracker struct {
	*arrival.Follower
	plan      *changePlan
	search    *historySearch
	hasBase   bool
	hasPolled bool
}

// newChangeTracker tracks a change since the commit base. A non-zero deadline ends history searches.
func (o *changeOptions) newChangeTracker(ctx context.Context, plan *changePlan, base string, deadline time.Time, out *printer) *changeTracker {
	s := &historySearch{series: plan.series, deadline: deadline, announce: out.announceSearch}
	history := o.history(ctx, base, plan.Inputs)
	history.Compare = s.render
	return &changeTracker{Follower: arrival.NewFollower(plan.Plan, history), plan: plan, search: s, hasBase: base != ""}
}

// withUnappliedCommits returns a tracker that includes the pools of earlier commits that the cluster
// lacks, because the same sync delivers them. It returns nil if there are no such pools.
func (o *changeOptions) withUnappliedCommits(ctx context.Context, c *changeTracker, out *printer) *changeTracker {
	commit, behind := c.ClusterCommit(ctx)
	c.search.close()
	if !behind {
		return nil
	}

	req := c.plan.request
	req.Policy = req.Policy.Against(commit.ID)
	earlier, err := newChangePlan(ctx, req)
	if err != nil {
		out.warn([]string{fmt.Sprintf("the cluster is still at commit %.12s, but wait cannot tell which pools the commits between that commit and --base-ref affect, and does not wait for them: %v", commit.ID, err)})
		return nil
	}
	if !c.plan.Extend(earlier.Plan) {
		return nil
	}

	out.printOnce(fmt.Sprintf("the cluster is still at commit %.12s, so wait includes the pools that any later commit affects", commit.ID))
	return o.newChangeTracker(ctx, c.plan, commit.ID, c.search.deadline, out)
}

// pollChange reports on the pools that the change affects. It first checks that the changed fields have
// arrived in the cluster, and only then that the controllers have acted on them.
func (r *poller) pollChange(ctx context.Context, now time.Time, observed *explainrun.Observation) (*pollResult, error) {
	in := arrival.Input{Snapshot: observed.Snapshot, Now: now, Pools: poolsOf(observed.Pools), Rolling: map[model.Reference]bool{}, Fetch: r.fetch, Units: r.listGitOpsObjects}
	for _, p := range observed.Pools {
		in.Rolling[p.Object.Reference()] = p.Rolling
	}
	arrivals, err := r.change.Follow(ctx, in)
	r.change.search.close()
	if errors.As(err, &arrival.MismatchError{}) {
		return nil, permanentError{err}
	}
	if err != nil {
		return nil, err
	}
	// Where the change has arrived, trace how far the controllers have passed it on to the pool.
	arrivedPools := lists.Filter(in.Pools, func(p propagation.Pool) bool {
		change, isAffected := arrivals.Pools[p.Reference()]
		return isAffected && change.Delay.Stage == propagation.Arrived
	})
	delays, err := r.tracer.Trace(ctx, propagation.Input{Snapshot: observed.Snapshot, Now: now, Pools: arrivedPools, FullySelected: arrivals.ClustersLackingPools, Fetch: r.fetch})
	if err != nil {
		return nil, err
	}

	out := &pollResult{at: now, warnings: slices.Concat(arrivals.Notes, delays.Notes), alreadyDeleted: len(arrivals.AlreadyDeleted)}
	out.differences = lists.Map(arrivals.Differences, observed.Redact)
	out.rolledBack = lists.Map(arrivals.RolledBack, observed.Redact)
	for _, p := range observed.Pools {
		change, isAffected := arrivals.Pools[p.Object.Reference()]
		if !isAffected {
			continue
		}
		delay := change.Delay
		changeArrived := delay.Stage == propagation.Arrived
		if changeArrived {
			delay = cmp.Or(delays.Pools[p.Object.Reference()], change.RolloutDelay)
		}

		s := newPoolStatus(p, delay, observed.Redact)
		// A failing pool may recover if the change is not in the cluster yet, or has just arrived and
		// may unblock an earlier rollout of the pool.
		unblockedAtStart := !r.change.hasPolled && change.OnlyUnblocked
		s.awaitsRepair = p.Failing() && (!changeArrived || unblockedAtStart)
		s.keptByChange = change.ExistsOnBothSides
		// A pool that only a person can resume is not waited for, unless someone paused it outside git.
		switch {
		case !r.change.hasBase, !s.waitsForPeople(): // Keep the state.
		case s.Hold == health.HoldPaused && !change.PausedByDesign:
			out.notices = append(out.notices, s.ID.String()+" was paused before its machines received the change; the pause is not in git, so the wait continues")
		default:
			s.waitState = leftWaiting
		}
		out.pools = append(out.pools, s)
	}
	r.change.hasPolled = true
	// Also wait for the pools that do not exist yet.
	maps.Copy(arrivals.Absent, delays.Clusters)
	out.addAbsent(arrivals.Absent, observed)
	return out, nil
}
