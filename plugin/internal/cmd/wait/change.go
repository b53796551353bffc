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

// changeOptions are the flags of check that say what is compared.
type changeOptions struct {
	*checkflags.Flags
	// own are those that the command offers.
	own []string
	// selector is that of --selector.
	selector string
}

// selectionFlags select pools without --filename, and with it the objects of the input.
var selectionFlags = []string{"all-namespaces", "selector", "field-selector"}

func (o *changeOptions) addFlags(sh *cli.Shared, fs *pflag.FlagSet) {
	o.Flags = checkflags.New(sh, fs)
	o.own = lists.Set(o.Comparing(slices.Concat(selectionFlags, []string{"base", "now", "affected"})...))
	o.Offer(o.own...)
	fs.Lookup("filename").Usage = "file, directory or glob whose pools to wait for; with --base-ref, only those that the change concerns; repeatable"
	fs.Lookup("base-ref").Usage = "git revision before the change, such as the previous commit of a push"
}

func (o *changeOptions) given() bool { return o.Input.FromFiles() }

func (o *changeOptions) complete(cmd *cobra.Command, args []string) error {
	flags := cmd.Flags()
	if !o.Input.FromFiles() && !flags.Changed("base-ref") {
		if i := slices.IndexFunc(o.own, flags.Changed); i >= 0 {
			return fmt.Errorf("--%s says how a change is rendered: name the change with --filename and --base-ref", o.own[i])
		}
		return nil
	}
	if len(args) > 0 || flags.Changed("cluster") || flags.Changed("hosted-cluster") {
		return errors.New("the input of --filename selects the pools: narrow it with a path, --namespace or --selector, not with names")
	}
	if flags.Changed("revision") {
		return errors.New("--revision cannot be combined with --filename or --base-ref, which need no status of Flux or Argo CD")
	}
	o.selector = flags.Lookup("selector").Value.String()
	for _, name := range selectionFlags {
		if err := o.Set(name, flags.Lookup(name).Value.String()); err != nil {
			return err
		}
		// The plan has applied it, and a topology's pools lack the labels of their Cluster.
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

// planned is a change with its pools.
type planned struct {
	*arrival.Plan
	request checkrun.Request
	series  checkrun.Series
	// emptyInput is true if neither revision has manifests in the named paths.
	emptyInput bool
}

// plan renders the change, and finds its pools.
func (o *changeOptions) plan(ctx context.Context) (*planned, error) {
	if err := o.FindRevision(ctx); err != nil {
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

	plan, err := planOf(ctx, req)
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

func planOf(ctx context.Context, req checkrun.Request) (*planned, error) {
	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return nil, err
	}
	plan, err := arrival.NewPlan(result.Change, result.Evaluation, req.Selects)
	if err != nil {
		return nil, req.MaskError(err)
	}
	for _, lost := range result.Lost {
		plan.Notes = append(plan.Notes, lost.Because+": "+lost.How)
	}
	plan.Notes = lists.Map(plan.Notes, req.Mask)
	plan.Unevaluated = lists.Map(plan.Unevaluated, req.Mask)

	emptyInput := len(plan.Pools) == 0 && result.Change.SelectsNothing()
	return &planned{Plan: plan, request: req, series: result.Series, emptyInput: emptyInput}, nil
}

// nothingToWaitFor is the result of a plan without pools. It names a filter, which may be a typo.
func (o *changeOptions) nothingToWaitFor() string {
	text := "no pool"
	if namespace := o.Input.SelectedNamespace(); namespace != "" {
		text += " in namespace " + namespace
	}
	if o.selector != "" {
		text += " with the labels " + o.selector
	}
	return text + " changes, so there is nothing to wait for"
}

// change is the state of --filename.
type change struct {
	*arrival.Follower
	plan    *planned
	search  *search
	hasBase bool
	// begun is true after the first reading.
	begun bool
}

// follow starts to follow a plan since a base. A search of the history ends at the deadline, unless that is zero.
func (o *changeOptions) follow(ctx context.Context, plan *planned, base string, deadline time.Time, out *printer) *change {
	s := &search{series: plan.series, deadline: deadline, announce: out.announceSearch}
	history := o.history(ctx, base, plan.Inputs)
	history.Compare = s.render
	return &change{Follower: arrival.NewFollower(plan.Plan, history), plan: plan, search: s, hasBase: base != ""}
}

// withUnappliedCommits adds the pools of earlier commits that the first reading shows to be missing
// in the cluster, since the same sync delivers them. It returns nil if there are no such pools.
func (o *changeOptions) withUnappliedCommits(ctx context.Context, c *change, out *printer) *change {
	commit, behind := c.ClusterCommit(ctx)
	c.search.close()
	if !behind {
		return nil
	}

	req := c.plan.request
	req.Policy = req.Policy.Against(commit.ID)
	earlier, err := planOf(ctx, req)
	if err != nil {
		out.warn([]string{fmt.Sprintf("the cluster is still at commit %.12s, and the pools of the commits up to the base are not waited for: %v", commit.ID, err)})
		return nil
	}
	if !c.plan.Extend(earlier.Plan) {
		return nil
	}

	out.sayOnce(fmt.Sprintf("the cluster is still at commit %.12s, so the pools of all commits since then are waited for", commit.ID))
	return o.follow(ctx, c.plan, commit.ID, c.search.deadline, out)
}

// readChange makes a reading of the pools that the change concerns. Only once it has arrived at
// a pool is it followed through the controllers.
func (r *reader) readChange(ctx context.Context, now time.Time, seen *explainrun.Observation) (*reading, error) {
	in := arrival.Input{Snapshot: seen.Snapshot, Now: now, Pools: poolsOf(seen.Pools), Rolling: map[model.Reference]bool{}, Fetch: r.fetch, Units: r.units}
	for _, p := range seen.Pools {
		in.Rolling[p.Object.Reference()] = p.Rolling
	}
	arrivals, err := r.change.Follow(ctx, in)
	r.change.search.close()
	if errors.As(err, &arrival.MismatchError{}) {
		return nil, usageError{err}
	}
	if err != nil {
		return nil, err
	}
	reached := lists.Filter(in.Pools, func(p propagation.Pool) bool {
		d, concerned := arrivals.Pools[p.Reference()]
		return concerned && d.Stage == propagation.Arrived
	})
	delays, err := r.tracer.Trace(ctx, propagation.Input{Snapshot: seen.Snapshot, Now: now, Pools: reached, Whole: arrivals.Growing, Fetch: r.fetch})
	if err != nil {
		return nil, err
	}

	out := &reading{at: now, warnings: slices.Concat(arrivals.Notes, delays.Notes), goneBefore: len(arrivals.Gone)}
	out.differences = lists.Map(arrivals.Differences, seen.Redact)
	out.rolledBack = lists.Map(arrivals.RolledBack, seen.Redact)
	for _, p := range seen.Pools {
		d, concerned := arrivals.Pools[p.Object.Reference()]
		if !concerned {
			continue
		}
		pending := d.Stage != propagation.Arrived
		if !pending {
			d = delays.Pools[p.Object.Reference()]
		}

		s := newStatus(p, d, seen.Redact)
		firstReading := !r.change.begun
		s.awaitsRepair = p.Failing() && (pending || firstReading && arrivals.Freed[p.Object.Reference()])
		s.kept = arrivals.Kept[p.Object.Reference()]
		switch {
		case !r.change.hasBase, !s.waitsForPeople():
		case s.Hold == health.HoldPaused && !arrivals.PausedByDesign[p.Object.Reference()]:
			out.notices = append(out.notices, s.ID.String()+" is paused before its machines have the change, and git does not declare that, so the wait goes on")
		default:
			s.standing = leftWaiting
		}
		out.pools = append(out.pools, s)
	}
	r.change.begun = true
	maps.Copy(arrivals.Absent, delays.Clusters)
	out.addAbsent(arrivals.Absent, seen)
	return out, nil
}
