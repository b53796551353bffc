package explainrun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// partNotFound returns the error for a missing Machine, Node or Secret, with what the user may have meant.
func partNotFound(req *Request, s *model.Snapshot, part poolname.Part) error {
	where, hint := placeSearchedFor(req, part)

	matching := lists.Filter(objectsNaming(s, part), part.Matches)
	namespaces := lists.SortedUnique(lists.Map(matching, func(o *model.Object) string { return o.Namespace }))
	wanted := cmp.Or(part.Namespace, req.Selection.Namespace)
	switch similar := similarNodes(s, part); {
	case len(matching) > 0 && wanted != "" && !slices.Contains(namespaces, wanted):
		where, hint = "in namespace "+wanted, ": it is in "+namespaceList(namespaces)
	case len(matching) == 0 && len(similar) > 0:
		hint = ": " + suggestNodes(similar)
	case part.Kind == poolname.Node: // The Node itself may well be in the input.
		where = "in the status.nodeRef of any selected Machine " + where
	}
	return fmt.Errorf("%s %q not found %s%s%s", strings.ToLower(part.Kind), part.Name, where, hint, refusalHint(s))
}

// placeSearchedFor completes "not found" for a Machine or Secret. The hint says how to search more widely.
func placeSearchedFor(req *Request, part poolname.Part) (where, hint string) {
	switch {
	case !req.readsCluster():
		return "in the input", ""
	case part.Namespace != "":
		return "in namespace " + part.Namespace + " of the cluster", ""
	case req.Selection.AllNamespaces:
		return "in the cluster", ""
	case req.Selection.Namespace != "":
		return "in namespace " + req.Selection.Namespace + " of the cluster", ": search all namespaces with -A"
	}
	return "in the current namespace of the cluster", ": give its namespace with -n, or search all with -A"
}

// objectsNaming returns the objects in which the name of a part can be found.
func objectsNaming(s *model.Snapshot, part poolname.Part) []*model.Object {
	if part.Kind == poolname.Node {
		return slices.Concat(s.List(machineKind, ""), s.List(model.MachinePoolKind, ""))
	}
	return s.List(kindOfPart(part), "")
}

func similarNodes(s *model.Snapshot, part poolname.Part) []string {
	return lists.SortedUnique(lists.FlatMap(objectsNaming(s, part), part.SimilarNodes))
}

func suggestNodes(names []string) string {
	const maxNodes = 3
	return "did you mean node/" + strings.Join(names[:min(len(names), maxNodes)], " or node/") + "?"
}
