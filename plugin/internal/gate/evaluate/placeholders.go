package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// reportPlaceholders reports each ${VARIABLE} without a value in a pool, cluster or template, or in a
// ConfigMap that a NodePool may use.
func reportPlaceholders(mgmt management.Cluster) model.Result {
	hasNodePools := len(mgmt.Desired.List(model.NodePoolKind, "")) > 0
	var objects []*model.Object
	for _, o := range mgmt.Desired.All() {
		isPoolConfig := func() bool { return hasNodePools && o.GroupKind() == manifest.ConfigMap && mgmt.Scope.Used(o) }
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
	outcome := mgmt.Scope.Outcome(o.Reference())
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

// withoutUnresolvedNames drops the objects with a name such as ${CLUSTER_NAME}, if that variable has no
// value. Compared with real names, they would look new, and so pass. Each becomes a problem that fails the gate.
func withoutUnresolvedNames(desired, base *model.Snapshot) (*model.Snapshot, missingInput) {
	var missing missingInput
	named := desired.Without(func(o *model.Object) bool {
		i := slices.IndexFunc(o.Placeholders, isInName)
		if i < 0 {
			return false
		}
		if base.Find(o.Reference()) != nil || !kinds.DescribesMachines(o.GroupKind()) {
			return false
		}
		p := o.Placeholders[i]
		because := p.String() + " is used in " + p.Field + " but has no value, so the object cannot be found in the base"
		how := model.SetVariablesAdvice([]model.Placeholder{p})
		missing.notes = append(missing.notes, model.NotEvaluated{ID: "placeholder", Object: o.Ref(), Because: because, How: how})
		missing.blocking = append(missing.blocking, model.Problem{Position: p.Position, Message: because, How: how})
		return true
	})
	return named, missing
}

func isInName(p model.Placeholder) bool {
	return p.Use == model.ReplacedByName && slices.Contains([]string{"metadata.name", "metadata.namespace"}, p.Field)
}
