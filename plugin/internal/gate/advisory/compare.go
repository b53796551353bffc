package advisory

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Changes compares the controllers that two sets of objects install. A first installation is no change.
// deleted are the objects of the base that the change deletes.
func Changes(base, desired []*model.Object, deleted ...*model.Object) []Change {
	var out []Change
	for _, p := range pairInstallations(base, desired, deleted) {
		if c := p.compare(); c.changesAnything() {
			c.formerIdentity = p.formerIdentity(c)
			out = append(out, c)
			out = append(out, p.bundledChanges(c)...)
		}
	}
	slices.SortStableFunc(out, func(a, b Change) int { return cmp.Compare(a.Controller.Name, b.Controller.Name) })
	return out
}

// formerIdentity returns the identity that v0.11.0 gave to the change of an install script. It returns "" if
// that release overlooked a part of the change, since its approval must not cover that part.
func (p pair) formerIdentity(c Change) string {
	if p.desired.Form != install.InstallJob {
		return ""
	}
	p.old, p.desired = install.AsFormerlyRead(p.old), install.AsFormerlyRead(p.desired)
	p.settings = p.desired.Settings
	former := p.compare()

	overlooksBuild := c.newBuild != "" && former.newBuild == ""
	overlooksSetting := slices.ContainsFunc(c.editedSettings, func(name string) bool {
		return c.Controller.HasAdvisoryFor(name) && !slices.Contains(former.editedSettings, name)
	})
	if overlooksBuild || overlooksSetting {
		return ""
	}
	return former.identity()
}

// Uncompared returns a note for each installer whose values are only known when it runs, so that they
// cannot be compared with the controller's Deployment.
func Uncompared(base, desired []*model.Object) []model.NotEvaluated {
	var out []model.NotEvaluated
	for _, p := range pairInstallations(base, desired, nil) {
		if names := p.compare().uncompared; len(names) > 0 {
			out = append(out, model.NotEvaluated{
				ID:      install.ReleaseEvidence,
				Object:  p.desired.Object.Ref(),
				Because: "the manifests do not show the value of " + strings.Join(names, " or ") + ", so a change of that value may go unnoticed",
				How:     "write the value into the controller's arguments or into a ConfigMap of the input, or compare two git revisions with --base-ref",
			})
		}
	}
	return out
}

// WithoutAssumedDefaults replaces by a note each change that rests only on a ConfigMap's absence from the
// base. It is for a base that would lack the ConfigMap even if the cluster has had it for years, such as
// the output of `kubectl get hostedclusters,nodepools`.
func WithoutAssumedDefaults(changes []Change) (proven []Change, notes []model.NotEvaluated) {
	for _, c := range changes {
		if !c.assumesDefaults {
			proven = append(proven, c)
			continue
		}
		notes = append(notes, model.NotEvaluated{
			ID:      install.ReleaseEvidence,
			Object:  c.Object.Ref(),
			Because: "the base shows neither ConfigMap " + c.Object.Name + " nor the Deployment of " + c.Controller.Name + ", so a change of the controller's settings may go unnoticed",
			How:     "add the ConfigMap or the Deployment to --base, use --base live, or compare two git revisions with --base-ref",
		})
	}
	return proven, notes
}

// bundledChanges returns the upgrades of the providers that come with the change of a distribution such
// as k0rdent, as far as both versions are known.
func (p pair) bundledChanges(distribution Change) []Change {
	var out []Change
	for _, bundled := range distribution.Controller.Bundles {
		from := p.old.BundledVersion(bundled)
		to := p.desired.BundledVersion(bundled)
		if from.IsZero() || to.IsZero() || version.SameRelease(from, to) {
			continue
		}
		out = append(out, Change{
			Controller: provider.ControllerLabelled(bundled.Controller),
			From:       from,
			To:         to,
			recordedTo: to,
			Object:     distribution.Object,
			Field:      distribution.Field,
			newBuild:   distribution.newBuild,
			isBundled:  true,
		})
	}
	return out
}
