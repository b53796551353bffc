package rollout

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// minorSkipped covers the control planes whose webhooks accept any newer version. Where a
// webhook or a topology refuses the step, that is already an error.
var minorSkipped = Rule{Meta: checks.Meta{
	ID: "rollout/minor-skipped", Severity: checks.Warning,
	Title: "A control plane skips a minor version",
	Why: "Kubernetes supports upgrading the API server by one minor version at a time. Most control plane providers accept a larger step. " +
		"Some then stall, some upgrade through each minor version with no pause for the workers, and some run API servers that are too far apart.",
	Fix:    "Upgrade one minor version at a time, and let each step finish.",
	Source: "Kubernetes version skew policy, upgrade order of kube-apiserver",
	Fails:  update([]string{hostedPlane("v1.32.4")}, []string{hostedPlane("v1.30.1")}),
	Passes: update([]string{hostedPlane("v1.31.4")}, []string{hostedPlane("v1.30.1")}),
}, Check: eachPlain(func(m *model, p *pool, out *checks.Sink) {
	if p.Group == clusterGroup || p.old == nil || p.Rolls == Refused || !m.moved(p.new) {
		return
	}
	from, to := versionOf(p.old), versionOf(p.new)
	// An earlier upgrade may not have finished.
	if running := p.old.Get("status", "version"); !parse(running).IsZero() && version.Older(parse(running), parse(from), version.Plain) {
		from = running
	}
	a, b := notBelow(parse(from), m.autoUpgraded(p.new)), parse(to)
	if a.IsZero() || b.IsZero() || !version.SameMajor(a, b) || version.Skew(b, a) < 2 {
		return
	}
	out.Report(p.finding(to, fmt.Sprintf("%s goes from %s to %s: upgrade it to %d.%d first", p.title(), a, to.Text(), a.Major(), a.Minor()+1)))
})}

func hostedPlane(release string) string {
	return checks.ExampleObject("controlplane.cluster.x-k8s.io/v1alpha1", "KamajiControlPlane", "prod", "spec:\n  version: "+release+"\n")
}

var cannotScale = Rule{Meta: checks.Meta{
	ID: "rollout/cannot-scale", Severity: checks.Warning,
	Title: "A pool is scaled up but cannot create machines",
	Why: "kubeadm joins only a control plane of its own minor version, so the preflight checks of a MachineSet block every new Machine of a pool that is behind. " +
		"Its machines keep running, but scaling up, autoscaling and remediation stop. It is an info when the change only leaves an autoscaled pool behind.",
	Fix:    "Upgrade the pool to the control plane's version first. The annotation " + skipPreflight + " skips the checks.",
	Source: "preflight checks of MachineSets, Cluster API " + ClusterAPI,
	Fails:  update([]string{workers{version: "v1.31.9", replicas: 9}.yaml(), plane{version: "v1.32.1"}.yaml()}, []string{workers{version: "v1.31.9"}.yaml(), plane{version: "v1.32.1"}.yaml()}),
	Passes: update([]string{workers{version: "v1.32.0", replicas: 9}.yaml(), plane{version: "v1.32.1"}.yaml()}, []string{workers{version: "v1.32.0"}.yaml(), plane{version: "v1.32.1"}.yaml()}),
}, Check: eachPlain(func(m *model, p *pool, out *checks.Sink) {
	if p.Stuck || p.Rolls == Refused || p.Empty() {
		return
	}
	check := m.failingPreflight(p)
	if _, told := m.skewed(p); told || check == "" {
		return
	}
	pool, server := m.sides(p)
	why := fmt.Sprintf("its version is %s and the control plane's is %s, so preflight check %s blocks new machines", pool, server, check)
	if at, grows := growth(p); grows {
		out.Report(p.finding(at, p.title()+" cannot scale up: "+why))
		return
	}
	if plane := m.planeOf(p); p.Most > 0 && plane != nil && m.moved(plane) {
		f := p.finding(versionOf(p.new), "the autoscaler cannot add machines to "+p.title()+" until it is upgraded too: "+why)
		f.Severity = checks.Info
		out.Report(f)
	}
})}

// growth finds the field with which a change asks for more machines.
func growth(p *pool) (checks.Value, bool) {
	replicas := p.new.Get("spec", "replicas")
	if p.old == nil {
		return replicas, p.Rolls == No // otherwise the base may just lack the pool
	}
	before := machines(p.old, nil)
	if p.Machines != nil && before != nil && *p.Machines > *before {
		return replicas, true
	}
	for _, key := range []string{autoscalerMin, autoscalerMax} {
		now := p.new.Get("metadata", "annotations", key)
		if annotatedSize(now) > annotatedSize(p.old.Get("metadata", "annotations", key)) {
			return now, true
		}
	}
	return checks.Value{}, false
}

// annotatedSize reads an autoscaler annotation, 0 when it is absent or no number.
func annotatedSize(v checks.Value) int {
	n, _ := strconv.Atoi(strings.TrimSpace(v.Text()))
	return n
}
