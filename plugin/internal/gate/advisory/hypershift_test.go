package advisory

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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

// reconciledPool comes from a cluster. It has the annotations and the conditions, which are all up to date.
func reconciledPool(annotations, spec string, conditions ...string) string {
	list := lists.Map(conditions, func(c string) string { return "{observedGeneration: 1, " + c + "}" })
	return object("hypershift.openshift.io/v1beta1", "HostedCluster", "shop", "spec: {platform: {type: AWS}}") +
		object("hypershift.openshift.io/v1beta1", "NodePool", "pool", "uid: u, resourceVersion: '1', generation: 1, annotations: {"+annotations+"}|"+
			"spec: {clusterName: shop, replicas: 2, "+spec+"}, status: {version: 4.20.8, conditions: ["+strings.Join(list, ", ")+"]}")
}

func TestDeferral(t *testing.T) {
	manifest := hostedPool(sharedIngress, "")
	for _, test := range []struct {
		name, from, to, pools string
		want                  rollout.Answer
	}{
		{name: "the upgrade that brings the rollout hash", from: ":v0.1.86", to: ":v0.1.89", pools: manifest, want: rollout.No},
		{name: "between releases with it", from: ":v0.1.88", to: ":v0.1.89", pools: storedPool("2862414f", ""), want: rollout.No},
		{name: "between releases without it", from: ":v0.1.85", to: ":v0.1.86", pools: manifest, want: rollout.Unknown},
		{name: "a baseline that a downgrade has left", from: ":v0.1.86", to: ":v0.1.89", pools: storedPool("2862414f", "a9ac72f5"), want: rollout.Unknown},
		{name: "a product's builds, and a pool that shows the rollout hash", from: ":v2.9.0", to: ":v2.9.1", pools: storedPool("2862414f", "a9ac72f5"), want: rollout.No},
		{name: "a product's builds, and a baseline alone", from: ":v2.9.0", to: ":v2.9.1", pools: storedPool("2862414f", ""), want: rollout.Unknown},
		{name: "a product's builds, and a manifest", from: ":v2.9.0", to: ":v2.9.1", pools: manifest, want: rollout.Unknown},
	} {
		t.Run(test.name, func(t *testing.T) {
			a := assess(t, hypershift(test.from, ""), hypershift(test.to, ""), test.pools)

			isPostponed := slices.ContainsFunc(a.Result().Findings, func(f model.Finding) bool { return f.Subject == "advisory/hypershift-haproxy-build/no" })
			assert.Equal(t, test.want == rollout.No, isPostponed)
			if test.want == rollout.No {
				assert.Empty(t, a.Verdicts())
			} else if assert.Len(t, a.Verdicts(), 1) {
				assert.Equal(t, test.want, a.Verdicts()[0].Rolls)
			}
		})
	}
}

func TestLostEdit(t *testing.T) {
	withSpec := func(spec string) string {
		return textedit.First(releasePool("4.20.8", "platform: {type: Agent}"), "replicas: 2", "replicas: 2"+spec)
	}
	const pause, config = ", pausedUntil: 'true'", ", config: [{name: tuning}]"
	paused := withSpec(pause)
	blocked := reconciledPool("", "config: [{name: broken}]", "type: ValidMachineConfig, status: 'False', reason: ValidationFailed")

	for _, test := range []struct {
		name, from, to, existing, desired string
		wantLost                          bool
	}{
		{name: "a paused manifest", from: ":v0.1.86", to: ":v0.1.87", existing: paused, desired: paused, wantLost: true},
		{name: "a pool that its configuration blocks", from: ":v0.1.86", to: ":v0.1.87", existing: blocked, desired: blocked, wantLost: true},
		{name: "an edit that comes with the pause", from: ":v0.1.86", to: ":v0.1.87", existing: withSpec(""), desired: withSpec(pause + config), wantLost: true},
		{name: "a build without a release number", from: ":v0.1.86", to: "@sha256:a", existing: paused, desired: paused, wantLost: true},
		{name: "a pause that only begins", from: ":v0.1.86", to: ":v0.1.87", existing: withSpec(""), desired: paused},
		{name: "a new release takes the edit along", from: ":v0.1.86", to: ":v0.1.87", existing: paused, desired: strings.Replace(paused, "4.20.8", "4.20.9", 1)},
		{name: "before the rollout hash", from: ":v0.1.85", to: ":v0.1.86", existing: paused, desired: paused},
		{name: "after it", from: ":v0.1.87", to: ":v0.1.89", existing: paused, desired: paused},
	} {
		t.Run(test.name, func(t *testing.T) {
			operator := snapshot(t, hypershift(test.to, "")).All()
			changes := Changes(snapshot(t, hypershift(test.from, "")).All(), operator)
			a := Assess(Input{Changes: changes, Existing: snapshot(t, test.existing), Desired: snapshot(t, test.desired)})

			assert.Equal(t, test.wantLost, a.WhyEditIsLost(operator[0].Reference()) != "")
		})
	}
}

func TestAdviceToPauseWarnsOfLostEdits(t *testing.T) {
	for from, want := range map[string]bool{":v0.1.86": true, ":v0.1.88": false} {
		a := assess(t, hypershift(from, ""), hypershift(":v0.1.89", ""), hostedPool("type: AWS", ""))
		assert.Equal(t, want, strings.Contains(a.Result().Findings[0].Fix.Description, "never rolls it out"), from)
	}
}

func TestStoredApprovalsOfABuildDoNotHoldTheFeatureSet(t *testing.T) {
	identity := func(tag, container string) string {
		return Changes(snapshot(t, hypershift(":v0.1.80", "")).All(), snapshot(t, hypershift(tag, container)).All())[0].identity()
	}
	assert.Equal(t, identity(":v0.1.81", ""), identity(":v0.1.81", preview))
	assert.NotEqual(t, identity(":v0.1.80", preview), identity(":v0.1.80", strings.Replace(preview, "Tech", "Dev", 1)))
}
