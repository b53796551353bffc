package install

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// warnOfIgnoredSizes warns of ignoreDifferences rules that hide the size of a pool, such as the replicas
// of an autoscaled MachineDeployment. The preflight comes with an admission policy that turns Argo CD's
// self-heal into a full sync, so the drift of any object would then reset that size to the one in git.
//
// The Applications of an ApplicationSet share their rules, so only the first affected one is described.
func (c *hookCompleter) warnOfIgnoredSizes(ctx context.Context) {
	var affected, failures []string
	for _, app := range c.gatedApplications() {
		if !inspect.SelfHeals(app) {
			continue
		}

		findings, errs := inspect.IgnoredSizes(ctx, c.cluster, app, c.hook.ArgoCD.Namespace)
		failures = append(failures, lists.Map(errs, error.Error)...)
		if len(findings) == 0 {
			continue
		}

		if len(affected) == 0 {
			for _, finding := range findings {
				c.notef("Warning: in Application %s, %s. Fix: %s.", app.Name, finding.Message, finding.Fix)
			}
		}
		affected = append(affected, app.Name)
	}

	if len(affected) > 1 {
		c.notef("Warning: an ignoreDifferences rule also covers the size of a pool in %s.", lists.JoinAtMost(affected[1:], 5))
	}
	if len(failures) > 0 {
		c.notef("Warning: could not check whether an ignoreDifferences rule covers the size of a pool. (%s)", lists.JoinAtMost(lists.Distinct(failures), 3))
	}
}

// gatedApplications returns the Applications that the hook checks. For an ApplicationSet without live
// ones, these are the ones that it generates from the repository, or else its template.
func (c *hookCompleter) gatedApplications() []*model.Object {
	if len(c.applications) > 0 || c.applicationSet == nil {
		return c.applications
	}

	rendered, _ := c.repository(manifest.Application) // After an error, the template is examined.
	generated := lists.Filter(rendered, func(app *model.Object) bool { return generatingSetOf(app) == c.applicationSet.Name })
	if len(generated) > 0 {
		return generated
	}
	return []*model.Object{model.ObjectOf(c.applicationSet.Get("spec", "template"), c.applicationSet.Origin)}
}
