package topology

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// ControlPlane is the existing control plane object, of any provider that follows the contract. The
// zero value means that it is unknown.
type ControlPlane struct {
	*model.Object
	// lowestRunning is the lowest of memberVersions, or zero.
	desiredVersion, lowestRunning version.Version
	// memberVersions are the versions that the control plane's machines run.
	memberVersions []version.Version
	// hasStatus is false for a manifest that no controller has seen.
	hasStatus bool
	// versionProblem, if set, says why the webhook cannot determine the control plane's version. It
	// then refuses every new version.
	versionProblem string
	// hasUnreadableVersion is true if that problem is a missing or invalid version, which no upgrade ends.
	hasUnreadableVersion bool
}

// newControlPlane reads the versions as Cluster API's webhook does.
func newControlPlane(o *model.Object) ControlPlane {
	c := ControlPlane{Object: o, hasStatus: !o.Rendered()}
	spec := o.Get("spec", "version")
	if !spec.Exists() && o.Kind == "RKE2ControlPlane" {
		spec = o.Get("spec", "agentConfig", "version") // before RKE2 had the contract field
	}
	c.desiredVersion = parseVersion(spec)
	if c.desiredVersion.IsZero() && c.hasStatus {
		c.versionProblem = fmt.Sprintf("%s has no valid spec.version", c.displayName())
		c.hasUnreadableVersion = true
	}

	c.readMemberVersions(o.Get("status", "versions").Items())
	if len(c.memberVersions) == 0 {
		if member := parseVersion(o.Get("status", "version")); !member.IsZero() {
			c.memberVersions = append(c.memberVersions, member)
		}
	}
	c.lowestRunning = version.Lowest(c.memberVersions...)
	return c
}

// readMemberVersions reads status.versions. The webhook requires them to be ordered from oldest to newest.
func (c *ControlPlane) readMemberVersions(list []model.Value) {
	for i, v := range list {
		text := v.Get("version").Text()
		member := parseVersion(v.Get("version"))
		switch {
		case member.IsZero():
			c.versionProblem = fmt.Sprintf("%s reports %q in status.versions, which is not a valid version", c.displayName(), text)
			c.hasUnreadableVersion = true
			continue
		case i > 0 && version.Older(member, parseVersion(list[i-1].Get("version")), version.BuildTags):
			c.versionProblem = fmt.Sprintf("%s is running mixed versions, and lists %s after the newer %s in status.versions, an order that Cluster API refuses", c.displayName(), text, list[i-1].Get("version").Text())
		}
		c.memberVersions = append(c.memberVersions, member)
	}
}

// isKnown reports whether the object and its version were found.
func (c ControlPlane) isKnown() bool { return c.Object != nil && !c.desiredVersion.IsZero() }

func (c ControlPlane) canCheckStability() bool { return c.isKnown() || c.versionProblem != "" }

func (c ControlPlane) displayName() string { return c.Kind + "/" + c.Name }

// whyNotRunning says why the control plane does not fully run a version, or returns "". It follows Cluster
// API's webhook.
func (c ControlPlane) whyNotRunning(want version.Version) string {
	switch {
	case c.versionProblem != "":
		return c.versionProblem
	case !version.SameNormalForm(c.desiredVersion, want):
		return fmt.Sprintf("%s is at %s, and has not reached the Cluster's current version %s yet", c.displayName(), c.desiredVersion, want)
	case len(c.memberVersions) == 0 && c.hasStatus:
		return fmt.Sprintf("%s is still provisioning, and reports no version yet", c.displayName())
	}
	for _, m := range c.memberVersions {
		if order := version.Compare(c.desiredVersion, m, version.BuildTags); order == version.Greater || order == version.Unordered {
			return fmt.Sprintf("%s is still upgrading to %s, and one of its machines runs %s", c.displayName(), c.desiredVersion, m)
		}
	}
	return ""
}

// isControlPlaneKind reports whether a kind is named like a control plane. Others are found only
// through controlPlaneRef.
func isControlPlaneKind(gk model.GroupKind) bool {
	return kinds.NamedLikeControlPlane(gk.Kind) && gk.Group != ""
}
