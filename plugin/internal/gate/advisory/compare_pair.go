package advisory

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// compare returns what differs between a controller's old and desired installation. An installation is any object
// that decides how the controller runs, such as its Deployment, an installer Job, or a ControlPlaneProvider.
// Its Build lists the fields that choose the image or version, the main one first.
func (p pair) compare() Change {
	c := Change{
		Controller: p.desired.Controller, From: p.old.Version, To: p.desired.Version, Object: p.desired.Object,
		recordedTo: p.desired.RecordedVersion(), mayKeepImage: p.desired.MayKeepImageOf(p.old),
		settings: p.settings, configMaps: p.configMaps, assumesDefaults: p.assumesDefaults,
		fork: p.desired.Fork(), formerFork: p.old.Fork(), editsOnlyRelease: p.desired.HasTemplatesOf(p.old),
	}
	if isRunning := p.old.Form == install.Workload && !p.old.Object.Rendered(); isRunning && c.fork == "" {
		c.formerFork = "" // A webhook may have moved the running image to a mirror on GitHub.
	}
	switch {
	case p.old.Object.Kind == p.desired.Object.Kind:
		p.compareSameKind(&c)
	case p.old.SetsContainer() && p.desired.SetsContainer():
		// These are, for example, a Job and the Deployment that it generates.
		p.compareImages(&c)
		p.compareAdvisorySettings(&c)
	case c.To.IsZero() || !version.SameRelease(c.From, c.To): // only their versions can be compared
		c.recordBuild(p.desired, p.desired.Build[0])
	}

	// A finding needs a line to point at, even if the edit removes a field.
	if !c.Field.Exists() {
		c.Field = c.Object.Get("spec")
	}
	if !c.Field.Exists() {
		c.Field = c.Object.Get("metadata", "name")
	}
	return c
}

// compareSameKind compares two objects of one kind field by field. Each field has its Text as written, its
// Value after resolving variables and normalizing, and its place At in the manifest.
func (p pair) compareSameKind(c *Change) {
	// The Cluster API Operator fills in the version and defaults of a live provider object, so a manifest that
	// omits them changes nothing.
	oldIsLive := !p.old.Object.Rendered()
	oldHasDefaults := oldIsLive && p.old.Form == install.ProviderObject
	for i, field := range p.desired.Build {
		leftToOperator := oldHasDefaults && !field.At.Exists()
		if field.Text != p.old.Build[i].Text && !leftToOperator {
			c.recordBuild(p.desired, field)
			break
		}
	}

	p.compareAllSettings(c, oldHasDefaults)
}

// compareAllSettings records the flags and environment variables that differ.
func (p pair) compareAllSettings(c *Change, oldHasDefaults bool) {
	names := slices.AppendSeq(slices.Collect(maps.Keys(p.old.Settings)), maps.Keys(p.desired.Settings))
	for _, name := range lists.SortedUnique(names) {
		old, inOld := p.old.Settings[name]
		desired, inDesired := p.desired.Settings[name]
		isKnownToReplaceMachines := c.Controller.HasAdvisoryFor(name)
		switch {
		case !inDesired && oldHasDefaults: // the operator fills it in again
		case old.Value != desired.Value:
			c.recordSetting(name, desired)
			// An approval covers the text. If only a variable in it changes, it must cover the value too.
			if old.Text == desired.Text && isKnownToReplaceMachines {
				c.indirectValues = append(c.indirectValues, desired.Value)
			}
		case isKnownToReplaceMachines: // Only its value counts, so empty is the same as absent.
		case inOld != inDesired: // A flag without a value is added or removed.
			c.recordSetting(name, desired)
		}
	}
}

func (p pair) compareImages(c *Change) {
	if p.desired.Form == install.InstallFlags {
		return // this ConfigMap has only flags
	}
	was, is := p.old.Build[0], p.desired.Build[0]
	switch {
	case is.Text == "": // a ConfigMap that overrides only other images
	case !was.IsResolved() || !is.IsResolved():
		c.uncompared = append(c.uncompared, "the image")
	case was.Value != is.Value:
		c.recordBuild(p.desired, is)
	}
}

// compareAdvisorySettings compares the settings that are known to replace machines. Objects of different kinds
// have no others in common.
func (p pair) compareAdvisorySettings(c *Change) {
	if p.desired.Form == install.ImageOverrides {
		return // this ConfigMap has only images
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

// recordBuild records that the controller gets another image or version.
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
