package advisory

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// NewerControllers returns one note if the objects install controllers that are newer than their last reviewed
// release, because a newer controller may compare other fields than the rules assume. A controller counts only if
// it manages one of poolKinds, which is called only if there is a newer controller.
//
// The note leaves out the controllers that are named in except.
func NewerControllers(objects []*model.Object, poolKinds func() []string, except []string) []model.NotEvaluated {
	newer := lists.Filter(installations(objects), func(in *install.Installation) bool {
		return isNewerThanReviewed(in) && !slices.Contains(except, in.Controller.Name)
	})
	if len(newer) == 0 {
		return nil
	}

	kinds := poolKinds()
	clauses := lists.SortedUnique(lists.FilterMap(newer, func(in *install.Installation) (string, bool) {
		c := in.Controller
		return c.Name + " " + in.Version.String() + " behaves like " + c.Reviewed, c.ManagesAny(kinds)
	}))
	if len(clauses) == 0 {
		return nil
	}
	return []model.NotEvaluated{{
		ID:      install.ReleaseEvidence,
		Because: "the input has a controller that is newer than the plugin knows, so the answers assume that " + strings.Join(clauses, ", and that "),
		How:     "upgrade the plugin, or read the controller's release notes",
	}}
}

func isNewerThanReviewed(in *install.Installation) bool {
	hasProductNumber := in.Controller.Name == install.HyperShift && nodepool.GenerationOfRelease(in.Version) == nodepool.GenerationUnknown
	isDistribution := len(in.Controller.Bundles) > 0 // No answer rests on how it behaves.
	return in.Controller.IsUnreviewed(in.Version) && !hasProductNumber && !isDistribution
}

// KindsOfPools lists the kinds of some pools and of the objects that they refer to. A Cluster stands for the pools
// of its topology, whose kinds its ClusterClass names.
func KindsOfPools(pools []*model.Object, s *model.Snapshot) []string {
	var kinds []string
	classes := map[model.Reference]bool{}
	for _, o := range pools {
		kinds = append(append(kinds, o.Kind), kindsNamedIn(o.Get("spec"))...)
		if o.GroupKind() == model.ClusterKind {
			classes[model.ClassOf(o)] = true
		}
	}
	for ref := range classes {
		kinds = append(kinds, ref.Kind)
		if class := s.Find(ref); class != nil {
			kinds = append(kinds, kindsNamedIn(class.Get("spec"))...)
		}
	}

	// A class names the template of a control plane, and a controller manages the control plane itself.
	return lists.SortedUnique(lists.Map(kinds, func(kind string) string { return strings.TrimSuffix(kind, "Template") }))
}

// kindsNamedIn lists the values of all fields `kind` below v.
func kindsNamedIn(v model.Value) []string {
	kinds := lists.FlatMap(v.Items(), kindsNamedIn)
	for key, child := range v.Fields() {
		if key == "kind" {
			kinds = append(kinds, child.Text())
		}
		kinds = append(kinds, kindsNamedIn(child)...)
	}
	return kinds
}
