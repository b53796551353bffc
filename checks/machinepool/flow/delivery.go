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

// deliveryToMembers looks for the input in the user data of a group and of its launch templates.
func (n *Node) deliveryToMembers(inputBit inputSet) delivery {
	if !n.hasVerifiedTypeFacts() {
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

// hasVerifiedTypeFacts reports whether typeFacts is known to hold for this version of the provider. It says
// which arguments of the resource type are user data (Payloads), and which name a launch template (Launches).
func (n *Node) hasVerifiedTypeFacts() bool { return n.factsCertainty == Yes }

// deliveryByUserData looks for the input in each user data argument of one resource.
func (n *Node) deliveryByUserData(inputBit inputSet) delivery {
	var best delivery
	for _, userData := range n.typeFacts.Payloads {
		best = betterDelivery(best, n.deliveryByArgument(userData.Argument, inputBit))
	}
	return best
}

func (n *Node) deliveryByArgument(argument string, inputBit inputSet) delivery {
	written := n.Written(argument)
	applied := n.Argument(argument) // without what ignore_changes hides
	if n.Ignores(argument) {
		applied = Taint{} // The argument may be a key of a computed map, whose keys are not told apart.
	}
	if n.typeFacts.Kind == provider.Machine {
		applied = written // A new machine is created from the current configuration.
	}
	if applied.payloadEncodings == Hashed {
		return delivery{Certainty: No} // A machine cannot use a digest of the value.
	}

	isIgnored := written.certainty(inputBit) != No && applied.certainty(inputBit) == No
	if !isIgnored {
		return delivery{Certainty: applied.certainty(inputBit), dependencyPath: applied.dependencyPath}
	}
	// ignore_changes has no effect if the same change also replaces the resource.
	if replaced := intersect(n.Replacement(), written).certainty(inputBit); replaced != No {
		return delivery{Certainty: replaced, dependencyPath: written.dependencyPath}
	}
	return n.staleByIgnoreChanges(argument, written.dependencyPath)
}

func (n *Node) staleByIgnoreChanges(argument string, dependencyPath *stepChain) delivery {
	why := n.address + "." + argument + " is listed in ignore_changes"
	return delivery{Certainty: No, whyStale: why, at: n.ignoreChangesRange(), dependencyPath: dependencyPath}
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

// deliveryByLaunchTemplate looks for the input in the launch templates that the argument at path
// refers to.
func (n *Node) deliveryByLaunchTemplate(launchRef provider.LaunchReference, path string, inputBit inputSet) delivery {
	var out delivery
	for _, assignment := range n.nonNullSites(path) {
		templates := launchTargets(assignment.taints())
		if len(templates) == 0 {
			// The template is not managed by this module, or is of an unknown type.
			out = betterDelivery(out, delivery{Certainty: Maybe})
		}
		for _, template := range templates {
			inTemplate := template.deliveryByUserData(inputBit)
			if !template.hasVerifiedTypeFacts() {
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

// limitByTemplateVersion lowers the certainty of inTemplate, the delivery in the launch template,
// unless the group certainly uses the newest version of that template.
func (n *Node) limitByTemplateVersion(launchRef provider.LaunchReference, path string, template *Node, inTemplate delivery) delivery {
	if launchRef.Version == "" {
		if n.newMembersIgnore(path) {
			return n.staleByIgnoreChanges(path, inTemplate.dependencyPath)
		}
		return inTemplate
	}
	version := templateUse{group: n, template: template, syntax: launchRef}.selectedVersion()
	if version.isNewest == No {
		return delivery{Certainty: No, whyStale: version.whyStale, at: version.at, dependencyPath: inTemplate.dependencyPath}
	}
	inTemplate.Certainty = min(inTemplate.Certainty, version.isNewest)
	return inTemplate
}
