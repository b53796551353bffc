package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// templateUse is a scaling group's reference to a launch template that has versions:
//
//	launch_template {
//	  id      = aws_launch_template.l.id
//	  version = "$Latest"
//	}
//
// Each update of the template adds a version. New instances get the new user data only if the group
// selects that version.
type templateUse struct {
	group, template *Node
	// syntax holds the names of the arguments, attributes and aliases for the group's resource type.
	syntax provider.LaunchReference
}

// versionChoice says whether a group selects the newest version of its launch template.
type versionChoice struct {
	isNewest Certainty
	// whyStale and at are the reason and its position, if isNewest is No.
	whyStale string
	at       hcl.Range
}

func (u templateUse) selectedVersion() versionChoice {
	versionArgument := u.syntax.Version
	sites := u.group.nonNullSites(versionArgument)
	if len(sites) == 0 {
		return u.defaultVersion("the default version", u.group.RangeOf(splitPath(versionArgument)[0]))
	}
	site := sites[0]
	if v := site.likelyValue(); v.IsWhollyKnown() {
		return u.constantVersion(textOf(v), site.attribute.NameRange)
	}
	return u.versionFromAttribute(site)
}

// constantVersion handles an alias such as "$Latest" or "$Default", or a number.
func (u templateUse) constantVersion(version string, at hcl.Range) versionChoice {
	cloudStoresAliasAsNumber := u.syntax.Resolved
	newestAliases, defaultAliases := u.syntax.Latest, u.syntax.Moving
	switch {
	case cloudStoresAliasAsNumber && u.group.newMembersIgnore(u.syntax.Version):
		return u.ignoredVersion()
	case slices.Contains(newestAliases, version):
		return versionChoice{isNewest: Yes}
	case slices.Contains(defaultAliases, version):
		return u.defaultVersion("version "+version, at)
	}
	return versionChoice{isNewest: No, whyStale: u.group.address + " stays at version " + version + " of " + u.template.address, at: at}
}

func (u templateUse) ignoredVersion() versionChoice {
	why := u.group.address + "." + u.syntax.Version + " is listed in ignore_changes"
	return versionChoice{isNewest: No, whyStale: why, at: u.group.ignoreChangesRange()}
}

// versionFromAttribute handles a reference to the template's latest_version or default_version.
func (u templateUse) versionFromAttribute(site argumentSite) versionChoice {
	newestAttribute, defaultAttribute := u.syntax.LatestAttribute, u.syntax.MovingAttribute
	for _, read := range site.taints().copiedFrom {
		if read.node != u.template {
			continue
		}
		if u.group.newMembersIgnore(u.syntax.Version) {
			return u.ignoredVersion() // Unlike an alias, the attribute is a number that has to be updated.
		}
		switch read.Attribute {
		case newestAttribute:
			return versionChoice{isNewest: Yes}
		case defaultAttribute:
			return u.defaultVersion("the default version", site.attribute.NameRange)
		}
	}
	return versionChoice{isNewest: Maybe}
}

// defaultVersion handles a group that uses the template's default version. That is the newest one if
// the template has update_default_version = true, and may be if it sets default_version to an unknown
// value.
func (u templateUse) defaultVersion(versionText string, at hcl.Range) versionChoice {
	updateDefaultArgument, defaultArgument := u.syntax.Moves, u.syntax.MovingAttribute
	isNewest := No
	for _, site := range u.template.nonNullSites(updateDefaultArgument) {
		if v := site.likelyValue(); !v.IsWhollyKnown() {
			isNewest = max(isNewest, Maybe)
		} else if textOf(v) == "true" {
			isNewest = Yes
		}
	}
	for _, site := range u.template.nonNullSites(defaultArgument) {
		if !site.likelyValue().IsWhollyKnown() {
			isNewest = max(isNewest, Maybe)
		}
	}
	if isNewest != No {
		return versionChoice{isNewest: isNewest}
	}
	why := u.group.address + " uses " + versionText + " of " + u.template.address + ", and that version is never updated (" + updateDefaultArgument + " is not true)"
	return versionChoice{isNewest: No, whyStale: why, at: at}
}
