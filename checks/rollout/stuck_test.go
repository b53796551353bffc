package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// A pool whose versions stay apart from those of its control plane gets no new Machine.
func TestStuck(t *testing.T) {
	const older, newer = "v1.31.9", "v1.32.1"
	annotated := func(text, value string) string {
		return textedit.First(text, "  namespace: default\n", "  namespace: default\n  annotations: {"+wellknown.SkipPreflightChecksAnnotation+": '"+value+"'}\n")
	}
	for name, v := range map[string]struct {
		changed, base []string
		rule          string
		stuck         bool
	}{
		"lowered below the minor of the control plane": {[]string{sample.Workers{Version: older}.YAML(), sample.ControlPlane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "rollout/stuck", true},
		"lowered within the minor":                     {[]string{sample.Workers{Version: "v1.32.0"}.YAML(), sample.ControlPlane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "", false},
		"another image of a pool that waits":           {[]string{sample.Workers{Version: older, Infra: "b"}.YAML(), sample.ControlPlane{}.YAML()}, []string{sample.Workers{Version: older}.YAML(), sample.ControlPlane{}.YAML()}, "rollout/stuck", true},
		"the pool arrives with it":                     {[]string{sample.Workers{Version: newer, Infra: "b"}.YAML(), sample.ControlPlane{}.YAML()}, []string{sample.Workers{Version: older}.YAML(), sample.ControlPlane{}.YAML()}, "", false},
		"without kubeadm":                              {[]string{strings.Replace(sample.Workers{Version: older}.YAML(), "KubeadmConfigTemplate", "OtherConfigTemplate", 1), sample.ControlPlane{}.YAML()}, []string{strings.Replace(sample.Workers{}.YAML(), "KubeadmConfigTemplate", "OtherConfigTemplate", 1), sample.ControlPlane{}.YAML()}, "", false},
		"with the check switched off":                  {[]string{annotated(sample.Workers{Version: older}.YAML(), "A, KubeadmVersionSkew"), sample.ControlPlane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "", false},
		"with several switched off":                    {[]string{annotated(sample.Workers{Version: older}.YAML(), "A,KubeadmVersionSkew"), sample.ControlPlane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "", false},
		"with all switched off":                        {[]string{annotated(sample.Workers{Version: older}.YAML(), "All"), sample.ControlPlane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "", false},
		"with another check switched off":              {[]string{annotated(sample.Workers{Version: older}.YAML(), "ControlPlaneIsStable"), sample.ControlPlane{}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "rollout/stuck", true},
		"the control plane's own change is refused":    {[]string{sample.Workers{Version: "v1.33.2"}.YAML(), sample.ControlPlane{Version: "v1.33.2", Replicas: 4}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "rollout/plain-skew", true},
		"the control plane goes first":                 {[]string{sample.Workers{Version: "v1.33.2"}.YAML(), sample.ControlPlane{Version: "v1.33.2"}.YAML()}, []string{sample.Workers{}.YAML(), sample.ControlPlane{}.YAML()}, "", false},
		"a plain pool beside a topology":               {[]string{sample.Workers{Version: "v1.32.4"}.YAML(), sample.Cluster{}.YAML()}, []string{sample.Workers{}.YAML(), sample.Cluster{}.YAML()}, "rollout/stuck", true},
		"and at its version":                           {[]string{sample.Workers{Infra: "b"}.YAML(), sample.Cluster{}.YAML()}, []string{sample.Workers{}.YAML(), sample.Cluster{}.YAML()}, "", false},
	} {
		t.Run(name, func(t *testing.T) {
			list, result := evaluate(t, v.changed, v.base)
			stuck, rules := false, []string{}
			for _, r := range list {
				stuck = stuck || r.Stuck
			}
			for _, f := range result.Findings {
				if f.Rule == "rollout/stuck" || f.Rule == "rollout/plain-skew" {
					rules = append(rules, f.Rule)
				}
			}
			assert.Equal(t, v.stuck, stuck)
			assert.Equal(t, v.rule, strings.Join(rules, " "))
		})
	}
}
