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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
)

// checkChange runs `check` inside the KRM function. It compares the items of the ResourceList with the
// previous state in spec.base of the functionConfig.
//
// Users can select groups of rules, as with `checks: [topology]`. The selection does not apply here if a
// setting such as noRollout gates rollouts, because a pool that no rule examined could then roll.
func checkChange(ctx context.Context, req checkrun.Request, call *invocation) (*check.Check, error) {
	if !req.Policy.IsGated() {
		req.PoolsOptional = call.isConfiguredForOtherChecks()
		isSelected := call.settings.Evaluates // by spec.checks or, without that, by default
		req.Groups = lists.Filter(manifestGroups, isSelected)
		if len(req.Groups) == 0 {
			return check.New(req.Policy.Options().Profile, nil, model.Result{}), nil
		}
	}
	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return nil, err
	}
	return result.Report, nil
}

// manifestGroups are the values of spec.checks that select rules of the `check` command. For "render",
// those are the rules about YAML, such as repeated keys. Version bumps are left to checkRenderVersions.
var manifestGroups = []string{"topology", "machinepool", "nodepool", "render"}

// newRequest builds the request of `check -f -`, with the functionConfig as its settings.
func (o *fnOptions) newRequest(ctx context.Context, call *invocation) (*checkrun.Request, error) {
	input := cli.InputOptions{Shared: o.Shared, Filenames: []string{"-"}, Recursive: true, Now: o.now}
	if err := errors.Join(input.Complete(), input.ReadVariables()); err != nil {
		return nil, err
	}
	o.output.ApplySettings(call.settings)
	policy, err := o.newPolicy(ctx, call, input.Ignore)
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
		Input:        checkrun.Input{Files: input.FileOptions(), Prune: prune, KeepsMissingPools: call.settings.Prune != nil && !prune},
		Affected:     true, // Also report the base's Clusters whose class or templates the items change.
		Now:          input.Clock,
		NowGiven:     o.now != "",
		Suppressions: o.output.Suppressions(),
		Log:          o.ErrOut,
	}, nil
}

// newPolicy decides what fails the run. It starts from the options that `check` takes as flags, and applies
// the functionConfig as `check` applies its settings file.
func (o *fnOptions) newPolicy(ctx context.Context, call *invocation, ignore []string) (checkrun.Policy, error) {
	flags := checkrun.Options{FailOn: o.output.FailOn, RequireComplete: o.output.RequireComplete, Ignore: ignore}
	options, err := flags.WithSettings(call.settings)
	if err != nil {
		return checkrun.Policy{}, err
	}
	const noBaseRef = "" // A function compares no git revisions.
	return checkrun.NewPolicy(ctx, options, o.SettingsRevisions(), noBaseRef)
}

// isConfiguredForOtherChecks reports whether the user runs the function for something other than machine
// pools: to catch a missing version bump, or to lint Terraform modules. A build without pools is then
// no sign of a mistake.
func (c *invocation) isConfiguredForOtherChecks() bool {
	if listed := c.settings.Checks; len(listed) > 0 {
		return !slices.ContainsFunc(listed, isAboutPools)
	}
	lintsModules := len(c.settings.Modules) > 0
	return lintsModules || c.tracksRenderVersions()
}

func isAboutPools(group string) bool {
	return group == "topology" || group == "machinepool" || group == "nodepool"
}

// tracksRenderVersions reports whether the build has a version that must rise when its output changes.
// Users declare one in a RenderPin object, or in an item's annotation rollout-pin.dev/render-version.
func (c *invocation) tracksRenderVersions() bool {
	hasRenderPin := c.settings.RenderPin != nil || slices.ContainsFunc(c.inputItems, render.IsPin)
	return hasRenderPin || slices.ContainsFunc(c.inputItems, rendercheck.HasVersion)
}
