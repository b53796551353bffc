package topology

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestDeferredPoolsGetTheWarningsOfPins(t *testing.T) {
	const deferring = "md-0+" + wellknown.DeferUpgradeAnnotation
	all := []string{"pin/headroom", "pin/kubeadm-join", "pin/preflight-blocks-scale"}
	skipping := func(s exampleCluster) string {
		return textedit.First(s.manifest(), wellknown.DeferUpgradeAnnotation+`: ""`, wellknown.DeferUpgradeAnnotation+": \"\"\n            "+wellknown.SkipPreflightChecksAnnotation+": All")
	}
	before := scene{}.documents(cluster("v1.31.4", "md-0"))
	for name, v := range map[string]struct {
		input string
		base  []string
		want  []string
	}{
		"a minor behind": {cluster("v1.32.1", deferring).manifest(), before, all},
		"a patch behind": {cluster("v1.31.5", deferring).manifest(), before, []string{"pin/headroom", "pin/preflight-blocks-scale"}},
		"not behind":     {cluster("v1.31.4", deferring).manifest(), before, nil},
		"a hold":         {cluster("v1.32.1", "md-0+"+wellknown.HoldUpgradeSequenceAnnotation).manifest(), before, all},
		"left behind earlier": {
			cluster("v1.32.1", deferring).manifest(), scene{runs: map[string]string{"md-0": "v1.31.4"}}.documents(cluster("v1.32.1", deferring)), all,
		},
		"checks skipped too late to arrive": {skipping(cluster("v1.32.1", deferring)), before, all},
		"checks skipped beforehand": {
			skipping(cluster("v1.32.1", deferring)), []string{skipping(cluster("v1.31.4", deferring)), classYAML(sampleClass)}, []string{"pin/headroom"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, got := evaluate(t, Settings{Profile: Released}, []string{v.input}, v.base...)
			var pinRules []string
			for _, f := range got.Findings {
				if isPinRule(f.Rule) {
					pinRules = append(pinRules, f.Rule)
					assert.Contains(t, f.Field, "annotations", "the finding is at the annotation")
					assert.NotRegexp(t, "raise the pin|pin it to a newer version", f.Fix.Description)
				}
			}
			assert.ElementsMatch(t, v.want, pinRules)
		})
	}
}

func TestFixesGiveTheWholePreflightAnnotation(t *testing.T) {
	annotated := func(version string) string {
		text := cluster(version, "md-0@v1.31.4+"+wellknown.SkipPreflightChecksAnnotation).manifest()
		return textedit.First(text, wellknown.SkipPreflightChecksAnnotation+`: ""`, wellknown.SkipPreflightChecksAnnotation+": ControlPlaneIsStable")
	}
	_, got := evaluate(t, Settings{Profile: CAEP}, []string{annotated("v1.32.1")}, annotated("v1.31.4"), classYAML(sampleClass))
	fixes := map[string]string{}
	for _, f := range got.Findings {
		if f.Fix != nil {
			fixes[f.Rule] = f.Fix.Description
		}
	}

	for rule, value := range map[string]string{
		preflightBlocksScale.ID: "ControlPlaneIsStable,ControlPlaneVersionSkew,KubeadmVersionSkew",
		kubeadmJoin.ID:          "ControlPlaneIsStable,ControlPlaneVersionSkew,KubeadmVersionSkew",
	} {
		assert.Contains(t, fixes[rule], "`"+wellknown.SkipPreflightChecksAnnotation+": "+value+"`", rule)
	}
	const where = "in metadata.annotations of the pool's entry"
	assert.Contains(t, fixes[kubeadmJoin.ID], where)
	assert.Contains(t, fixes[preflightBlocksScale.ID], where)
	assert.Contains(t, fixes[preflightBlocksScale.ID], "install the control plane's version of kubeadm")
}
