// Package advisory predicts what a change of a controller does to the machines that it manages. It uses
// the advisories in internal/model/provider, which list the upgrades that are known to replace
// machines. It does no I/O and reads no clock.
package advisory

import (
	"crypto/sha256"
	"fmt"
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
	// recordedTo is To as approvals store it.
	recordedTo version.Version
	// Object is the manifest that changes, at Field. It is nil for a planned upgrade.
	Object *model.Object
	Field  model.Value
	// newBuild identifies the new image or version. It is empty if only settings change.
	newBuild string
	// mayKeepImage is true if the new build may be the old image under another name, as on a mirror.
	mayKeepImage bool
	// fork and formerFork name the GitHub owner of the new and the old build, if that is not the reviewed project.
	fork, formerFork string
	// editsOnlyRelease is true if a distribution gets another release, and its components keep their templates.
	editsOnlyRelease bool

	// settings are the controller's flags and environment variables after the change, by name.
	settings map[string]install.Setting
	// editedSettings names those that change, and uncompared those whose old or new value is unknown.
	editedSettings, uncompared []string
	// indirectValues are the new values of settings whose text stays the same, because it refers to a variable.
	indirectValues []string
	// configMaps are those from which Object takes variables, so that their edit may be the cause.
	configMaps []model.Reference

	// formerIdentity, if set, is what v0.11.0 stored in place of the result of identity.
	formerIdentity string

	// isBundled is true for a provider that a distribution such as k0rdent upgrades along with itself.
	isBundled bool
	// assumesDefaults is true if the base shows no earlier settings, so that Object was compared with the defaults.
	assumesDefaults bool
}

func (c Change) changesAnything() bool { return c.newBuild != "" || len(c.editedSettings) > 0 }

// comesFrom reports whether the edit of an object may be the cause of the change.
func (c Change) comesFrom(object model.Reference) bool {
	if c.Object == nil {
		return false
	}
	return c.Object.Reference() == object || slices.Contains(c.configMaps, object)
}

// Planned returns an upgrade that the user asks about, and that is in no manifest. From is zero if it is unknown.
func Planned(c *provider.Controller, running *install.Installation, from, to version.Version) Change {
	change := Change{Controller: c, From: from, To: to, recordedTo: to}
	if running != nil {
		change.settings = running.Settings
		change.fork, change.formerFork = running.Fork(), running.Fork()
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
		onlyOverridesImages := in.Form == install.ImageOverrides // a ConfigMap of the multicluster engine
		if in.Controller != c || onlyOverridesImages {
			continue
		}
		if found == nil || showsVersionBetter(in, found) {
			found = in
		}
	}
	return found
}

func showsVersionBetter(candidate, current *install.Installation) bool {
	if candidate.Version.IsZero() {
		return false
	}
	isDeployment := candidate.Form == install.Workload
	return isDeployment || current.Version.IsZero()
}

// String describes the change as a clause. It quotes no image and no setting, which may be secret.
func (c Change) String() string {
	name := c.Controller.Name
	switch {
	case !c.changesAnything():
		return name + " already runs " + c.To.String()
	case c.newBuild == "":
		return c.describeSettings(lists.Filter(c.editedSettings, c.Controller.HasAdvisoryFor)...)
	case c.To.IsZero(), version.SameText(c.From, c.To):
		return name + " gets another image"
	case c.From.IsZero():
		return name + " goes to " + c.To.String()
	}
	return name + " goes from " + c.From.String() + " to " + c.To.String()
}

// describeSettings describes the edit of settings as a clause. The names must be those of advisories,
// because other words of a command may be secret.
func (c Change) describeSettings(names ...string) string {
	if len(names) == 0 {
		return c.Controller.Name + " restarts with changed arguments"
	}
	return c.Controller.Name + " restarts with a change of " + strings.Join(names, " and ")
}

// identity returns the text that an approval stores for the upgrade, so that it does not cover another one. It
// depends on the new build, and on those edited settings that are known to replace machines.
func (c Change) identity() string {
	var settings []string
	for _, a := range c.Controller.Advisories {
		if a.Setting != "" && a.Setting != install.FeatureSet && slices.Contains(c.editedSettings, a.Setting) {
			settings = append(settings, a.Setting, c.settings[a.Setting].Text)
		}
	}
	// Earlier releases left out HyperShift's feature set. To keep their approvals valid, it counts only if
	// nothing else changes.
	nothingElseChanges := c.newBuild == "" && len(settings) == 0
	if nothingElseChanges && slices.Contains(c.editedSettings, install.FeatureSet) {
		settings = []string{install.FeatureSet, c.settings[install.FeatureSet].Text}
	}
	parts := slices.Concat([]string{c.newBuild}, settings, c.indirectValues)
	return fmt.Sprintf("%s %s %.8x", c.Controller.Name, c.recordedTo, sha256.Sum256([]byte(strings.Join(parts, "\x00"))))
}

// relevance says whether an advisory is about a change, whatever the pools are.
type relevance int

const (
	irrelevant relevance = iota
	// dependsOnRunningVersion means that the advisory applies if the unknown running version is in its range.
	dependsOnRunningVersion
	relevant
)

// relevance matches an advisory, which is either about a setting, or about the upgrades from a version in the
// range a.From to one in the ranges a.To.
func (c Change) relevance(a *provider.Advisory) relevance {
	switch {
	case a.Setting != "" && slices.Contains(c.editedSettings, a.Setting):
		return relevant
	case a.Setting != "":
		return irrelevant
	case c.newBuild == "": // the advisory is about a build, and only settings change
		return irrelevant
	case len(a.To) == 0: // it is about every new build
		return relevant
	case a.AlsoOnDowngrade && a.Affects(c.From) && a.From.Contains(c.To) && c.hasComparableVersions():
		return relevant
	case !a.Affects(c.To):
		return irrelevant
	case c.From.IsZero():
		return dependsOnRunningVersion
	case a.From.Contains(c.From):
		return relevant
	}
	return irrelevant
}

// hasComparableVersions is false if the change moves between HyperShift's own releases and a product's numbers.
func (c Change) hasComparableVersions() bool { return c.From.Major() == c.To.Major() }
