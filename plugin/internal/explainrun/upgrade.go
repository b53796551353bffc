package explain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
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

// addInstallations reads what shows the running versions: the Deployments of a default
// installation, and clusterctl's inventory. What may not be read leaves a version unknown.
func (o *upgradeOptions) addInstallations(ctx context.Context, v *view, c *source.Cluster) error {
	if len(o.upgrades) == 0 {
		return nil
	}
	inventory, err := live.Providers(ctx, c)
	if err != nil {
		return err
	}
	v.snapshot = v.snapshot.With(inventory.Snapshot().All()...)
	wanted := lists.Concat(o.upgrades, func(u plannedUpgrade) []model.Reference { return install.DefaultObjects(u.controller) })
	return v.addObjects(ctx, c, lists.Filter(wanted, func(r model.Reference) bool { return r.GroupKind == install.DeploymentKind }))
}

// assess applies the advisories to the chosen pools.
func (v *view) assess() advisory.Assessment {
	return advisory.Assess(advisory.Input{
		Changes: lists.Map(v.upgrades, v.plan), Existing: v.snapshot, Complete: true, Parameters: v.params,
		Selects: func(o *model.Object) bool { return !v.left[o] && v.part.owns(o) && !isCluster(o) },
	})
}

// markUpgraded gives each pool that an upgrade would roll a finding of its own.
func (v *view) markUpgraded() {
	if len(v.upgrades) == 0 {
		return
	}
	byPool := v.assess().PoolFindings()
	for _, p := range v.records() {
		p.result.Findings = append(p.result.Findings, asErrors(byPool[p.Object])...)
		p.result.Sort()
	}
}

// upgradeResult is what the upgrades would do to the chosen pools as a whole.
func (v *view) upgradeResult() model.Result {
	if len(v.upgrades) == 0 {
		return model.Result{}
	}
	result := v.assess().Result()
	result.Findings = asErrors(result.Findings)
	return result
}

// asErrors raises matching advisories, since there is no gate here that would refuse the rollout.
func asErrors(findings []model.Finding) []model.Finding {
	for i, f := range findings {
		if f.Rule == advisory.AdvisoryRule && f.Severity == model.Warning {
			findings[i].Severity = model.Error
		}
	}
	return findings
}

// isCluster is true for the source of pools that a topology has not created, which explain does not list.
func isCluster(o *model.Object) bool { return o.Kind == "Cluster" }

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
