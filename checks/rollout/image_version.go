package rollout

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var imageVersion = Rule{Meta: checks.Meta{
	ID: "rollout/image-version", Severity: checks.Warning,
	Title: "The name of a machine image gives another Kubernetes version",
	Why: "With kubeadm, the image holds the kubelet and kubeadm. A new version with the old image replaces the machines, which then run the old kubelet or fail to join. " +
		"Bootstrap providers that install Kubernetes themselves, such as Talos, RKE2, k3s and k0s, are not checked.",
	Fix:    "Change the image together with the version. If the machines install their kubelet when they boot, suppress this rule.",
	Source: "cluster-api-provider-vsphere issues 635 and 1366",
	Fails:  update(onImage("v1.32.4", "v1.32.1"), onImage("v1.32.1", "v1.32.1")),
	Passes: update(onImage("v1.32.4", "v1.32.4"), onImage("v1.32.1", "v1.32.1")),
}, Check: eachNewMachine(func(m *model, p *pool, out *checks.Sink) {
	if p.keepsImage() {
		return
	}
	for step, s := range p.machines.after {
		if s.image.version == "" {
			continue
		}
		// The name is not quoted: it may be a URL with credentials.
		f := p.finding(p.versionField(), fmt.Sprintf("%s boot an image whose name gives %s (%s of %s)", p.machinesAt(step), s.image.version, s.image.field, s.image.kind))
		f.Fix = &checks.Fix{Description: "use an image with Kubernetes " + s.version.String()}
		if p.topology == nil {
			o := m.after.infrastructureOf(p.new)
			f.Related = []checks.Related{{Subject: o.Kind + "/" + o.Name, Position: o.At(o.Get(strings.Split(s.image.field, ".")...)), Message: "the image"}}
		}
		out.Report(f)
		return
	}
})}

// imageMismatch is the version in an image's name, with the field that has the name.
type imageMismatch struct{ kind, field, version string }

func (s *machineSpec) readImage(kind string, infrastructure fieldReader) {
	if s.bootstrap != "" && !s.byKubeadm() {
		return
	}
	if field, named := provider.OtherImageVersion(kind, infrastructure, s.version); named != "" {
		s.image = imageMismatch{kind, field, named}
	}
}

// onImage is a control plane on vSphere whose image is named after a version.
func onImage(release, image string) []string {
	name := "kube-" + strings.ReplaceAll(image, ".", "-")
	return []string{
		strings.Replace(plane{version: release, infra: name}.yaml(), "DockerMachineTemplate", "VSphereMachineTemplate", 1),
		checks.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", "VSphereMachineTemplate", name, "spec:\n  template:\n    spec:\n      template: ubuntu-2404-kube-"+image+"\n"),
	}
}
