package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// followEvidence switches to the profile without pins if the release of the controller or
// the CRD shows that none holds. The plan then upgrades pinned pools like any other.
func (c *Change) followEvidence() {
	if c.release.HoldsNoPin() || c.crdLacksPins() {
		c.Profile = Released
	}
}

// crdLacksPins reports whether the CRD drops a pin that is written, or has the field nowhere.
func (c *Change) crdLacksPins() bool {
	lacks := func(lane plan.Lane) bool { return c.servesPin(lane) == servedNo }
	if lacks(MachineDeployment) && lacks(MachinePool) {
		return true
	}
	return slices.ContainsFunc(c.New.entries, func(e *Entry) bool { return e.pin.set() && lacks(e.lane) })
}

// pinFate is what becomes of a pin that is written.
type pinFate int

const (
	// pinHolds is assumed unless something speaks against it.
	pinHolds pinFate = iota
	// pinDropped means that the API has no such field.
	pinDropped
	// pinIgnored means that the API stores the pin, and the controller does not read it.
	pinIgnored
)

// fateOf tells what becomes of the pin of a pool. The clause says who does that.
func (c *Change) fateOf(p *Pool) (fate pinFate, clause string) {
	served := c.servesPin(p.Lane)
	switch {
	case c.Profile != Released, p.New == nil, !p.New.pin.set():
		return pinHolds, ""
	case served == servedNo:
		return pinDropped, "the CRD of " + c.New.APIVersion + " has no field for pins"
	case served == servedUnknown && c.release.LacksPinField():
		return pinDropped, c.release.String() + " has no field for pins"
	case c.release.HoldsNoPin():
		return pinIgnored, c.release.String() + " does not act on pins"
	case c.crdLacksPins():
		return pinIgnored, "the CRD lacks the field for other pools, so no pin is taken to hold"
	case served == servedYes, !c.release.Version.IsZero():
		return pinIgnored, "the profile released says that Cluster API does not act on pins"
	}
	return pinDropped, "the profile released says that Cluster API has no pins"
}

// insteadOfPin says how annotations achieve what a pin was meant to.
func (c *Change) insteadOfPin(p *Pool) string {
	pin := p.New.pin.Version
	if pin.IsZero() || !version.Newer(pin, c.To(), version.BuildTags) {
		return "remove the pin; to hold the pool during an upgrade, annotate its entry with " + deferAnnotation
	}
	others := c.named(func(other *Pool) bool {
		return other.kept() && !version.Newer(other.New.pin.Version, c.To(), version.BuildTags)
	})
	if len(others) == 0 {
		return "remove the pin, and set topology.version to " + pin.String()
	}
	return "remove the pin; to upgrade this pool first, annotate " + names(others) + " with " + deferAnnotation + " and set topology.version to " + pin.String()
}

var fieldNotServed = Rule{Meta: model.Meta{
	ID: fieldNotServedID, Severity: model.Error,
	Title: "This Cluster API has no field for the pin",
	Why: "Releases before v1.15 have no worker version pins. The API server refuses the Cluster under strict validation or server-side apply, and otherwise drops the pin silently. " +
		"The verdict counts the second case: the pool is upgraded with its Cluster. The CRD, the version of the controller or --profile released shows that the field is missing.",
	Fix:    "Remove the pin, and hold the pool with the annotation " + deferAnnotation + ".",
	Source: "API types of Cluster API v1.14.2",
	Fails:  update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), coreProviderYAML("v1.14.2")),
	Passes: update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), crdYAML("version: {type: string}")),
}, Check: func(c *Change, out *model.Sink) {
	for _, p := range c.Pools {
		if fate, clause := c.fateOf(p); fate == pinDropped {
			f := c.findPin(p, "%s: either the Cluster is refused, or the pin of %s is dropped and the pool follows the topology version", clause, p)
			out.Report(fix(f, "%s", c.insteadOfPin(p)))
		}
	}
	unsure := func(p *Pool) bool { return p.pinned() && c.servesPin(p.Lane) == servedUnknown }
	if c.Kind != Unchanged && slices.ContainsFunc(c.Pools, unsure) {
		out.Skip(c.lacks(noSchema, "add the CRD "+crdName+" to --base, or use --base live",
			"it is unknown whether the CRD of %s keeps spec.topology.workers.*.version", c.New.APIVersion))
	}
}}

const fieldNotServedID = "pin/field-not-served"

var pinNotImplemented = Rule{Meta: model.Meta{
	ID: "pin/not-implemented", Severity: model.Warning,
	Title: "Cluster API accepts a pin but ignores it",
	Why: "v1.15.0-rc.0 has the version field of workers and validates it, but its controller does not read it: the verdict upgrades a pinned pool with its Cluster. " +
		"All of v1.15 counts like that candidate until a release is shown to hold pins.",
	Fix:    "Hold the pool with the annotation " + deferAnnotation + " instead.",
	Source: "Cluster API migration guide v1.14 to v1.15, at 0d4c4611; release notes of v1.15.0-rc.0",
	Fails:  update(cluster("v1.32.1", "md-0@v1.31.4"), cluster("v1.31.4", "md-0@v1.31.4"), coreProviderYAML("v1.15.0-rc.0")),
	Passes: update(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0"), coreProviderYAML("v1.15.0-rc.0")),
}, Check: func(c *Change, out *model.Sink) {
	for _, p := range c.Pools {
		if fate, clause := c.fateOf(p); fate == pinIgnored {
			out.Report(fix(c.findPin(p, "%s: %s follows the topology version despite its pin", clause, p), "%s", c.insteadOfPin(p)))
		}
	}
}}

func coreProviderYAML(release string) string {
	return model.ExampleObject("clusterctl.cluster.x-k8s.io/v1alpha3", "Provider", "cluster-api", "version: "+release+"\n")
}
