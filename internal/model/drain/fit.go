package drain

import (
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fitOf returns where an evicted pod could start again, judging by its node selector, node affinity,
// volumes and tolerations. It considers today's Nodes and those that the rollout would create.
func (f *forecast) fitOf(p *pod) *nodeFit {
	required := nodeRequirements{Labels: p.NodeSelector, Affinity: p.NodeAffinity, Tolerations: p.Tolerations}
	for _, volume := range f.cluster.Volumes(p) {
		required.Volumes = append(required.Volumes, volume.NodeAffinity)
	}

	key := model.PlainJSON(required)
	if _, found := f.fitCache[key]; !found {
		f.fitCache[key] = f.nodes.computeFit(required)
	}
	return f.fitCache[key]
}

// nodeRequirements are what a pod requires of a Node, regardless of other pods.
type nodeRequirements struct {
	Labels      map[string]string
	Affinity    *corev1.NodeSelector
	Tolerations []corev1.Toleration
	Volumes     []*corev1.NodeSelector
}

// fitResult is the first scheduling filter that a Node fails for a pod. A higher value is closer to a fit.
type fitResult uint8

const (
	noNode fitResult = iota // no Node was checked
	selectorMismatch
	volumeUnreachable
	untoleratedTaint
	// temporarilyTainted Nodes have a transient taint, such as that of a cordon.
	temporarilyTainted
	// These three depend on where other pods run, so a nodeFit never has them.
	violatesAntiAffinity
	violatesAffinity
	violatesSpread
	fits
)

// nodeFit has the result of every simulated Node for one set of nodeRequirements. Pods with equal
// requirements share it.
type nodeFit struct {
	// results is indexed by simNode.index.
	results      []fitResult
	fittingNodes []*simNode
	// minSchedulable is how many fitting Nodes are schedulable at every moment of the change.
	minSchedulable int
}

func (fit *nodeFit) canEverRunOn(node *simNode) bool {
	result := fit.results[node.index]
	return result == fits || result == temporarilyTainted
}

func (nodes *simNodes) computeFit(required nodeRequirements) *nodeFit {
	affinity := parseNodeSelector(required.Affinity)
	volumes := lists.Map(required.Volumes, parseNodeSelector)

	fit := &nodeFit{results: make([]fitResult, len(nodes.all))}
	for i, node := range nodes.all {
		switch {
		case !node.mayHaveLabels(required.Labels), !affinity.selects(node):
			fit.results[i] = selectorMismatch
		case !node.canUseVolumes(volumes):
			fit.results[i] = volumeUnreachable
		default:
			fit.results[i], _ = node.checkTaints(required.Tolerations)
		}
		if fit.results[i] == fits {
			fit.fittingNodes = append(fit.fittingNodes, node)
		}
	}
	fit.minSchedulable = countAlwaysSchedulable(fit.fittingNodes)
	return fit
}

// checkTaints compares the Node's taints with the tolerations. For untoleratedTaint, it also returns that taint.
func (node *simNode) checkTaints(tolerations []corev1.Toleration) (fitResult, *corev1.Taint) {
	result := fits
	for i := range node.object.Spec.Taints {
		taint := &node.object.Spec.Taints[i]
		switch {
		case taint.Effect == corev1.TaintEffectPreferNoSchedule, tolerates(tolerations, taint):
			continue
		case isTransient(*taint):
			result = temporarilyTainted
		default:
			return untoleratedTaint, taint
		}
	}
	return result, nil
}

func toleratesCordon(p *pod) bool { return tolerates(p.Tolerations, &cordonTaint) }

func tolerates(tolerations []corev1.Toleration, taint *corev1.Taint) bool {
	// The operators Lt and Gt can always be on: a cluster without them admits no pod that uses them.
	const comparisonOperators = true
	return scheduling.TolerationsTolerateTaint(logr.Discard(), tolerations, taint, comparisonOperators)
}

// volumeOutOfReach returns a volume of the pod that none of the Nodes can use, or nil.
func (f *forecast) volumeOutOfReach(p *pod, among ...*simNode) *workloadcluster.Volume {
	for _, volume := range f.cluster.Volumes(p) {
		if !slices.ContainsFunc(among, parseNodeSelector(volume.NodeAffinity).selects) {
			return volume
		}
	}
	return nil
}

// orphanedVolume returns a volume of an unscheduled pod that no Node can use, or nil.
func (f *forecast) orphanedVolume(p *pod) *workloadcluster.Volume {
	if p.NodeName != "" {
		return nil
	}
	return f.volumeOutOfReach(p, f.nodes.all...)
}
