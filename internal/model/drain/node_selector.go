package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
)

// nodeSelector is a parsed corev1.NodeSelector for Nodes that may not exist yet. The manifests of a new
// pool show only some of its labels, and a requirement on an unknown label counts as met.
//
// A Node must meet all requirements of any one term. A nil selector selects every Node.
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

func (ns nodeSelector) selects(node *simNode) bool {
	return ns == nil || slices.ContainsFunc(ns, node.meets)
}

func (node *simNode) meets(all []requirement) bool {
	for _, r := range all {
		// Like the scheduler, treat a term that cannot be parsed as a mismatch.
		if matches, _ := r.parsed.Match(node.object); !matches && !node.isLabelUnknown(r.key) {
			return false
		}
	}
	return true
}

func (node *simNode) mayHaveLabels(labels map[string]string) bool {
	for key, wanted := range labels {
		value, found := node.object.Labels[key]
		if (!found || value != wanted) && !node.isLabelUnknown(key) {
			return false
		}
	}
	return true
}

func (node *simNode) canUseVolumes(volumes []nodeSelector) bool {
	for _, volume := range volumes {
		if !volume.selects(node) {
			return false
		}
	}
	return true
}
