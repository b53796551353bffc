// Package advisory predicts what a change of a controller does to the machines that it manages. It uses
// the advisories in internal/model/provider, which list the upgrades that are known to replace
// machines. It does no I/O and reads no clock.
package advisory

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Change is a new version, image or setting of one controller.
type Change struct {
	Controller *provider.Controller
	// From and To are zero where the version is not known.
	From, To version.Version
	// Object is the manifest that changes, at Field. It is nil for a planned upgrade.
	Object *model.Object
	Field  model.Value
	// newBuild identifies the new image or version. It is empty if only settings change.
	newBuild       string
	settings       map[string]install.Setting
	editedSettings []string
}

// Changes compares the controllers that two sets of objects install. A first installation is no change.
func Changes(base, desired []*model.Object) []Change {
	before, after := installations(base), installations(desired)
	var out []Change
	for _, in := range after {
		old := predecessor(in, before, after)
		if old == nil {
			continue
		}
		if c, changed := compare(old, in); changed {
			out = append(out, c)
		}
	}
	slices.SortStableFunc(out, func(a, b Change) int { return cmp.Compare(a.Controller.Name, b.Controller.Name) })
	return out
}

func installations(objects []*model.Object) []*install.Installation {
	return lists.FilterMap(objects, func(o *model.Object) (*install.Installation, bool) {
		in := install.Of(o)
		return in, in != nil
	})
}

// predecessor is the same object in the base, or else one that installed the same
// controller and is not in the input, as when a provider moves to the operator.
func predecessor(in *install.Installation, before, after []*install.Installation) *install.Installation {
	if old := withReference(before, in.Object.Reference()); old != nil {
		return old
	}
	for _, old := range before {
		if old.Controller.Name == in.Controller.Name && withReference(after, old.Object.Reference()) == nil {
			return old
		}
	}
	return nil
}

func withReference(list []*install.Installation, ref model.Reference) *install.Installation {
	for _, in := range list {
		if in.Object.Reference() == ref {
			return in
		}
	}
	return nil
}

func compare(old, desired *install.Installation) (c Change, changed bool) {
	c = Change{Controller: desired.Controller, From: old.Version, To: desired.Version, Object: desired.Object, settings: desired.Settings}
	if old.Object.Kind != desired.Object.Kind { // only their versions can be compared
		c.Field, c.newBuild = desired.Build[0], buildOf(desired)
		return c, desired.Version.IsZero() || !version.SameRelease(old.Version, desired.Version)
	}
	// Operators fill in the version and defaults, so omitting those from a manifest changes nothing.
	filledIn := !old.Object.Rendered() && old.Object.GroupKind() != install.DeploymentKind
	for i, field := range desired.Build {
		if field.Text() != old.Build[i].Text() && (field.Exists() || !filledIn) {
			c.Field, c.newBuild = field, buildOf(desired)
			break
		}
	}
	for _, name := range lists.SortedUnique(slices.AppendSeq(slices.Collect(maps.Keys(old.Settings)), maps.Keys(desired.Settings))) {
		was, had := old.Settings[name]
		is, has := desired.Settings[name]
		unchanged := had == has && was.Text == is.Text
		if unchanged || !has && filledIn {
			continue
		}
		c.editedSettings = append(c.editedSettings, name)
		if !c.Field.Exists() {
			c.Field = is.At
		}
	}
	if !c.Field.Exists() {
		c.Field = desired.Object.Get("spec")
	}
	return c, c.newBuild != "" || len(c.editedSettings) > 0
}

func buildOf(in *install.Installation) string {
	return in.Object.Kind + " " + strings.Join(lists.Map(in.Build, model.Value.Text), " ")
}

// Planned returns an upgrade that the user asks about, and that is in no manifest. From is zero if it is unknown.
func Planned(c *provider.Controller, running *install.Installation, from, to version.Version) Change {
	change := Change{Controller: c, From: from, To: to}
	if running != nil {
		change.settings = running.Settings
	}
	if from.IsZero() || !version.SameRelease(from, to) {
		change.newBuild = to.String()
	}
	return change
}

