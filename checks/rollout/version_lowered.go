package rollout

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
)

// versionLowered warns about older versions, which no webhook of plain objects
// forbids.
var versionLowered = Rule{Meta: checks.Meta{
	ID: "rollout/version-lowered", Severity: checks.Warning,
	Title:  "The Kubernetes version is downgraded",
	Why:    "Without a topology the webhooks accept an older version and the machines roll, but Kubernetes does not support downgrades: etcd and the API objects keep the newer format.",
	Fix:    "Keep the version, or restore a backup taken on the older version.",
	Source: "the webhooks of Cluster API " + ClusterAPI + ", run on the object; Kubernetes version skew policy",
	Fails:  update([]string{plane{version: "v1.32.1"}.yaml()}, []string{plane{version: "v1.32.4"}.yaml()}),
	Passes: update([]string{plane{version: "v1.32.4"}.yaml()}, []string{plane{version: "v1.32.1"}.yaml()}),
}, Check: eachPlain(func(m *model, p *pool, out *checks.Sink) {
	if p.old == nil || p.Rolls != Yes {
		return
	}
	from, to := versionOf(p.old), versionOf(p.new)
	if !to.Exists() || !version.Older(parse(to), parse(from), version.BuildTags) {
		return
	}
	out.Report(checks.Finding{
		Message: p.Kind + " " + p.Name + " is downgraded from " + from.Text() + " to " + to.Text(),
		Object:  p.new.Ref(), Field: to.Path(), Position: p.new.At(to),
	})
})}

// versionOf is the Kubernetes version that an object asks for.
func versionOf(o *checks.Object) checks.Value {
	if v := o.Get("spec", "template", "spec", "version"); v.Exists() {
		return v
	}
	return o.Get("spec", "version")
}

func parse(v checks.Value) version.Version { return version.Read(v.Text()) }

// raisedTogether warns about pools that wait for their control plane.
var raisedTogether = Rule{Meta: checks.Meta{
	ID: "rollout/raised-together", Severity: checks.Warning,
	Title:  "A control plane and its workers get a new version in one change",
	Why:    "Without a topology nothing sequences the upgrade. A MachineDeployment's new Machines wait until the control plane is stable; with maxSurge 0 it runs below capacity for all that time. A MachinePool has no preflight checks and does not wait, so its nodes can be a minor version ahead of the API server.",
	Fix:    "Split the change: upgrade the control plane first, and the workers once it is stable.",
	Source: "preflight checks of MachineSets, Cluster API " + ClusterAPI,
	Fails:  update([]string{workers{version: "v1.32.4"}.yaml(), plane{version: "v1.32.4"}.yaml()}, []string{workers{}.yaml(), plane{}.yaml()}),
	Passes: update([]string{workers{version: "v1.32.4"}.yaml(), plane{version: "v1.32.4"}.yaml()}, []string{workers{}.yaml(), plane{version: "v1.32.4"}.yaml()}),
}, Check: eachPlain(func(m *model, p *pool, out *checks.Sink) {
	plane := m.planeOf(p)
	if plane == nil || !m.moved(p.new) || !m.moved(plane) {
		return
	}
	var f checks.Finding
	found := false
	switch p.Kind {
	case deploymentKind.Kind:
		f, found = waitsFor(p, plane), p.Rolls == Yes
	case machinePoolKind.Kind:
		f, found = m.overtakes(p, plane)
	}
	if found {
		f.Related = []checks.Related{{Subject: plane.Kind + "/" + plane.Name, Position: plane.At(versionOf(plane)), Message: "changes too"}}
		out.Report(f)
	}
})}

func waitsFor(p *pool, plane *checks.Object) checks.Finding {
	f := p.finding(versionOf(p.new), "the new machines of "+p.Name+" wait until the control plane is stable at "+versionOf(plane).Text())
	if surge := p.new.Follow("spec.rollout.strategy.rollingUpdate.maxSurge"); surge.Text() == "0" || surge.Text() == "0%" {
		f.Message += ", and with maxSurge 0 old machines are deleted before that"
	}
	return f
}
