package rollout

import (
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
)

// versionWithoutImage warns about versions that no machine gets.
var versionWithoutImage = Rule{Meta: checks.Meta{
	ID: "rollout/version-without-image", Severity: checks.Warning,
	Title: "The version of a MachinePool changes and its image does not",
	Why: "Azure and AWS replace instances when their image changes. If the infrastructure object names an image, a new version alone replaces nothing: " +
		"the MachinePool shows one version while the nodes run another.",
	Fix:    "Change the image together with the version, or omit it so that the provider looks it up by version.",
	Source: "the controllers of Cluster API's providers for Azure and AWS",
	Fails:  update([]string{scaleSet("v1.32.4", "node:1.32.1")}, []string{scaleSet("v1.32.1", "node:1.32.1")}),
	Passes: update([]string{scaleSet("v1.32.4", "node:1.32.4")}, []string{scaleSet("v1.32.1", "node:1.32.1")}),
}, Check: eachPool(func(m *model, p *pool, out *checks.Sink) {
	if !p.keepsImage() {
		return
	}
	v := p.versionField()
	f := p.finding(v, fmt.Sprintf("%s changes to %s, but its instances keep the image set in %s: none is replaced", p.title(), v.Text(), p.image))
	f.Fix = &checks.Fix{Description: "change the image together with the version"}
	out.Report(f)
})}

// keepsImage reports whether a new version replaces nothing because the pool names its image.
func (p *pool) keepsImage() bool { return p.image != "" && len(p.Because) == 0 }

// scaleSet is a MachinePool on Azure, with its infrastructure.
func scaleSet(version, image string) string {
	return checks.ExampleObject("cluster.x-k8s.io/v1beta2", "MachinePool", "prod-mp-0", fmt.Sprintf(`spec:
  clusterName: prod
  replicas: 3
  template:
    spec:
      clusterName: prod
      version: %s
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfig
          name: prod-mp-0
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachinePool
        name: prod-mp-0
`, version)) +
		"---\n" + checks.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta1", "AzureMachinePool", "prod-mp-0", fmt.Sprintf(`spec:
  location: westeurope
  template:
    vmSize: Standard_D2s_v3
    image: {id: %q}
`, image))
}
