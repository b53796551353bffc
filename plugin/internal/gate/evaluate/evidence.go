package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// This file finds what the input lacks: live objects that could not be read, variables
// without a value, and pools that only the base has.

// statusKinds only describe progress and health, so no verdict depends on them. A comparison of two git
// revisions has none of them either.
var statusKinds = []string{"Node", "Machine", "MachineSet", "CustomResourceDefinition", "ExtensionConfig", "IgnitionPayload"}

// forbiddenReads lists the kinds that a verdict depends on and that the cluster refused to list. The
// live snapshot may be nil.
func forbiddenReads(desired, live *model.Snapshot, machineKinds []kinds.Link) []model.Problem {
	if live == nil || len(live.Problems()) == 0 {
		return nil
	}

	inProviderGroup := kindsInProviderGroups(desired, live)
	var out []model.Problem
	for _, p := range live.Problems() {
		if inProviderGroup[p.Kind] && !kinds.AnyHasKind(machineKinds, p.Kind) {
			continue // our RBAC roles cannot name this API group, so the refusal does not fail the gate
		}
		if p.Kind.Kind != "" && verdictNeeds(p, desired, live) {
			out = append(out, model.Problem{
				Kind: p.Kind, Evidence: "live-read", How: p.How,
				Message: "the change was not compared with the live " + p.Kind.Kind + " objects, which could not be read",
			})
		}
	}
	return lists.Distinct(out)
}

// refusedReads selects the problems that are about a kind in a cluster, and not about a file. base may be nil.
func refusedReads(base *model.Snapshot, others []model.Problem) []model.Problem {
	if base == nil {
		return nil
	}
	return lists.Filter(slices.Concat(base.Problems(), others), func(p model.Problem) bool { return p.Kind.Kind != "" })
}

// verdictNeeds reports whether a verdict depends on the kind that could not be listed. A problem's
// Evidence names the purpose of the read, such as counting hosts and IP addresses (capacity).
func verdictNeeds(p model.Problem, desired, live *model.Snapshot) bool {
	switch {
	case slices.Contains(statusKinds, p.Kind.Kind), p.Evidence == capacity.Evidence, p.Evidence == install.ReleaseEvidence:
		return false
	case len(desired.List(p.Kind, "")) > 0:
		return true
	case p.Kind.Kind == "ClusterClass":
		clusters := model.GroupKind{Group: p.Kind.Group, Kind: "Cluster"}
		return slices.ContainsFunc(slices.Concat(desired.List(clusters, ""), live.List(clusters, "")), func(c *model.Object) bool {
			return c.Get("spec", "topology").Exists()
		})
	}
	// The MachineDeployment behind a HyperShift NodePool only shows its progress.
	return p.Evidence != "workload"
}

// reportPlaceholders reports the variables without a value in objects that rules read.
func reportPlaceholders(mgmt management.Cluster) model.Result {
	hasNodePools := len(mgmt.Desired.List(manifest.NodePool, "")) > 0
	var objects []*model.Object
	for _, o := range mgmt.Desired.All() {
		isPoolConfig := func() bool { return hasNodePools && o.GroupKind() == manifest.ConfigMap && mgmt.SyncPlan.Used(o) }
		if len(o.Placeholders) == 0 || !mgmt.ShouldReport(o) {
			continue
		}
		if kinds.DescribesMachines(o.GroupKind()) || isPoolConfig() {
			objects = append(objects, withoutUnchangedEncrypted(mgmt, o))
		}
	}
	return model.PlaceholderFindings(objects)
}

// withoutUnchangedEncrypted drops the placeholders that Flux fills from an encrypted value which the
// change does not touch. Their ciphertext is compared, so no input is missing.
func withoutUnchangedEncrypted(mgmt management.Cluster, o *model.Object) *model.Object {
	if !mgmt.Change.ComparesRevisions() {
		return o
	}
	outcome := mgmt.SyncPlan.Outcome(o.Reference())
	if outcome == nil || len(outcome.RenderedInHead) == 0 {
		return o
	}

	out := *o
	out.Placeholders = lists.Filter(o.Placeholders, func(p model.Placeholder) bool { return !isUnchangedEncrypted(p, outcome) })
	return &out
}

// isUnchangedEncrypted reports whether a placeholder stands for an encrypted variable whose object is
// new, or whose digest (Token) is the same in the base. Opaque lists the fields with unreadable values.
func isUnchangedEncrypted(p model.Placeholder, o *apply.Outcome) bool {
	for _, field := range o.RenderedInHead[0].Opaque {
		isVariable := field.Field == p.Field && field.Variable == p.Name
		if !isVariable || !field.Encrypted {
			continue
		}
		if len(o.RenderedInBase) == 0 {
			return true
		}
		if slices.ContainsFunc(o.RenderedInBase[0].Opaque, func(old render.Opaque) bool { return old.Token == field.Token }) {
			return true
		}
	}
	return false
}

// withoutUnresolvedNames drops the objects whose names depend on a variable without a value, and reports them.
// Compared with real names, they would look new.
func withoutUnresolvedNames(desired, base *model.Snapshot) (named *model.Snapshot, out missingInput) {
	named = desired.Without(func(o *model.Object) bool {
		i := slices.IndexFunc(o.Placeholders, isInName)
		if i < 0 {
			return false
		}
		if management.Find(o.Reference(), base) != nil || !kinds.DescribesMachines(o.GroupKind()) {
			return false
		}
		p := o.Placeholders[i]
		because := p.String() + " is used in " + p.Field + " but has no value, so the object cannot be found in the base"
		how := "give --set " + p.Name + "=VALUE, or pass a file of values with --set-from FILE"
		out.NotEvaluated = append(out.NotEvaluated, model.NotEvaluated{ID: "placeholder", Object: o.Ref(), Because: because, How: how})
		out.blocking = append(out.blocking, model.Problem{Position: p.Position, Message: because, How: how})
		return true
	})
	return named, out
}

func isInName(p model.Placeholder) bool {
	return p.Use == model.ReplacedByName && slices.Contains([]string{"metadata.name", "metadata.namespace"}, p.Field)
}

// onlyInBase lists the pools whose manifests only the base has. The input may be only a part of the
// desired state, so they are assumed to stay.
func onlyInBase(mgmt management.Cluster) []*model.Object {
	if mgmt.Change.Live {
		return nil
	}

	var out []*model.Object
	for _, o := range append(rollout.Removed(mgmt.Desired, mgmt.Base), mgmt.Base.List(manifest.NodePool, "")...) {
		if _, generated := nodepool.Owner(o); generated {
			continue // HyperShift makes it from a NodePool, so no input has it
		}
		if !mgmt.ShouldReport(o) || ownership.IsFromCluster(o) {
			continue
		}
		if mgmt.FindInDesired(o.Reference()) == nil {
			out = append(out, o)
		}
	}
	return out
}
