package rollout

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestCannotScale(t *testing.T) {
	const behind = "v1.31.9"
	annotated := func(w sample.Workers, annotations string) string {
		return textedit.First(w.YAML(), "  namespace: default\n", "  namespace: default\n  annotations: {"+annotations+"}\n")
	}
	scaled := func(most string) string {
		return annotated(sample.Workers{Version: behind}, wellknown.AutoscalerMinSizeAnnotation+": '1', "+wellknown.AutoscalerMaxSizeAnnotation+": '"+most+"'")
	}
	small, large := sample.Workers{Version: behind, Replicas: 2}, sample.Workers{Version: behind, Replicas: 5}
	for name, test := range map[string]struct{ changed, base, basePlane, want string }{
		"more replicas":                 {large.YAML(), small.YAML(), "", "^warning .*KubeadmVersionSkew"},
		"fewer replicas":                {small.YAML(), large.YAML(), "", "^$"},
		"no change":                     {large.YAML(), large.YAML(), "", "^$"},
		"a higher maximum":              {scaled("9"), scaled("5"), "", "^warning"},
		"the check is skipped":          {annotated(large, wellknown.SkipPreflightChecksAnnotation+": KubeadmVersionSkew"), small.YAML(), "", "^$"},
		"upgraded in the same change":   {sample.Workers{Replicas: 5}.YAML(), small.YAML(), "", "^$"},
		"reported as a stuck rollout":   {sample.Workers{Version: behind, Replicas: 5, Infra: "b"}.YAML(), small.YAML(), "", "^$"},
		"the control plane goes first":  {large.YAML(), large.YAML(), behind, "^$"},
		"and leaves an autoscaler idle": {scaled("5"), scaled("5"), behind, "^info the autoscaler"},
	} {
		got := findingsOf(t, "rollout/cannot-scale", []string{test.changed, sample.ControlPlane{}.YAML()}, []string{test.base, sample.ControlPlane{Version: test.basePlane}.YAML()})
		assert.Regexp(t, test.want, got, name)
	}
}
