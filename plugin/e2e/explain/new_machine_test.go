package explain

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	fieldCasesTime = "2026-12-28T12:00:00Z"
	imageFinding   = "check finds rollout/image-version"
)

func TestExplainShowsWhatCheckFinds(t *testing.T) {
	input := fixture.Read(t, casetest.Dir(t, "known-to-check-a")+"/input.yaml")
	inTopology := strings.NewReplacer(
		"  controlPlaneEndpoint:", "  topology: {classRef: {name: basic}, version: v1.32.6}\n  controlPlaneEndpoint:",
		"labels: {cluster.x-k8s.io/cluster-name: box}", "labels: {cluster.x-k8s.io/cluster-name: box, topology.cluster.x-k8s.io/owned: ''}",
	)
	for name, test := range map[string]struct {
		input, now, wantHealth string
		wantFinding            bool
	}{
		"a topology owns the pool":   {inTopology.Replace(input), fieldCasesTime, "Stuck", true},
		"the image is right":         {strings.ReplaceAll(input, "node-disk:v1.34", "node-disk:v1.32"), fieldCasesTime, "Stuck", false},
		"the machine is not overdue": {input, "2026-12-28T10:56:00Z", "Progressing", false},
	} {
		t.Run(name, func(t *testing.T) {
			got := program.RunWithInput(t, test.input, "explain", "md/web", "-n", "prod", "-f", "-", "--now", test.now)
			assert.Contains(t, got.Stdout, test.wantHealth, got.Stderr)
			assert.Equal(t, test.wantFinding, strings.Contains(got.Stdout, imageFinding), got.Stdout)
		})
	}
}

func TestLiveExplainReadsTheTemplatesOfASilentMachine(t *testing.T) {
	objects := dump{file: casetest.Dir(t, "known-to-check-a") + "/input.yaml"}.objects(t)
	s := fakekube.New(t)
	s.Kinds = nil
	for _, o := range objects {
		gvk := o.GroupVersionKind()
		kind := fakekube.Kind{Group: gvk.Group, Version: gvk.Version, Resource: strings.ToLower(gvk.Kind) + "s", Kind: gvk.Kind}
		if !slices.Contains(s.Kinds, kind) {
			s.Kinds = append(s.Kinds, kind)
		}
	}
	s.Add(t, documents(t, objects))

	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "md/web", "-n", "prod", "--now", fieldCasesTime)
	assert.Contains(t, got.Stdout, imageFinding, got.Stderr)
}

func TestLoopBlamesAProviderThatIsDown(t *testing.T) {
	input := fixture.Read(t, casetest.Dir(t, "loop-without-instance-a")+"/input.yaml") + `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: caph-controller-manager, namespace: caph-system, resourceVersion: "1"}
status:
  conditions: [{type: Available, status: "False", reason: MinimumReplicasUnavailable, lastTransitionTime: "2026-12-28T09:00:00Z"}]
`
	got := program.RunWithInput(t, input, "explain", "md/web", "-n", "prod", "-f", "-", "--now", fieldCasesTime)
	assert.Contains(t, got.Stdout, "Repair Deployment caph-controller-manager", got.Stderr)
}
