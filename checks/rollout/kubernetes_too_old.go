package rollout

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
)

var kubernetesTooOld = Rule{Meta: checks.Meta{
	ID: "rollout/kubernetes-too-old", Severity: checks.Error,
	Title: "Cluster API cannot bootstrap this Kubernetes version",
	Why: "From Cluster API v1.15, the kubeadm bootstrap provider returns an error below Kubernetes v1.31. Running machines stay, but the pool cannot scale up, roll or be remediated. " +
		"It is an error if the change introduces that, and a warning if the base has it too, if there is no base, or if the input shows only the version of the core controller.",
	Fix:    "Upgrade the pool to Kubernetes v1.31 or later before you upgrade Cluster API.",
	Source: "Cluster API pull request 14083",
	Fails:  update([]string{kubeadmProvider("v1.15.0"), plane{version: "v1.30.9"}.yaml()}, []string{kubeadmProvider("v1.14.2"), plane{version: "v1.30.9"}.yaml()}),
	Passes: update([]string{kubeadmProvider("v1.15.0"), plane{version: "v1.31.9"}.yaml()}, []string{kubeadmProvider("v1.14.2"), plane{version: "v1.31.9"}.yaml()}),
}, Check: eachNewMachine(func(m *model, p *pool, out *checks.Sink) {
	for step, s := range p.machines.after {
		if !s.byKubeadm() || !m.bootstrapper.Refuses(s.version) {
			continue
		}
		f := p.finding(p.versionField(), fmt.Sprintf("%s cannot be created: %s bootstraps only Kubernetes %s and later", p.machinesAt(step), m.bootstrapper, m.bootstrapper.OldestKubernetes().MinorString()))
		before := p.machines.before.version
		worked := !before.IsZero() && !m.oldBootstrapper.Version.IsZero() && !m.oldBootstrapper.Refuses(before)
		if m.bootstrapper.Assumed || !worked && !m.creates(p) {
			f.Severity = checks.Warning
		}
		out.Report(f)
		return
	}
})}

// findBootstrappers reads the release of the kubeadm bootstrap provider on both sides.
func (m *model) findBootstrappers() {
	m.oldBootstrapper, m.bootstrapper = install.KubeadmBootstrapper(m.Base), install.KubeadmBootstrapper(m.New, m.Base)
}

// dropsOldKubernetes reports whether the change installs a bootstrap provider that supports
// fewer versions. That concerns every pool.
func (m *model) dropsOldKubernetes() bool {
	return m.bootstrapper.OldestKubernetes().Minor() > m.oldBootstrapper.OldestKubernetes().Minor()
}

func kubeadmProvider(release string) string {
	return checks.ExampleObject("operator.cluster.x-k8s.io/v1alpha2", "BootstrapProvider", "kubeadm", "spec:\n  version: "+release+"\n")
}
