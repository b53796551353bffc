package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// findingsOf lists "severity message" of one rule.
func findingsOf(t *testing.T, rule Rule, changed, base []string) string {
	t.Helper()
	_, result := evaluate(t, changed, base)
	var out []string
	for _, f := range result.Findings {
		if f.Rule == rule.ID {
			out = append(out, string(f.Severity)+" "+f.Message)
		}
	}
	return strings.Join(out, "\n")
}

func TestMinorSkipped(t *testing.T) {
	kind := func(name, release string) string { return strings.Replace(hostedPlane(release), "Kamaji", name, 1) }
	for name, test := range map[string]struct{ changed, base, want string }{
		"the next minor":            {hostedPlane("v1.31.9"), hostedPlane("v1.30.1"), "^$"},
		"two minors":                {hostedPlane("v1.32.0"), hostedPlane("v1.30.1"), "^warning .*to 1.31 first$"},
		"versions without a patch":  {hostedPlane(`"1.32"`), hostedPlane(`"1.30"`), "^warning"},
		"a provider's suffix":       {kind("RKE2", "v1.32.0+rke2r1"), kind("RKE2", "v1.30.1+rke2r1"), "^warning"},
		"an unknown provider":       {kind("Other", "v1.32.0"), kind("Other", "v1.30.1"), "^warning"},
		"an unfinished upgrade":     {hostedPlane("v1.32.0"), hostedPlane("v1.31.0") + "status: {version: v1.30.1}\n", "^warning .* from v1.30.1 to v1.32.0"},
		"no change during a skip":   {hostedPlane("v1.32.0"), hostedPlane("v1.32.0") + "status: {version: v1.30.1}\n", "^$"},
		"a downgrade":               {hostedPlane("v1.30.1"), hostedPlane("v1.32.0"), "^$"},
		"kubeadm's webhook refuses": {plane{version: "v1.34.0"}.yaml(), plane{version: "v1.32.1"}.yaml(), "^$"},
		"workers may skip":          {workers{version: "v1.34.0"}.yaml(), workers{version: "v1.32.1"}.yaml(), "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, minorSkipped, []string{test.changed}, []string{test.base}), name)
	}
}

func TestCannotScale(t *testing.T) {
	const behind = "v1.31.9"
	annotated := func(w workers, annotations string) string {
		return strings.Replace(w.yaml(), "  namespace: default\n", "  namespace: default\n  annotations: {"+annotations+"}\n", 1)
	}
	scaled := func(most string) string {
		return annotated(workers{version: behind}, autoscalerMin+": '1', "+autoscalerMax+": '"+most+"'")
	}
	small, large := workers{version: behind, replicas: 2}, workers{version: behind, replicas: 5}
	for name, test := range map[string]struct{ changed, base, basePlane, want string }{
		"more replicas":                 {large.yaml(), small.yaml(), "", "^warning .*KubeadmVersionSkew"},
		"fewer replicas":                {small.yaml(), large.yaml(), "", "^$"},
		"no change":                     {large.yaml(), large.yaml(), "", "^$"},
		"a higher maximum":              {scaled("9"), scaled("5"), "", "^warning"},
		"the check is skipped":          {annotated(large, skipPreflight+": KubeadmVersionSkew"), small.yaml(), "", "^$"},
		"upgraded in the same change":   {workers{replicas: 5}.yaml(), small.yaml(), "", "^$"},
		"reported as a stuck rollout":   {workers{version: behind, replicas: 5, infra: "b"}.yaml(), small.yaml(), "", "^$"},
		"the control plane goes first":  {large.yaml(), large.yaml(), behind, "^$"},
		"and leaves an autoscaler idle": {scaled("5"), scaled("5"), behind, "^info the autoscaler"},
	} {
		got := findingsOf(t, cannotScale, []string{test.changed, plane{}.yaml()}, []string{test.base, plane{version: test.basePlane}.yaml()})
		assert.Regexp(t, test.want, got, name)
	}
}
