package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// findingsOf lists "severity message" of one rule.
func findingsOf(t *testing.T, rule string, changed, base []string) string {
	t.Helper()
	_, result := evaluate(t, changed, base)
	var out []string
	for _, f := range result.Findings {
		if f.Rule == rule {
			out = append(out, string(f.Severity)+" "+f.Message)
		}
	}
	return strings.Join(out, "\n")
}

func TestMinorSkipped(t *testing.T) {
	kind := func(name, release string) string {
		return strings.Replace(sample.HostedPlane(release), "Kamaji", name, 1)
	}
	for name, test := range map[string]struct{ changed, base, want string }{
		"the next minor":            {sample.HostedPlane("v1.31.9"), sample.HostedPlane("v1.30.1"), "^$"},
		"two minors":                {sample.HostedPlane("v1.32.0"), sample.HostedPlane("v1.30.1"), "^warning .*to 1.31 first$"},
		"versions without a patch":  {sample.HostedPlane(`"1.32"`), sample.HostedPlane(`"1.30"`), "^warning"},
		"a provider's suffix":       {kind("RKE2", "v1.32.0+rke2r1"), kind("RKE2", "v1.30.1+rke2r1"), "^warning"},
		"an unknown provider":       {kind("Other", "v1.32.0"), kind("Other", "v1.30.1"), "^warning"},
		"an unfinished upgrade":     {sample.HostedPlane("v1.32.0"), sample.HostedPlane("v1.31.0") + "status: {version: v1.30.1}\n", "^warning .* from v1.30.1 to v1.32.0"},
		"no change during a skip":   {sample.HostedPlane("v1.32.0"), sample.HostedPlane("v1.32.0") + "status: {version: v1.30.1}\n", "^$"},
		"a downgrade":               {sample.HostedPlane("v1.30.1"), sample.HostedPlane("v1.32.0"), "^$"},
		"kubeadm's webhook refuses": {sample.Plane{Version: "v1.34.0"}.YAML(), sample.Plane{Version: "v1.32.1"}.YAML(), "^$"},
		"workers may skip":          {sample.Workers{Version: "v1.34.0"}.YAML(), sample.Workers{Version: "v1.32.1"}.YAML(), "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/minor-skipped", []string{test.changed}, []string{test.base}), name)
	}
}

func TestCannotScale(t *testing.T) {
	const behind = "v1.31.9"
	annotated := func(w sample.Workers, annotations string) string {
		return strings.Replace(w.YAML(), "  namespace: default\n", "  namespace: default\n  annotations: {"+annotations+"}\n", 1)
	}
	scaled := func(most string) string {
		return annotated(sample.Workers{Version: behind}, poolspec.AutoscalerMin+": '1', "+poolspec.AutoscalerMax+": '"+most+"'")
	}
	small, large := sample.Workers{Version: behind, Replicas: 2}, sample.Workers{Version: behind, Replicas: 5}
	for name, test := range map[string]struct{ changed, base, basePlane, want string }{
		"more replicas":                 {large.YAML(), small.YAML(), "", "^warning .*KubeadmVersionSkew"},
		"fewer replicas":                {small.YAML(), large.YAML(), "", "^$"},
		"no change":                     {large.YAML(), large.YAML(), "", "^$"},
		"a higher maximum":              {scaled("9"), scaled("5"), "", "^warning"},
		"the check is skipped":          {annotated(large, compare.SkipPreflight+": KubeadmVersionSkew"), small.YAML(), "", "^$"},
		"upgraded in the same change":   {sample.Workers{Replicas: 5}.YAML(), small.YAML(), "", "^$"},
		"reported as a stuck rollout":   {sample.Workers{Version: behind, Replicas: 5, Infra: "b"}.YAML(), small.YAML(), "", "^$"},
		"the control plane goes first":  {large.YAML(), large.YAML(), behind, "^$"},
		"and leaves an autoscaler idle": {scaled("5"), scaled("5"), behind, "^info the autoscaler"},
	} {
		got := findingsOf(t, "rollout/cannot-scale", []string{test.changed, sample.Plane{}.YAML()}, []string{test.base, sample.Plane{Version: test.basePlane}.YAML()})
		assert.Regexp(t, test.want, got, name)
	}
}
