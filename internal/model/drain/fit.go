package drain

import (
	"encoding/json"
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	scheduling "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// nodeSelector is a parsed corev1.NodeSelector: a Node must meet all requirements of any one term. A
// nil selector selects every Node.
type nodeSelector [][]requirement

// requirement is one expression. Each is parsed separately, so that one about an unknown label can be skipped.
type requirement struct {
	key    string
	parsed *nodeaffinity.LazyErrorNodeSelector
}

func newRequirement(key string, term corev1.NodeSelectorTerm) requirement {
	return requirement{key, nodeaffinity.NewLazyErrorNodeSelector(&corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}})}
}

func parseNodeSelector(selector *corev1.NodeSelector) nodeSelector {
	if selector == nil {
		return nil
	}

	parsed := nodeSelector{}
	for _, term := range selector.NodeSelectorTerms {
		var all []requirement
		for i, expression := range term.MatchExpressions {
			all = append(all, newRequirement(expression.Key, corev1.NodeSelectorTerm{MatchExpressions: term.MatchExpressions[i : i+1]}))
		}
		if len(term.MatchFields) > 0 {
			// The only field is the Node's name, which is known whenever its hostname label is.
			all = append(all, newRequirement(corev1.LabelHostname, corev1.NodeSelectorTerm{MatchFields: term.MatchFields}))
		}
		if len(all) > 0 {
			parsed = append(parsed, all)
		}
	}
	return parsed
}

func (ns nodeSelector) selects(s *simNode) bool {
	return ns == nil || slices.ContainsFunc(ns, s.meets)
}

func (s *simNode) meets(all []requirement) bool {
	for _, r := range all {
		// Like the scheduler, treat a term that cannot be parsed as a mismatch.
		if matches, _ := r.parsed.Match(s.object); !matches && !s.isLabelUnknown(r.key) {
			return false
		}
	}
	return true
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
	noNode fitResult = iota
	selectorMismatch
	volumeUnreachable
	untoleratedTaint
	// temporarilyTainted Nodes have a transient taint, such as that of a cordon.
	temporarilyTainted
	violatesAntiAffinity
	violatesAffinity
	violatesSpread
	fits
)

// nodeFit has the result of every simulated Node for one set of nodeRequirements. Pods with equal
// requirements share it.
type nodeFit struct {
	results      []fitResult
	fittingNodes []*simNode
	// minSchedulable is how many fitting Nodes are schedulable at every moment of the change.
	minSchedulable int
}

func (ft *nodeFit) canEverRunOn(s *simNode) bool { return ft.results[s.index] >= temporarilyTainted }

// fitOf returns which simulated Nodes (those before and after the change) can run the pod.
func (f *forecast) fitOf(p *pod) *nodeFit {
	required := nodeRequirements{Labels: p.NodeSelector, Affinity: p.NodeAffinity, Tolerations: p.Tolerations}
	for _, volume := range f.cluster.Volumes(p) {
		required.Volumes = append(required.Volumes, volume.NodeAffinity)
	}

	key := cacheKey(required)
	if _, found := f.fitCache[key]; !found {
		f.fitCache[key] = f.nodes.computeFit(required)
	}
	return f.fitCache[key]
}

func cacheKey[T nodeRequirements | podQuery](value T) string {
	text, _ := json.Marshal(value) // these are plain data
	return string(text)
}

func (ss *simNodes) computeFit(required nodeRequirements) *nodeFit {
	affinity := parseNodeSelector(required.Affinity)
	var volumes []nodeSelector
	for _, volume := range required.Volumes {
		volumes = append(volumes, parseNodeSelector(volume))
	}

	ft := &nodeFit{results: make([]fitResult, len(ss.all))}
	for i, s := range ss.all {
		switch {
		case !s.mayHaveLabels(required.Labels), !affinity.selects(s):
			ft.results[i] = selectorMismatch
		case !s.canUseVolumes(volumes):
			ft.results[i] = volumeUnreachable
		default:
			ft.results[i], _ = s.checkTaints(required.Tolerations)
		}
		if ft.results[i] == fits {
			ft.fittingNodes = append(ft.fittingNodes, s)
		}
	}
	ft.minSchedulable = countAlwaysSchedulable(ft.fittingNodes)
	return ft
}

func (s *simNode) mayHaveLabels(labels map[string]string) bool {
	for key, wanted := range labels {
		value, found := s.object.Labels[key]
		if has := found && value == wanted; !has && !s.isLabelUnknown(key) {
			return false
		}
	}
	return true
}

func (s *simNode) canUseVolumes(volumes []nodeSelector) bool {
	for _, volume := range volumes {
		if !volume.selects(s) {
			return false
		}
	}
	return true
}

// checkTaints compares the Node's taints with the tolerations. For untoleratedTaint, it also returns that taint.
func (s *simNode) checkTaints(tolerations []corev1.Toleration) (fitResult, *corev1.Taint) {
	result := fits
	for i := range s.object.Spec.Taints {
		taint := &s.object.Spec.Taints[i]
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
