package flow

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// delivery says whether new members of a scaling group get the current value of a tracked input in
// their user data. No has two meanings:
//
//	whyStale is empty   The input is not in the user data at all.
//	whyStale is set     It is, but members keep getting an old value, as with ignore_changes = [user_data]
//	                    or with a group that stays at version = "3" of its launch template.
type delivery struct {
	Certainty
	// whyStale explains why members keep getting an old value, and at is its position.
	whyStale       string
	at             hcl.Range
	dependencyPath *stepChain
}

// betterDelivery returns the more certain delivery or, if they are equal, one that has an explanation.
func betterDelivery(a, b delivery) delivery {
	onlyBExplains := a.whyStale == "" && b.whyStale != ""
	if b.Certainty > a.Certainty || b.Certainty == a.Certainty && onlyBExplains {
		return b
	}
	return a
}

// deliveryToMembers looks for the source in the user data of a group and of its launch templates.
func (n *Node) deliveryToMembers(inputBit inputSet) delivery {
	if n.factsCertainty != Yes {
		return delivery{Certainty: Maybe}
	}
	out := n.deliveryByUserData(inputBit)
	for _, launchRef := range n.typeFacts.Launches {
		for _, path := range launchRef.Arguments {
			out = betterDelivery(out, n.deliveryByLaunchTemplate(launchRef, path, inputBit))
		}
	}
	return out
}

// deliveryByUserData looks for the source in the user data of one resource. The written argument is as
// in the module, and the effective one lacks what ignore_changes hides.
func (n *Node) deliveryByUserData(inputBit inputSet) delivery {
	var out delivery
	for _, payload := range n.typeFacts.Payloads {
		written := taintAtPath(n.writtenArguments(), payload.Argument)
		effective := n.Argument(payload.Argument)
		if n.typeFacts.Kind == provider.Machine {
			effective = written // A new machine is created from the current configuration.
		}
		if effective.payloadEncodings == Hashed {
			continue // A machine cannot use a digest of the value.
		}
		found := delivery{Certainty: effective.certainty(inputBit), dependencyPath: effective.dependencyPath}
		// If only the written argument has the source, ignore_changes keeps the old value, unless the
		// same change also replaces the resource.
		if written.certainty(inputBit) > found.Certainty && found.Certainty == No {
			found = delivery{whyStale: n.address + "." + payload.Argument + " is listed in ignore_changes", at: n.ignoreChangesRange(), dependencyPath: written.dependencyPath}
			if c := intersect(n.Replacement(), written).certainty(inputBit); c != No {
				found = delivery{Certainty: c, dependencyPath: written.dependencyPath}
			}
		}
		out = betterDelivery(out, found)
	}
	return out
}

// newMembersIgnore reports whether ignore_changes hides an argument's changes from a group's new
// members.
func (n *Node) newMembersIgnore(path string) bool {
	return n.typeFacts.Kind != provider.Machine && n.Ignores(path)
}

func (n *Node) ignoreChangesRange() hcl.Range {
	if a := n.resource.Lifecycle.IgnoreAttribute; a != nil {
		return a.NameRange
	}
	return n.resource.Block.DefRange()
}

// deliveryByLaunchTemplate looks for the source in the launch templates that the argument at path
// refers to.
func (n *Node) deliveryByLaunchTemplate(launchRef provider.LaunchReference, path string, inputBit inputSet) delivery {
	var out delivery
	for _, site := range n.nonNullSites(path) {
		v := site.taints()
		targets := launchTargets(v)
		if len(targets) == 0 {
			// The template is not managed by this module, or is of an unknown type.
			out = betterDelivery(out, delivery{Certainty: Maybe})
		}
		for _, template := range targets {
			inTemplate := template.deliveryByUserData(inputBit)
			if template.factsCertainty != Yes {
				inTemplate = delivery{Certainty: Maybe}
			}
			if inTemplate.Certainty != No {
				inTemplate = n.limitByTemplateVersion(launchRef, path, template, inTemplate)
			}
			out = betterDelivery(out, inTemplate)
		}
	}
	return out
}

// launchTargets returns the launch templates that v is an attribute of. It returns nil if v may also
// come from any other resource.
func launchTargets(v *Value) []*Node {
	var out []*Node
	for _, o := range v.copiedFrom {
		if o.node.typeFacts == nil || o.node.typeFacts.Kind != provider.Launch {
			return nil
		}
		out = append(out, o.node)
	}
	return out
}

// limitByTemplateVersion lowers the certainty of inTemplate, the delivery in the launch template
// target, unless the group certainly uses the newest version of that template.
func (n *Node) limitByTemplateVersion(launchRef provider.LaunchReference, path string, target *Node, inTemplate delivery) delivery {
	if launchRef.Version == "" {
		if n.newMembersIgnore(path) {
			return delivery{whyStale: n.address + "." + path + " is listed in ignore_changes", at: n.ignoreChangesRange(), dependencyPath: inTemplate.dependencyPath}
		}
		return inTemplate
	}
	version := templateUse{group: n, template: target, syntax: launchRef}.selectedVersion()
	if version.isNewest == No {
		return delivery{whyStale: version.whyStale, at: version.at, dependencyPath: inTemplate.dependencyPath}
	}
	inTemplate.Certainty = min(inTemplate.Certainty, version.isNewest)
	return inTemplate
}