// Running finds the installation of a controller among objects. It prefers one with a known version,
// and among those a Deployment.
func Running(c *provider.Controller, objects []*model.Object) *install.Installation {
	var found *install.Installation
	for _, in := range installations(objects) {
		if in.Controller != c {
			continue
		}
		isWorkload := in.Object.GroupKind() == install.DeploymentKind
		if found == nil || !in.Version.IsZero() && (found.Version.IsZero() || isWorkload) {
			found = in
		}
	}
	return found
}

// String describes the change as a clause. It quotes no image and no setting, which may be secret.
func (c Change) String() string {
	name := c.Controller.Name
	switch {
	case c.newBuild == "" && len(c.editedSettings) == 0:
		return name + " already runs " + c.To.String()
	case c.newBuild == "" && slices.Contains(c.editedSettings, featureSet):
		return name + " gets another feature set"
	case c.newBuild == "":
		return name + " gets other arguments"
	case c.To.IsZero(), version.SameText(c.From, c.To):
		return name + " gets another image"
	case c.From.IsZero():
		return name + " goes to " + c.To.String()
	}
	return name + " goes from " + c.From.String() + " to " + c.To.String()
}

// featureSet is the variable that chooses the feature gates of the HyperShift operator.
const featureSet = "HYPERSHIFT_FEATURESET"

// identity identifies the upgrade in approvals. It covers the new build, and only those settings that
// an advisory names.
func (c Change) identity() string {
	parts := []string{c.newBuild}
	for _, a := range c.Controller.Advisories {
		if slices.Contains(c.editedSettings, a.Setting) && a.Setting != "" && a.Setting != featureSet {
			parts = append(parts, a.Setting, c.settings[a.Setting].Text)
		}
	}
	// Stored approvals of a build or of another setting do not include the feature set.
	if c.newBuild == "" && len(parts) == 1 && slices.Contains(c.editedSettings, featureSet) {
		parts = append(parts, featureSet, c.settings[featureSet].Text)
	}
	return fmt.Sprintf("%s %s %.8x", c.Controller.Name, c.To, sha256.Sum256([]byte(strings.Join(parts, "\x00"))))
}

// relevance says whether an advisory is about a change, whatever the pools are.
type relevance int

const (
	irrelevant relevance = iota
	// ifRunningIsOld means that the advisory applies if the unknown running version is in its range.
	ifRunningIsOld
	relevant
)

func (c Change) relevance(a *provider.Advisory) relevance {
	switch {
	case a.Setting != "":
		if slices.Contains(c.editedSettings, a.Setting) {
			return relevant
		}
	case c.newBuild == "": // only other settings change
	case len(a.To) == 0: // it is about every new build
		return relevant
	case !a.Affects(c.To): // it is about other releases
	case c.From.IsZero():
		return ifRunningIsOld
	case a.From.Contains(c.From):
		return relevant
	}
	return irrelevant
}

func (c Change) toReviewedRelease() bool {
	reviewed := version.ParseOrZero(c.Controller.Reviewed)
	return !c.To.IsZero() && !reviewed.IsZero() && !version.Newer(c.To, reviewed, version.CoreOnly)
}

// whyNotCovered says why the advisories do not cover the new build, or returns "".
func (c Change) whyNotCovered() string {
	reviewed := version.ParseOrZero(c.Controller.Reviewed)
	switch {
	case c.newBuild == "":
		return ""
	case reviewed.IsZero():
		return "there are no advisories for " + c.Controller.Name
	case c.To.IsZero():
		return "the new version of " + c.Controller.Name + " is unknown"
	case version.Newer(c.To, reviewed, version.CoreOnly):
		return c.To.String() + " is newer than the advisories for " + c.Controller.Name + ", which end at " + c.Controller.Reviewed
	}
	return ""
}
