package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestMinorSkipped(t *testing.T) {
	kind := func(name, release string) string {
		return textedit.First(sample.HostedControlPlane(release), "Kamaji", name)
	}
	for name, test := range map[string]struct{ changed, base, want string }{
		"the next minor":            {sample.HostedControlPlane("v1.31.9"), sample.HostedControlPlane("v1.30.1"), "^$"},
		"two minors":                {sample.HostedControlPlane("v1.32.0"), sample.HostedControlPlane("v1.30.1"), "^warning .*to 1.31 first$"},
		"versions without a patch":  {sample.HostedControlPlane(`"1.32"`), sample.HostedControlPlane(`"1.30"`), "^warning"},
		"a provider's suffix":       {kind("RKE2", "v1.32.0+rke2r1"), kind("RKE2", "v1.30.1+rke2r1"), "^warning"},
		"an unknown provider":       {kind("Other", "v1.32.0"), kind("Other", "v1.30.1"), "^warning"},
		"an unfinished upgrade":     {sample.HostedControlPlane("v1.32.0"), sample.HostedControlPlane("v1.31.0") + "status: {version: v1.30.1}\n", "^warning .* from v1.30.1 to v1.32.0"},
		"no change during a skip":   {sample.HostedControlPlane("v1.32.0"), sample.HostedControlPlane("v1.32.0") + "status: {version: v1.30.1}\n", "^$"},
		"a downgrade":               {sample.HostedControlPlane("v1.30.1"), sample.HostedControlPlane("v1.32.0"), "^$"},
		"kubeadm's webhook refuses": {sample.ControlPlane{Version: "v1.34.0"}.YAML(), sample.ControlPlane{Version: "v1.32.1"}.YAML(), "^$"},
		"workers may skip":          {sample.Workers{Version: "v1.34.0"}.YAML(), sample.Workers{Version: "v1.32.1"}.YAML(), "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/minor-skipped", []string{test.changed}, []string{test.base}), name)
	}
}
