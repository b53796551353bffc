package advisory

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Changes compares the controllers that two sets of objects install. A first installation is no change.
// deleted are the objects of the base that the change deletes.
func Changes(base, desired []*model.Object, deleted ...*model.Object) []Change {
	var out []Change
	for _, p := range pairInstallations(base, desired, deleted) {
		if c := p.compare(); c.changesAnything() {
			out = append(out, c)
			out = append(out, p.bundledChanges(c)...)
		}
	}
	slices.SortStableFunc(out, func(a, b Change) int { return cmp.Compare(a.Controller.Name, b.Controller.Name) })
	return out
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

func (p pair) compare() Change {
	c := Change{Controller: p.desired.Controller, From: p.old.Version, To: p.desired.Version, Object: p.desired.Object, settings: p.settings}
	c.configMaps = p.configMaps
	c.assumesDefaults = p.assumesDefaults
	switch {
	case p.old.Object.Kind == p.desired.Object.Kind:
		p.compareSameKind(&c)
	case p.old.SetsContainer() && p.desired.SetsContainer():
		p.compareContainers(&c)
	case c.To.IsZero() || !version.SameRelease(c.From, c.To): // only their versions can be compared
		c.recordBuild(p.desired, p.desired.Build[0])
	}

	if !c.Field.Exists() {
		c.Field = c.Object.Get("spec")
	}
	if !c.Field.Exists() {
		c.Field = c.Object.Get("metadata", "name")
	}
	return c
}

// compareSameKind compares field by field. Build has the fields that choose the image or version. The
// Text of a setting is as it is written, and its Value is the same for all spellings.
func (p pair) compareSameKind(c *Change) {
	// Operators fill in the version and defaults, so omitting those from a manifest changes nothing.
	filledIn := !p.old.Object.Rendered() && p.old.Form == install.ProviderObject
	for i, field := range p.desired.Build {
		if field.Text != p.old.Build[i].Text && (field.At.Exists() || !filledIn) {
			c.recordBuild(p.desired, field)
			break
		}
	}

	names := slices.AppendSeq(slices.Collect(maps.Keys(p.old.Settings)), maps.Keys(p.desired.Settings))
	for _, name := range lists.SortedUnique(names) {
		was, had := p.old.Settings[name]
		is, has := p.desired.Settings[name]
		switch {
		case !has && filledIn: // the operator fills it in again
		case was.Value != is.Value:
			c.recordSetting(name, is)
			if was.Text == is.Text && c.Controller.HasAdvisoryFor(name) {
				c.indirectValues = append(c.indirectValues, is.Value)
			}
		case had != has && !c.Controller.HasAdvisoryFor(name): // a flag without a value
			c.recordSetting(name, is)
		}
	}
}

// compareContainers compares objects of different kinds, such as a Job and the Deployment that it
// generates. They have in common only the image and the settings that advisories name.
func (p pair) compareContainers(c *Change) {
	if p.desired.Form != install.InstallFlags {
		was := p.old.Build[0]
		is := p.desired.Build[0]
		switch {
		case is.Text == "": // the ConfigMap overrides only other images
		case !was.IsResolved() || !is.IsResolved():
			c.uncompared = append(c.uncompared, "the image")
		case was.Value != is.Value:
			c.recordBuild(p.desired, is)
		}
	}
	if p.desired.Form == install.ImageOverrides {
		return
	}

	for _, name := range c.Controller.AdvisorySettings() {
		was := p.old.Settings[name]
		is, has := p.desired.Settings[name]
		mayBeInVariable := !has && p.desired.HasUnresolvedArguments
		switch {
		case was.Value == is.Value: // unchanged
		case !was.IsResolved() || !is.IsResolved() || mayBeInVariable:
			c.uncompared = append(c.uncompared, name)
		default:
			c.recordSetting(name, is)
		}
	}
}

func (c *Change) recordBuild(in *install.Installation, edited install.Setting) {
	texts := lists.Map(in.Build, func(s install.Setting) string { return s.Text })
	c.newBuild = in.Object.Kind + " " + strings.Join(texts, " ")
	c.Field = edited.At
}

func (c *Change) recordSetting(name string, edited install.Setting) {
	c.editedSettings = append(c.editedSettings, name)
	if !c.Field.Exists() {
		c.Field = edited.At
	}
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
			Object:     distribution.Object,
			Field:      distribution.Field,
			newBuild:   distribution.newBuild,
			isBundled:  true,
		})
	}
	return out
}
