package compare

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

const (
	// SkipPreflight is the annotation that switches preflight checks off.
	SkipPreflight = "machineset.cluster.x-k8s.io/skip-preflight-checks"
	preflightGate = "MachineSetPreflightChecks"
)

// stuck reports whether the preflight checks of MachineSets let a rollout make no Machine
// as long as the versions are as the change leaves them.
func (m *assessment) stuck(p *pool) bool { return p.Replaces() && m.failingPreflight(p) != "" }

// failingPreflight names the check that blocks every new Machine of a pool, "" for none. Pools
// of a topology are not touched before their version comes, and of pins other rules speak.
func (m *assessment) failingPreflight(p *pool) string {
	if on, said := m.Gates[preflightGate]; said && !on {
		return ""
	}
	if p.Kind != DeploymentKind.Kind || p.topology != nil {
		return ""
	}

	pool, server := m.sides(p)
	bothKnown := !pool.IsZero() && !server.IsZero()
	if !bothKnown || version.SameString(pool, server) {
		return ""
	}

	skipped := m.skipped(p)
	byKubeadm := model.RefKind(bootstrapOf(p)) == model.GroupKind{Group: "bootstrap." + ClusterGroup, Kind: "KubeadmConfigTemplate"}
	for _, check := range []struct {
		name  string
		fails bool
	}{
		{"KubernetesVersionSkew", TooFar(pool, server)},
		{"KubeadmVersionSkew", byKubeadm && pool.Minor() != server.Minor()},
		{"ControlPlaneVersionSkew", managed(m.after.find(ClusterKind, p.Namespace, p.Cluster))},
	} {
		isSkipped := slices.Contains(skipped, check.name) || slices.Contains(skipped, "All")
		if check.fails && !isSkipped {
			return check.name
		}
	}
	return ""
}

// skipped are the preflight checks that an annotation switches off: that of the pool, or
// else that of its bootstrap template.
func (m *assessment) skipped(p *pool) []string {
	text, _ := p.new.Annotation(SkipPreflight)
	for _, template := range m.after.referred(bootstrapOf(p), p.Namespace) {
		own, _ := template.Annotation(SkipPreflight)
		text = cmp.Or(text, own)
	}
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

func bootstrapOf(p *pool) model.Value {
	return p.new.Get("spec", "template", "spec", "bootstrap", "configRef")
}
