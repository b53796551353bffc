package machinepool

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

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

// checkLabelsRestricted evaluates the module once for each of restrictedLabels, with node_labels = { KEY
// = restrictedValue }, and reports the first label that is not filtered out.
func checkLabelsRestricted(in *Input, pool *flow.Node, out *model.Sink) {
	scenarios := in.scenarios()
	for _, s := range scenariosWithTopic(scenarios.all, restrictedLabelTopic) {
		if !in.restrictedLabelReachesKubelet(s, pool) {
			continue
		}
		if in.anyFileMatches(shellFilter) {
			return // A script may remove the label at boot.
		}

		pathToUserData := labelDelivery(in.flowOf(contract.NodeLabels), pool).Path
		at := cmp.Or(lastArgumentRange(pathToUserData), scenarios.userData(s, pool).at)
		f := newFindingWithProof(at, pool.Address(), pathToUserData,
			"if var.node_labels contains %s, the user data of %s passes that label on. A kubelet may not set the label, and fails to start", s.description, pool.Address())
		out.Report(withAdvice(f, "filter var.node_labels in a for expression over k, v with this clause: if "+allowedLabel))
		return
	}
}

// restrictedLabelReachesKubelet searches the evaluated user data for the only label of a scenario.
//
// A label that is not found was either filtered out, or is in text that lint cannot evaluate. A control
// scenario with the harmless label sampleLabelKey tells these apart. If that label is not visible
// either, the static analysis decides.
func (in *Input) restrictedLabelReachesKubelet(s *scenario, pool *flow.Node) bool {
	scenarios := in.scenarios()
	if scenarios.failsUnlikeTypicalPool(s) || in.unknownConditionMayReject(s, contract.NodeLabels) {
		return false // A module may reject the label instead of filtering it.
	}

	key := sortedKeys(s.Inputs[contract.NodeLabels].AsValueMap())[0]
	restricted := scenarios.userData(s, pool)
	controlScenario := scenariosWithTopic(scenarios.all, someLabelsTopic)[0]
	control := scenarios.userData(controlScenario, pool)

	if slices.Contains(control.kubeletLabelKeys, sampleLabelKey) { // The kubelet's labels can be read.
		return slices.Contains(restricted.kubeletLabelKeys, key) // A copy elsewhere in the text does not count.
	}
	if strings.Contains(restricted.withoutComments, key) && strings.Contains(restricted.withoutComments, restrictedValue) {
		return true
	}
	if strings.Contains(control.withoutComments, sampleLabelKey) { // It shows the harmless label.
		return false // The restricted label was filtered out.
	}
	return in.labelFlowsToInstances(pool, key)
}

// labelFlowsToInstances asks the static analysis whether editing only the restricted label would change
// the user data. If a filter drops the label, it would not.
func (in *Input) labelFlowsToInstances(pool *flow.Node, key string) bool {
	if labelDelivery(in.allInputsFlow(), pool).Certainty == flow.No { // No label arrives.
		return false
	}

	assumption := labelsInclude(key)
	editArrives := labelDelivery(in.flowOfChange(assumption, editOfRestrictedLabel(key)), pool).Certainty == flow.Yes
	return editArrives && in.moduleRejects(assumption, pool) == flow.No
}

// editOfRestrictedLabel changes the key as well as the value, because a module may pass on only the keys:
//
//	before  { team = "a", "kubernetes.io/role"  = "a" }
//	after   { team = "a", "kubernetes.io/roles" = "b" }
//
// The analysis stops following the edit at a text that no longer contains the key.
func editOfRestrictedLabel(key string) flow.Source {
	before := stringMap("team", "a", key, "a")
	after := stringMap("team", "a", key+"s", "b")
	return onlyInTextsContaining(key, inputChange(contract.NodeLabels, before, after))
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
