package explain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// upgradeOptions are the upgrades that `explain --upgrade` asks about.
type upgradeOptions struct {
	upgradeFlags []string
	upgrades     []plannedUpgrade
}

type plannedUpgrade struct {
	controller *provider.Controller
	to         version.Version
}

func (o *upgradeOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.upgradeFlags, "upgrade", nil, "show what an upgrade of a controller would do to the pools, as COMPONENT=VERSION, for example cluster-api=v1.11.4; repeatable")
}

func (o *upgradeOptions) complete() error {
	o.upgrades = nil
	for _, text := range o.upgradeFlags {
		if err := o.add(text); err != nil {
			return fmt.Errorf("--upgrade %q: %w", text, err)
		}
	}
	return nil
}

func (o *upgradeOptions) add(text string) error {
	name, release, found := strings.Cut(text, "=")
	if !found {
		return errors.New("use COMPONENT=VERSION, for example cluster-api=v1.11.4")
	}
	controllers := provider.ControllersCalled(strings.ToLower(name))
	if len(controllers) == 0 {
		known := lists.Map(provider.Controllers(), func(c *provider.Controller) string { return c.Name })
		return fmt.Errorf("unknown component: use one of %s", strings.Join(known, ", "))
	}
	to, err := version.ParseTolerant(release)
	if err != nil {
		return fmt.Errorf("%w: give a release such as v1.11.4", err)
	}
	for _, c := range controllers {
		if slices.ContainsFunc(o.upgrades, func(u plannedUpgrade) bool { return u.controller == c }) {
			return fmt.Errorf("%s already has a version: name each component once", c.Name)
		}
		o.upgrades = append(o.upgrades, plannedUpgrade{c, to})
	}
	return nil
}

// addInstallations reads the Deployments that show the running versions.
func (o *upgradeOptions) addInstallations(ctx context.Context, v *view, c *source.Cluster) error {
	var wanted []checks.Reference
	for _, u := range o.upgrades {
		if namespace, name, ok := strings.Cut(u.controller.Deployment, "/"); ok {
			wanted = append(wanted, checks.Reference{GroupKind: install.DeploymentKind, Namespace: namespace, Name: name})
		}
	}
	return addObjects(ctx, v, wanted, c.Follow)
}

// upgradeResult is what the upgrades would do to the chosen pools.
func (o *upgradeOptions) upgradeResult(v *view) checks.Result {
	if len(o.upgrades) == 0 {
		return checks.Result{}
	}
	result := advisory.Assess(advisory.Input{
		Changes: lists.Map(o.upgrades, v.plan), Existing: v.snapshot, Complete: true, Parameters: v.params,
		Selects: func(o *checks.Object) bool { return !v.left[o] && v.part.owns(o) && !isCluster(o) },
	}).Result()
	for i, f := range result.Findings {
		// There is no gate here that would refuse the rollout.
		if f.Rule == advisory.AdvisoryRule && f.Severity == checks.Warning {
			result.Findings[i].Severity = checks.Error
		}
	}
	return result
}

// isCluster is true for the source of pools that a topology has not created, which explain does not list.
func isCluster(o *checks.Object) bool { return o.Kind == "Cluster" }

func (v *view) plan(u plannedUpgrade) advisory.Change {
	var from version.Version
	running := advisory.Running(u.controller, v.snapshot.All())
	if running != nil {
		from = running.Version
	}
	if v.controllers != "" && slices.Contains(provider.ControllersCalled("cluster-api"), u.controller) {
		from = version.Read(v.controllers)
	}
	return advisory.Planned(u.controller, running, from, u.to)
}
