package evaluate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// accountForUnits returns an entry for each changed unit. A unit with parts that could not be rendered
// gets the strictest disposition of those gaps. Any other is Evaluated, since its objects are compared.
func accountForUnits(change *pipeline.Change, gaps []Gap) []Change {
	var out []Change
	listed := unitSet{}
	relevant := lists.Filter(gaps, func(g Gap) bool { return g.Changed || g.Blocks() })
	for _, unitGaps := range lists.GroupBy(relevant, func(g Gap) *target.Unit { return g.Unit }) {
		g := strictest(unitGaps)
		// A unit is listed once for both sides, unless the second side needs an approval.
		if u := g.Unit; !listed[u.OtherSide] || g.Blocks() {
			out = append(out, unitChange(g))
			listed[u] = true
		}
	}

	if !change.HasBase() || change.BaseIsPlain() {
		return joinClassEdits(out, gaps, change.Units)
	}
	// The remaining changed units were rendered completely.
	for _, u := range target.DeliveredUnits(change.Units.Head) {
		if !isControllerManaged(u) {
			continue
		}
		if listed[u] || listed[u.OtherSide] {
			continue
		}
		if u.SelectedOnEitherSide() && u.Changed() {
			out = append(out, unitChange(Gap{Gap: render.Gap{Position: u.Position()}, Unit: u, Disposition: Evaluated, Why: "its objects are compared"}))
		}
	}
	return joinClassEdits(out, gaps, change.Units)
}

// strictest returns the first of the gaps with the lowest disposition. Unaccounted is the lowest of all.
func strictest(gaps []Gap) Gap {
	return slices.MinFunc(gaps, func(a, b Gap) int { return cmp.Compare(a.Disposition, b.Disposition) })
}

// unitChange returns the entry of a unit for one of its gaps. If that fails the gate, the entry gets a
// subject to approve.
func unitChange(g Gap) Change {
	u := g.Unit
	c := Change{
		Type: Unit, Kind: u.Kind, Namespace: u.Namespace, Name: cmp.Or(u.Name, g.File), Target: u.Environment,
		Disposition: g.Disposition, Reason: g.Why, Position: g.Position,
	}
	if !g.Blocks() {
		return c
	}
	c.needed = &neededApproval{request: approvalRequest{
		Kind: c.Kind, Namespace: c.Namespace, Name: c.Name, Target: c.Target,
		Message: g.Message, How: g.Advice.Text(), Digest: g.approvalDigest, Position: g.Position,
	}}
	c.needed.formerDigests = digestsBeforeVariants(g)
	if isControllerManaged(u) {
		c.needed.request.Object = u.Definition.Object
		c.needed.request.Folder = pipeline.ClusterOfDefinition(u).Name()
	} else {
		c.Note = c.needed.note()
	}
	if !g.Changed {
		c.Reason = "it may contain Clusters that use a ClusterClass which this change edits, and was not rendered: " + g.Reason
	}
	return c
}

// joinClassEdits handles the edit of a ClusterClass in a repository with several unchanged HelmReleases
// whose charts were not fetched. Each may contain Clusters of that class, and so fails the gate. The user
// should not have to approve them one by one, so their subjects become a single one that names the class.
// Approvals of all the units, as earlier releases wrote them, also count.
func joinClassEdits(changes []Change, gaps []Gap, units *target.Comparison) []Change {
	var edits []pipeline.ClassEdit
	digestsOfUnchanged := map[string]bool{}
	for _, g := range gaps {
		if g.Blocks() && !g.Changed {
			edits = append(edits, g.classEdits...)
			digestsOfUnchanged[g.approvalDigest] = true
		}
	}

	var affectedUnits []*Change
	for i := range changes {
		if c := &changes[i]; c.needed != nil && digestsOfUnchanged[c.needed.request.Digest] {
			affectedUnits = append(affectedUnits, c)
		}
	}
	if len(affectedUnits) < 2 {
		return changes
	}

	class := edits[0].Object
	how := "run with --fetch, use --unrelated to name those that create no machines, or " + reviewAdvice
	if !slices.ContainsFunc(gaps, func(g Gap) bool { return digestsOfUnchanged[g.approvalDigest] && g.Advice.MayBeUnrelated }) {
		how = "run with --fetch, or " + reviewAdvice
	}
	names := lists.Map(affectedUnits, func(c *Change) string { return c.Title() })
	joined := &neededApproval{request: approvalRequest{
		Kind: class.Kind, Namespace: class.Namespace, Name: class.Name, Target: units.ReportedKey(edits[0].Target).Folder,
		Object: class, Position: class.At(class.Get("spec")),
		Message: fmt.Sprintf("%s %s changes, and Clusters that use it may be defined in %s, which were not rendered", class.Kind, class.Name, lists.JoinAtMost(names, 3)),
		How:     how,
	}}

	// Every unit keeps its entry in the report, but only the first has a subject: the joined one.
	for _, c := range affectedUnits {
		joined.coveredBy = append(joined.coveredBy, c.needed.request)
		c.needed = nil
	}
	joined.request.Digest = manifest.Hash(lists.SortedUnique(lists.Map(joined.coveredBy, func(u approvalRequest) string { return u.Digest }))...)
	affectedUnits[0].needed = joined
	return changes
}
