package flow

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// versionAliasTaint returns the inputs that change a group's launch template version, if the argument
// at path is an alias such as "$Latest". That looks constant. But a cloud may store the actual number
// (launchRef.Resolved), and then every apply sends the template's version of that moment.
func (n *Node) versionAliasTaint(path string) Taint {
	var t Taint
	for _, launchRef := range n.typeFacts.Launches {
		if !launchRef.Resolved || launchRef.Version != path || n.Ignores(path) {
			continue
		}
		sites := n.nonNullSites(path)
		for _, site := range sites {
			t = join(t, n.versionAliasTaintAt(launchRef, site))
		}
		if omittedMeansDefault := slices.Contains(launchRef.Moving, ""); omittedMeansDefault && len(sites) == 0 {
			t = join(t, n.templateAttributeTaint(launchRef.MovingAttribute).withStep(func() Step {
				return Step{Text: n.address + "." + path, Range: n.RangeOf(splitPath(path)[0])}
			}))
		}
	}
	return t
}

func (n *Node) versionAliasTaintAt(launchRef provider.LaunchReference, site argumentSite) Taint {
	var attribute string
	alias := textOf(site.likelyValue())
	switch {
	case alias == "": // The value is unknown.
		return Taint{}
	case slices.Contains(launchRef.Latest, alias):
		attribute = launchRef.LatestAttribute
	case slices.Contains(launchRef.Moving, alias): // an alias of the default version, such as "$Default"
		attribute = launchRef.MovingAttribute
	default:
		return Taint{}
	}
	// Someone else may add a version to the template too.
	t := n.newMovingTaint(Step{Text: "the template version " + alias, Range: site.expr.Range()})
	t = join(t, n.templateAttributeTaint(attribute))
	return t.atMost(site.blockExists).withStep(func() Step {
		return Step{Text: n.address + "." + launchRef.Version, Range: site.attribute.NameRange}
	})
}

// templateAttributeTaint returns the inputs that change an attribute of n's launch templates.
func (n *Node) templateAttributeTaint(attribute string) Taint {
	var t Taint
	templates, _ := n.Launches()
	for _, template := range templates {
		t = join(t, template.attribute(attribute).totalTaint())
	}
	return t
}
