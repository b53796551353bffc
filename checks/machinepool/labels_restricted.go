package machinepool

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// allowedLabel is a Terraform condition that is true for exactly the keys k that a kubelet may set.
const allowedLabel = `!can(regex("(^|[.])(kubernetes|k8s)[.]io/", k)) || can(regex("(^|[.])(node|kubelet)[.]kubernetes[.]io/|` +
	`^(kubernetes[.]io/(hostname|os|arch)|beta[.]kubernetes[.]io/(instance-type|os|arch)|` +
	`(topology|failure-domain[.]beta)[.]kubernetes[.]io/(zone|region))$", k))`

func poolLabelsRestricted() Rule {
	const coarseFilter = `!can(regex("(kubernetes|k8s)\\.io/", k))`

	return Rule{
		Meta: model.Meta{
			ID: "pool/labels-restricted", Severity: model.Warning,
			Title: "The module passes labels to the kubelet that a kubelet may not set",
			Why: "The Cluster API Terraform provider (CAPTF) passes the MachinePool's node labels to the module unfiltered, in var.node_labels. A " +
				"kubelet may set only a few labels in the kubernetes.io and k8s.io namespaces, and fails to start if it is given any other, such " +
				"as node-role.kubernetes.io/worker. Unless the module filters these labels out, one such label keeps every new instance from " +
				"joining the cluster.",
			Fix: "Before you pass var.node_labels to the kubelet, remove the keys in the kubernetes.io and k8s.io namespaces. Keep the keys that a " +
				"kubelet may set, such as those that begin with node.kubernetes.io/. The finding's advice gives an if clause for a Terraform for " +
				"expression that filters the labels in this way.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("{ for k, v in var.node_labels : k => v if "+coarseFilter+" }", "var.node_labels")},
			Passes: model.Example{Args: lintArgs, Files: awsPool(coarseFilter, allowedLabel)},
		},
		Check: eachPoolResource(checkLabelsRestricted),
	}
}

// shellFilter matches a command or a case pattern that filters labels at boot.
var shellFilter = regexp.MustCompile(`(\b(e?grep|sed|awk|jq) |=~).*kubernetes(\W+k8s)?\W+io|\*\.?kubernetes\.io/?\*`)

func checkLabelsRestricted(in *Input, pool *flow.Node, out *model.Sink) {
	scenarios := in.scenarios()
	for _, s := range scenariosWithTopic(scenarios.all, restrictedLabelTopic) {
		if !in.restrictedLabelReachesKubelet(s, pool) {
			continue
		}
		if in.anyFileMatches(shellFilter) {
			return // A script may remove the label at boot.
		}

		steps := labelDelivery(in.flowOf(contract.NodeLabels), pool).Path
		f := newFindingWithProof(cmp.Or(lastArgumentRange(steps), scenarios.userData(s, pool).at), pool.Address(), steps,
			"if var.node_labels contains %s, the user data of %s passes that label on. A kubelet may not set the label, and fails to start", s.description, pool.Address())
		out.Report(withAdvice(f, "filter var.node_labels in a for expression over k, v with this clause: if "+allowedLabel))
		return
	}
}

// restrictedLabelReachesKubelet reports whether the restricted label of a scenario reaches the kubelet.
// If unknown values hide the labels in the evaluated user data, it falls back to the static analysis.
func (in *Input) restrictedLabelReachesKubelet(s *scenario, pool *flow.Node) bool {
	scenarios := in.scenarios()
	if scenarios.failsUnlikeTypicalPool(s) || in.unknownConditionMayReject(s, contract.NodeLabels) {
		return false
	}

	key := sortedKeys(s.Inputs[contract.NodeLabels].AsValueMap())[0]
	data := scenarios.userData(s, pool)
	// A scenario with allowed labels shows where in the user data lint can see labels at all.
	labelsScenario := scenariosWithTopic(scenarios.all, someLabelsTopic)[0]
	withAllowedLabels := scenarios.userData(labelsScenario, pool)
	switch {
	case slices.Contains(withAllowedLabels.kubeletLabelKeys, sampleLabelKey):
		// The kubelet's labels are visible, so a copy elsewhere, as in the metadata, does not count.
		return slices.Contains(data.kubeletLabelKeys, key)
	case strings.Contains(data.withoutComments, key) && strings.Contains(data.withoutComments, restrictedValue):
		return true
	case strings.Contains(withAllowedLabels.withoutComments, sampleLabelKey):
		return false // Allowed labels are visible and this one is not, so it was filtered.
	}
	return in.labelFlowsToInstances(pool, key)
}

// labelFlowsToInstances reports whether the static analysis finds one label in the user data. Pairs
// holds the labels before and after a sample change, which alters the key too, since a filter may look
// only at keys. Mark is the text that must arrive.
func (in *Input) labelFlowsToInstances(pool *flow.Node, key string) bool {
	if labelDelivery(in.allInputsFlow(), pool).Certainty == flow.No {
		return false
	}

	view := in.flowOfChange(labelsInclude(key), flow.Source{
		Name:  contract.NodeLabels,
		Pairs: [][2]cty.Value{{stringMap("team", "a", key, "a"), stringMap("team", "a", key+"s", "b")}},
		Mark:  key,
	})
	return labelDelivery(view, pool).Certainty == flow.Yes && in.moduleRejects(labelsInclude(key), pool) == flow.No
}

// labelDelivery reports whether node_labels reaches the user data, or an object that it fetches.
func labelDelivery(view *flow.View, pool *flow.Node) flow.Delivery {
	group := view.Node(pool.Address())
	if d := view.Delivers(group, contract.NodeLabels); d.Certainty != flow.No {
		return d
	}
	return view.Fetches(group, contract.NodeLabels)
}

// restrictedLabels has a key from each namespace that a filter may forget.
var restrictedLabels = []string{
	"node-role.kubernetes.io/worker", "node-restriction.kubernetes.io/pool", "example.k8s.io/pool", "kubernetes.io/role", "example.kubernetes.io/pool",
}

const restrictedValue = "restricted-value"
