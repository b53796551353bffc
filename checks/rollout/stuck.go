package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// neverMade warns about pools that begin to roll and get no new Machine.
var neverMade = Rule{Meta: checks.Meta{
	ID: "rollout/stuck", Severity: checks.Warning,
	Title: "A rollout starts but cannot create machines",
	Why: "The change is accepted and a new MachineSet is created, but its preflight checks block every Machine: kubeadm only joins a control plane of the same minor version, " +
		"and in a Cluster with a topology the versions must match exactly. The old machines stay, or with maxSurge 0 are deleted without a replacement.",
	Fix:    "Set the pool to the control plane's version, in this change or an earlier one. The annotation " + skipPreflight + " skips the checks.",
	Source: "preflight checks of MachineSets, Cluster API " + ClusterAPI,
	Fails:  update([]string{workers{version: "v1.31.9"}.yaml(), plane{version: "v1.32.1"}.yaml()}, []string{workers{}.yaml(), plane{version: "v1.32.1"}.yaml()}),
	Passes: update([]string{workers{version: "v1.32.0"}.yaml(), plane{version: "v1.32.1"}.yaml()}, []string{workers{}.yaml(), plane{version: "v1.32.1"}.yaml()}),
}, Check: eachPool(func(m *model, p *pool, out *checks.Sink) {
	if !p.Stuck {
		return
	}
	if _, told := m.skewed(p); told {
		return
	}
	pool, server := m.sides(p)
	out.Report(p.finding(versionOf(p.new), fmt.Sprintf("preflight checks block new machines of %s: its version is %s and the control plane's is %s", p.title(), pool, server)))
})}

const (
	skipPreflight = "machineset.cluster.x-k8s.io/skip-preflight-checks"
	preflightGate = "MachineSetPreflightChecks"
)

// stuck reports whether the preflight checks of MachineSets let a rollout make no Machine
// as long as the versions are as the change leaves them.
func (m *model) stuck(p *pool) bool { return p.Replaces() && m.failingPreflight(p) != "" }

// failingPreflight names the check that blocks every new Machine of a pool, "" for none. Pools
// of a topology are not touched before their version comes, and of pins other rules speak.
func (m *model) failingPreflight(p *pool) string {
	if on, said := m.Gates[preflightGate]; said && !on {
		return ""
	}
	if p.Kind != deploymentKind.Kind || p.topology != nil {
		return ""
	}
	pool, server := m.sides(p)
	if pool.IsZero() || server.IsZero() || version.SameString(pool, server) {
		return ""
	}
	skipped := m.skipped(p)
	byKubeadm := checks.RefKind(bootstrapOf(p)) == checks.GroupKind{Group: "bootstrap." + clusterGroup, Kind: "KubeadmConfigTemplate"}
	for _, check := range []struct {
		name  string
		fails bool
	}{
		{"KubernetesVersionSkew", tooFar(pool, server)},
		{"KubeadmVersionSkew", byKubeadm && pool.Minor() != server.Minor()},
		{"ControlPlaneVersionSkew", managed(m.after.find(clusterKind, p.Namespace, p.Cluster))},
	} {
		if check.fails && !slices.Contains(skipped, check.name) && !slices.Contains(skipped, "All") {
			return check.name
		}
	}
	return ""
}

// skipped are the preflight checks that an annotation switches off: that of the pool, or
// else that of its bootstrap template.
func (m *model) skipped(p *pool) []string {
	text, _ := p.new.Annotation(skipPreflight)
	for _, template := range m.after.referred(bootstrapOf(p), p.Namespace) {
		own, _ := template.Annotation(skipPreflight)
		text = cmp.Or(text, own)
	}
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

func bootstrapOf(p *pool) checks.Value {
	return p.new.Get("spec", "template", "spec", "bootstrap", "configRef")
}
