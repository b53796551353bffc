package evaluate

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// joinClassEdits handles the edit of a ClusterClass in a repository with several unchanged HelmReleases
// whose charts were not fetched. Each may contain Clusters of that class, and so fails the gate. The user
// should not have to approve them one by one, so their requests become a single one that names the class.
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

	// Every unit keeps its entry in the report, but only the first needs an approval: the joined one.
	for _, c := range affectedUnits {
		joined.coveredBy = append(joined.coveredBy, c.needed.request)
		c.needed = nil
	}
	joined.request.Digest = manifest.Hash(lists.SortedUnique(lists.Map(joined.coveredBy, func(u approvalRequest) string { return u.Digest }))...)
	affectedUnits[0].needed = joined
	return changes
}
