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

// nodeSelector is a list of alternatives, and selects every Node if it is nil.
type nodeSelector [][]requirement

// requirement is parsed alone, so that one about an unknown label can be left out.
type requirement struct {
	key    string
	parsed *nodeaffinity.LazyErrorNodeSelector
}

func newRequirement(key string, term corev1.NodeSelectorTerm) requirement {
	return requirement{key, nodeaffinity.NewLazyErrorNodeSelector(&corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{term}})}
}

func parseNodeSelector(written *corev1.NodeSelector) nodeSelector {
	if written == nil {
		return nil
	}

	parsed := nodeSelector{}
	for _, term := range written.NodeSelectorTerms {
		var all []requirement
		for i, expression := range term.MatchExpressions {
			all = append(all, newRequirement(expression.Key, corev1.NodeSelectorTerm{MatchExpressions: term.MatchExpressions[i : i+1]}))
		}
		if len(term.MatchFields) > 0 {
			// The only field is the name, which is as well known as the host name.
			all = append(all, newRequirement(corev1.LabelHostname, corev1.NodeSelectorTerm{MatchFields: term.MatchFields}))
		}
		if len(all) > 0 {
			parsed = append(parsed, all)
		}
	}
	return parsed
}

func (ns nodeSelector) selects(s *site) bool {
	return ns == nil || slices.ContainsFunc(ns, s.meets)
}

func (s *site) meets(all []requirement) bool {
	for _, r := range all {
		// The scheduler, too, takes a term that it cannot parse for a mismatch.
		if matches, _ := r.parsed.Match(s.object); !matches && !s.isUnknown(r.key) {
			return false
		}
	}
	return true
}

// demands are what a pod requires of a Node, whatever else runs there.
type demands struct {
	Labels      map[string]string
	Affinity    *corev1.NodeSelector
	Tolerations []corev1.Toleration
	Volumes     []*corev1.NodeSelector
}

// grade is the first test that a site fails for a pod. A higher one is closer to a fit.
type grade uint8

const (
	noNode grade = iota
	notSelected
	lacksItsVolume
	tainted
	// outOfService sites have a transient taint, such as that of a cordon.
	outOfService
	repelled
	lacksPartner
	skewed
	fits
)

// fit grades every site by the demands of a pod. Pods with equal demands share it.
type fit struct {
	grades []grade
	// usable are the sites that fit.
	usable []*site
	// floor is how many of those are open at every moment of the change.
	floor int
}

// admits reports whether the pod could run on the site at some time.
func (ft *fit) admits(s *site) bool { return ft.grades[s.index] >= outOfService }

func (f *forecast) fitOf(p *pod) *fit {
	d := demands{Labels: p.NodeSelector, Affinity: p.NodeAffinity, Tolerations: p.Tolerations}
	for _, volume := range f.cluster.Volumes(p) {
		d.Volumes = append(d.Volumes, volume.NodeAffinity)
	}

	key := keyOf(d)
	if _, found := f.fits[key]; !found {
		f.fits[key] = f.sites.fit(d)
	}
	return f.fits[key]
}

func keyOf[T demands | podQuery](value T) string {
	text, _ := json.Marshal(value) // these are plain data
	return string(text)
}

func (ss *sites) fit(d demands) *fit {
	affinity := parseNodeSelector(d.Affinity)
	var volumes []nodeSelector
	for _, volume := range d.Volumes {
		volumes = append(volumes, parseNodeSelector(volume))
	}

	ft := &fit{grades: make([]grade, len(ss.all))}
	for i, s := range ss.all {
		switch {
		case !s.mayHave(d.Labels), !affinity.selects(s):
			ft.grades[i] = notSelected
		case !s.reaches(volumes):
			ft.grades[i] = lacksItsVolume
		default:
			ft.grades[i], _ = s.gradeTaints(d.Tolerations)
		}
		if ft.grades[i] == fits {
			ft.usable = append(ft.usable, s)
		}
	}
	ft.floor = alwaysOpen(ft.usable)
	return ft
}

func (s *site) mayHave(labels map[string]string) bool {
	for key, wanted := range labels {
		value, found := s.object.Labels[key]
		if has := found && value == wanted; !has && !s.isUnknown(key) {
			return false
		}
	}
	return true
}

func (s *site) reaches(volumes []nodeSelector) bool {
	for _, volume := range volumes {
		if !volume.selects(s) {
			return false
		}
	}
	return true
}

// gradeTaints also returns the taint that makes a site tainted.
func (s *site) gradeTaints(tolerations []corev1.Toleration) (grade, *corev1.Taint) {
	result := fits
	for i := range s.object.Spec.Taints {
		switch taint := &s.object.Spec.Taints[i]; {
		case taint.Effect == corev1.TaintEffectPreferNoSchedule, tolerates(tolerations, taint):
		case isTransient(*taint):
			result = outOfService
		default:
			return tainted, taint
		}
	}
	return result, nil
}

func toleratesCordon(p *pod) bool { return tolerates(p.Tolerations, &cordon) }

func tolerates(tolerations []corev1.Toleration, taint *corev1.Taint) bool {
	const comparisonOperators = true // a cluster without them admits no pod that has one
	return scheduling.TolerationsTolerateTaint(logr.Discard(), tolerations, taint, comparisonOperators)
}

// volumeOutOfReach returns a volume of the pod that none of the sites can use, or nil.
func (f *forecast) volumeOutOfReach(p *pod, among ...*site) *workloadcluster.Volume {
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
	return f.volumeOutOfReach(p, f.sites.all...)
}
