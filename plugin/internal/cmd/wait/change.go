package wait

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
)

// changeOptions name a merged change to wait for, as in `wait -f . --base-ref PREVIOUS`. They are flags
// of `check`, because wait renders and compares both revisions in the same way to find the change's pools.
type changeOptions struct {
	*checkflags.Flags
	exposedFlags  []string
	labelSelector string
}

// selectionFlags select live pools or, with --filename, the objects of the input.
var selectionFlags = []string{"all-namespaces", "selector", "field-selector"}

func (o *changeOptions) addFlags(sh *cli.Shared, fs *pflag.FlagSet) {
	o.Flags = checkflags.New(sh, fs)
	o.exposedFlags = lists.SortedUnique(o.ComparisonFlagsExcept(slices.Concat(selectionFlags, []string{"base", "now", "affected"})...))
	o.Expose(o.exposedFlags...)
	fs.Lookup("filename").Usage = "wait for the change to the manifests in this file, directory or glob\nThis flag needs --base-ref."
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

	if !flags.Changed("base-ref") {
		return o.missingBaseError(flags)
	}

	if err := o.takeOverSelectors(flags); err != nil {
		return err
	}
	if err := o.Complete(); err != nil {
		return err
	}
	return o.Base.Validate(&o.Input)
}

// takeOverSelectors makes the selectors apply to the manifests, and resets them for the live pools. A
// label that selects a Cluster in git would not match the pools that its topology creates.
func (o *changeOptions) takeOverSelectors(commandFlags *pflag.FlagSet) error {
	o.labelSelector = commandFlags.Lookup("selector").Value.String()
	for _, name := range selectionFlags {
		flag := commandFlags.Lookup(name)
		if err := o.Set(name, flag.Value.String()); err != nil {
			return err
		}
		if err := commandFlags.Set(name, flag.DefValue); err != nil {
			return err
		}
	}
	return nil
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
