package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// ControlPlane is the observed control plane object of any provider that follows
// the contract. The zero value stands for "not known".
type ControlPlane struct {
	*model.Object
	// spec is the version asked for; lowest is the lowest that a member runs,
	// zero when none is reported.
	spec, lowest version.Version
	// members are the versions that members run.
	members []version.Version
	// reports is false for a manifest that no controller has seen: it has no
	// status to conclude anything from.
	reports bool
	// broken says why the webhook cannot tell what the control plane is at, for
	// which it refuses every new version; empty when it can.
	broken string
}

// newControlPlane reads the versions. Source: webhooks of Cluster API.
func newControlPlane(o *model.Object) ControlPlane {
	c := ControlPlane{Object: o, reports: !o.Rendered()}
	spec := o.Get("spec", "version")
	if !spec.Exists() && o.Kind == "RKE2ControlPlane" {
		spec = o.Get("spec", "agentConfig", "version") // before RKE2 had the contract field
	}
	if c.spec = observed(spec); c.spec.IsZero() && c.reports {
		c.broken = fmt.Sprintf("%s has no valid spec.version", c.name())
	}
	c.readMembers(o.Get("status", "versions").Items())
	if len(c.members) == 0 {
		if member := observed(o.Get("status", "version")); !member.IsZero() {
			c.members = append(c.members, member)
		}
	}
	c.lowest = version.Lowest(c.members...)
	return c
}

// readMembers takes the versions that members run. The contract demands them from
// the oldest to the newest, and the webhook takes no others.
func (c *ControlPlane) readMembers(list []model.Value) {
	for i, v := range list {
		text := v.Get("version").Text()
		member := observed(v.Get("version"))
		switch {
		case member.IsZero():
			c.broken = fmt.Sprintf("%s reports %q in status.versions, which is not a valid version", c.name(), text)
			continue
		case i > 0 && version.Older(member, observed(list[i-1].Get("version")), version.BuildTags):
			c.broken = fmt.Sprintf("%s reports status.versions out of order: %s after %s", c.name(), text, list[i-1].Get("version").Text())
		}
		c.members = append(c.members, member)
	}
}

// known reports whether the object and its version were found.
func (c ControlPlane) known() bool { return c.Object != nil && !c.spec.IsZero() }

// judged reports whether it can be told if the control plane is settled.
func (c ControlPlane) judged() bool { return c.known() || c.broken != "" }

// name for sentences.
func (c ControlPlane) name() string { return c.Kind + "/" + c.Name }

// unsettled says why the control plane does not run the wanted version, all of
// it; empty when it does. Source: webhooks of Cluster API.
func (c ControlPlane) unsettled(want version.Version) string {
	switch {
	case c.broken != "":
		return c.broken
	case !version.SamePrinted(c.spec, want):
		return fmt.Sprintf("the topology version %s has not reached %s yet, which is at %s", want, c.name(), c.spec)
	case len(c.members) == 0 && c.reports:
		return fmt.Sprintf("%s is still provisioning: it reports no version", c.name())
	}
	for _, m := range c.members {
		if order := version.Compare(c.spec, m, version.BuildTags); order == version.Greater || order == version.Unordered {
			return fmt.Sprintf("%s is still upgrading to %s: a member runs %s", c.name(), c.spec, m)
		}
	}
	return ""
}

// controlPlaneKind reports whether a kind is named like a control plane; a
// reference finds those with other names.
func controlPlaneKind(gk model.GroupKind) bool {
	return strings.HasSuffix(gk.Kind, "ControlPlane") && gk.Group != ""
}
