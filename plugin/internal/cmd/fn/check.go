package fn

import (
	"context"
	"errors"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// checkChange runs `check` inside the KRM function. It compares the items of the ResourceList with the
// previous state in spec.base of the functionConfig.
//
// Users can select groups of rules, as with `checks: [topology]`. The selection does not apply here if a
// setting such as noRollout gates rollouts, because a pool that no rule examined could then roll.
func checkChange(ctx context.Context, req checkrun.Request, call *invocation) (*report.Check, error) {
	if !req.Policy.IsGated() {
		req.PoolsOptional = call.isConfiguredForOtherChecks()
		req.Groups = lists.Filter(manifestGroups, call.settings.Evaluates)
		if len(req.Groups) == 0 {
			return report.NewCheck(req.Policy.Options().Profile, nil, model.Result{}), nil
		}
	}
	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return nil, err
	}
	return result.Report, nil
}

// manifestGroups are the values of spec.checks that the code of the `check` command handles. Of "render"
// it has only the rules about how YAML is written, such as repeated keys; checkRenderVersions has the rest.
var manifestGroups = []string{"topology", "machinepool", "nodepool", "render"}

// newRequest builds the request of `check -f -`, with the functionConfig as its settings.
func (o *fnOptions) newRequest(ctx context.Context, call *invocation) (*checkrun.Request, error) {
	input := cli.InputOptions{Shared: o.Shared, Filenames: []string{"-"}, Recursive: true, Now: o.now}
	if err := errors.Join(input.Complete(), input.ReadVariables()); err != nil {
		return nil, err
	}
	o.output.ApplySettings(call.settings)

	options := checkrun.Options{FailOn: o.output.FailOn, RequireComplete: o.output.RequireComplete, Ignore: input.Ignore}
	options, err := options.WithSettings(call.settings)
	if err != nil {
		return nil, err
	}
	const noBaseRef = "" // A function compares no git revisions.
	policy, err := checkrun.NewPolicy(ctx, options, o.SettingsRevisions(), noBaseRef)
	if err != nil {
		return nil, err
	}

	prune := settings.Enabled(call.settings.Prune)
	if prune && !call.hasBase() {
		return nil, errors.New(call.originOf("prune") + ": prune needs a base: " + checkrun.GiveBase)
	}
	baseFileNames, inlineBaseYAML, err := call.baseInput()
	if err != nil {
		return nil, err
	}

	return &checkrun.Request{
		Policy:       policy,
		Source:       checkrun.Items{List: call.builtListYAML, Base: baseFileNames, BaseList: inlineBaseYAML},
		Input:        checkrun.Input{Files: input.FileOptions(), Prune: prune},
		Affected:     true, // Also report the base's Clusters whose class or templates the items change.
		Now:          input.Clock,
		NowGiven:     o.now != "",
		Suppressions: o.output.Suppressions(),
		Log:          o.ErrOut,
	}, nil
}

// isConfiguredForOtherChecks reports whether the user runs the function for something other than machine
// pools: to catch a missing version bump, or to lint Terraform modules. A build without pools is then
// no sign of a mistake.
func (c *invocation) isConfiguredForOtherChecks() bool {
	switch {
	case len(c.settings.Checks) > 0:
		return !slices.ContainsFunc([]string{"topology", "machinepool", "nodepool"}, c.isGroupListed)
	case c.settings.RenderPin != nil, len(c.settings.Modules) > 0:
		return true
	}
	return slices.ContainsFunc(c.inputItems, render.IsPin) || slices.ContainsFunc(c.inputItems, rendercheck.HasVersion)
}
