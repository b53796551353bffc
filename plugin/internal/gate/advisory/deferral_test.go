package advisory

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// storedPool has a baseline, and a workload with a target unless that is empty.
func storedPool(baseline, target string) string {
	annotation := ""
	if target != "" {
		annotation = nodepool.AnnotationTarget + ": '" + target + "'"
	}
	workload := object("cluster.x-k8s.io/v1beta1", "MachineDeployment", "pool",
		"annotations: {"+wellknown.NodePoolAnnotation+": default/pool, "+annotation+"}| spec: {template: {spec: {version: 4.20.8}}}")
	pool := hostedPool(sharedIngress, nodepool.AnnotationBaseline+": '"+baseline+"'")
	return strings.ReplaceAll(pool, "namespace: default,", "namespace: default, resourceVersion: '1',") +
		textedit.First(workload, "namespace: default", "namespace: default-shop")
}

func TestDeferralNeedsTheDesignAndTheFormula(t *testing.T) {
	in, err := payload.Inputs{Cluster: payload.NewCluster(snapshot(t, hostedPool(sharedIngress, "")).List(nodepool.HostedClusterKind, "")[0]), Version: "4.20.8"}.Rollout()
	require.NoError(t, err)
	config, first, merged := payload.Sum("configuration"), payload.RolloutFormulas()[0], payload.RolloutFormulas()[1]
	old, baseline, target := first.HashWithoutVersion(config, in).String(), merged.HashWithoutVersion(config, in).String(), merged.Hash(config, in).String()

	for name, v := range map[string]struct {
		pools, to  string
		generation nodepool.Generation
		want       rollout.Answer
		twoSteps   bool
	}{
		"both are shown":                {pools: storedPool(baseline, target), want: rollout.No},
		"a baseline alone":              {pools: storedPool(baseline, ""), want: rollout.Unknown, twoSteps: true},
		"a leftover beside a new hash":  {pools: storedPool(old, target), want: rollout.Unknown, twoSteps: true},
		"the first formula":             {pools: storedPool(old, first.Hash(config, in).String()), want: rollout.Unknown, twoSteps: true},
		"the design without a formula":  {pools: hostedPool(sharedIngress, ""), generation: nodepool.GenerationC, want: rollout.Unknown, twoSteps: true},
		"leftovers under one hash":      {pools: storedPool(baseline, target), generation: nodepool.GenerationA, want: rollout.Unknown, twoSteps: true},
		"to a release without a design": {pools: storedPool(baseline, target), to: ":v0.1.81", want: rollout.Unknown},
		"a manifest":                    {pools: hostedPool(sharedIngress, ""), want: rollout.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			a := assess(t, hypershift("@sha256:a", ""), hypershift(v.to+"@sha256:b", ""), v.pools, v.generation)
			encoded, err := json.Marshal(a.Result().Findings)
			require.NoError(t, err)
			findings := string(encoded)
			assert.Equal(t, v.twoSteps, strings.Contains(findings, "two steps"), findings)
			assert.Equal(t, v.want == rollout.No, strings.Contains(findings, "the HyperShift operator postpones the effect"), findings)
			if v.want == rollout.No {
				assert.Empty(t, a.Verdicts())
			} else if assert.Len(t, a.Verdicts(), 1) {
				assert.Equal(t, v.want, a.Verdicts()[0].Rolls)
			}
		})
	}
}

func TestStoredApprovalsOfABuildDoNotHoldTheFeatureSet(t *testing.T) {
	identity := func(tag, container string) string {
		return Changes(snapshot(t, hypershift(":v0.1.80", "")).All(), snapshot(t, hypershift(tag, container)).All())[0].identity()
	}
	assert.Equal(t, identity(":v0.1.81", ""), identity(":v0.1.81", preview))
	assert.NotEqual(t, identity(":v0.1.80", preview), identity(":v0.1.80", strings.Replace(preview, "Tech", "Dev", 1)))
}
