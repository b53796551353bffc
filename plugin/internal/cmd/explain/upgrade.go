package explain

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
)

// upgradeOptions are the upgrades that `explain --upgrade` asks about.
type upgradeOptions struct {
	upgradeFlags []string
	upgrades     []explainrun.Upgrade
}

func (o *upgradeOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.upgradeFlags, "upgrade", nil, "predict what a controller upgrade rolls, such as cluster-api=v1.11.4")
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
		if slices.ContainsFunc(o.upgrades, func(u explainrun.Upgrade) bool { return u.Controller == c }) {
			return fmt.Errorf("%s already has a version: name each component once", c.Name)
		}
		o.upgrades = append(o.upgrades, explainrun.Upgrade{Controller: c, To: to})
	}
	return nil
}
