package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
)

// This file finds what the input lacks: live objects that could not be read, variables
// without a value, and pools that only the base has.

// statusKinds describe progress and health. No verdict depends on them: a comparison of
// two git revisions has none of them either. Every other kind is needed.
var statusKinds = []string{"Node", "Machine", "MachineSet", "CustomResourceDefinition", "ExtensionConfig", "IgnitionPayload"}

// refusedReads lists the refused live reads that a verdict depends on. The snapshot is
// that of the base, and may be nil.
func refusedReads(desired, live *model.Snapshot, machineKinds []kinds.Link) []model.Problem {
	if live == nil || len(live.Problems()) == 0 {
		return nil
	}

	ofOwnGroup := kindsOfOwnGroups(desired, live)
	var out []model.Problem
	for _, p := range live.Problems() {
		if ofOwnGroup[p.Kind] && !kinds.AnyHasKind(machineKinds, p.Kind) {
			continue // no role that we ship can name its group, so the refusal is only listed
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

func verdictNeeds(p model.Problem, desired, live *model.Snapshot) bool {
	switch {
	case slices.Contains(statusKinds, p.Kind.Kind), p.Evidence == capacity.Evidence:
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

// placeholders reports the variables without a value in objects that rules read.
func placeholders(sides scope.Sides) model.Result {
	hasNodePools := len(sides.Desired.List(manifest.NodePool, "")) > 0
	var objects []*model.Object
	for _, o := range sides.Desired.All() {
		switch {
		case len(o.Placeholders) == 0, !sides.Reports(o):
		case kinds.Describes(o.GroupKind()):
			objects = append(objects, withoutSettledVariables(sides, o))
		case !hasNodePools:
		case o.GroupKind() == manifest.ConfigMap && sides.Delivery.Used(o):
			objects = append(objects, withoutSettledVariables(sides, o))
		}
	}
	return model.Placeholders(objects)
}

// withoutSettledVariables leaves out the variables that Flux decrypts from a value which the
// change does not touch. Their ciphertext is compared, so nothing is missing.
func withoutSettledVariables(sides scope.Sides, o *model.Object) *model.Object {
	if !sides.Change.ComparesRevisions() {
		return o
	}
	outcome := sides.Delivery.Outcome(o.Reference())
	if outcome == nil || len(outcome.Head) == 0 {
		return o
	}

	out := *o
	out.Placeholders = lists.Filter(o.Placeholders, func(p model.Placeholder) bool { return !isSettled(p, outcome) })
	return &out
}

func isSettled(p model.Placeholder, o *apply.Outcome) bool {
	for _, field := range o.Head[0].Opaque {
		isVariable := field.Field == p.Field && field.Variable == p.Name
		if !isVariable || !field.Encrypted {
			continue
		}
		if len(o.Base) == 0 {
			return true
		}
		if slices.ContainsFunc(o.Base[0].Opaque, func(old render.Opaque) bool { return old.Token == field.Token }) {
			return true
		}
	}
	return false
}

// withoutUnnamed leaves out objects whose names depend on a variable without a value. Against
// real names they would look new.
func withoutUnnamed(desired, base *model.Snapshot) (named *model.Snapshot, out lacks) {
	named = desired.Without(func(o *model.Object) bool {
		i := slices.IndexFunc(o.Placeholders, inName)
		if i < 0 {
			return false
		}
		if scope.Find(o.Reference(), base) != nil || !kinds.Describes(o.GroupKind()) {
			return false
		}
		p := o.Placeholders[i]
		because := p.String() + " is a part of " + p.Field + " and has no value, so the object cannot be found in the base"
		how := "give --set " + p.Name + "=VALUE, or pass a file of values with --set-from FILE"
		out.NotEvaluated = append(out.NotEvaluated, model.NotEvaluated{ID: "placeholder", Object: o.Ref(), Because: because, How: how})
		out.unseen = append(out.unseen, model.Problem{Position: p.Position, Message: because, How: how})
		return true
	})
	return named, out
}

func inName(p model.Placeholder) bool {
	return p.Use == model.Named && slices.Contains([]string{"metadata.name", "metadata.namespace"}, p.Field)
}

// onlyInBase lists the pools whose manifests only the base has. The input may be a part
// of the desired state, so they are assumed to stay.
func onlyInBase(sides scope.Sides) []*model.Object {
	if sides.Change.Live {
		return nil
	}

	var out []*model.Object
	for _, o := range append(rollout.Removed(sides.Desired, sides.Base), sides.Base.List(manifest.NodePool, "")...) {
		if _, generated := nodepool.Owner(o); generated {
			continue // HyperShift makes it from a NodePool, so no input has it
		}
		if !sides.Reports(o) || ownership.Stored(o) {
			continue
		}
		if scope.Find(o.Reference(), sides.Desired) == nil {
			out = append(out, o)
		}
	}
	return out
}
