package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// recorder plans one unit that records a text and counts its renders.
type recorder struct {
	record  func(*render.Recipe, ...string)
	text    string
	renders int
}

func (*recorder) Kind(model.GroupKind) render.Kind { return render.Kind{} }

func (p *recorder) Layout(r *render.Recipe, _ discover.Candidate) []*render.Recipe {
	r.Immediate = true
	p.record(r, p.text)
	r.AddStep(func(*render.Output) { p.renders++ })
	return []*render.Recipe{r}
}

func TestWhatEachWayOfRecordingCovers(t *testing.T) {
	type changes struct{ approval, digest, incidental, output bool }
	for name, tc := range map[string]struct {
		record func(*render.Recipe, ...string)
		want   changes
	}{
		"InApproval": {func(r *render.Recipe, texts ...string) { r.Approval().Add(texts...) }, changes{approval: true, digest: true, output: true}},
		"InDigest":   {(*render.Recipe).RecordInput, changes{digest: true, output: true}},
		"InCacheKey": {(*render.Recipe).RecordInCacheKey, changes{output: true}},
		"Incidental": {(*render.Recipe).RecordPossibleInput, changes{incidental: true}},
	} {
		t.Run(name, func(t *testing.T) {
			planner, renderer := &recorder{record: tc.record}, pipelinetest.Options().Renderer()
			renderer.Planner = planner
			unitWith := func(text string) *render.Unit {
				planner.text = text
				g, err := renderer.Graph(t.Context(), render.Input{Tree: pipelinetest.Tree("-- a.yaml --\n" + pipelinetest.Workers("")), Paths: []string{"."}})
				require.NoError(t, err)
				return g.Units()[0]
			}
			a, b := unitWith("a"), unitWith("b")
			assert.Equal(t, tc.want, changes{a.ApprovalDigest != b.ApprovalDigest, a.ChangeDigest != b.ChangeDigest, a.PossibleInputsDigest != b.PossibleInputsDigest, planner.renders == 2})
		})
	}
}

func TestWhichFilesMayChangeAnOutput(t *testing.T) {
	for name, want := range map[string]bool{
		"chart/values.yaml":          true,
		"chart/files/setup.sh":       true,
		"chart/.helmignore":          true,
		"app/.argocd-source-a.yaml":  true,
		".sourceignore":              true,
		"chart/README":               false,
		"docs/pools.md":              false,
		"chart/LICENSE":              false,
		"chart/templates/NOTES.txt":  false,
		"chart/.editorconfig":        false,
		".github/workflows/ci.yaml":  false,
		"rollout-approvals/one.yaml": false,
	} {
		assert.Equal(t, want, render.MayRead(name), name)
	}
}

func TestWhichFieldsCanReplaceMachines(t *testing.T) {
	for field, want := range map[string]bool{
		"spec":                               true,
		"spec.template.spec.version":         true,
		"metadata.name":                      true,
		"metadata.labels.team":               false,
		"spec.template.metadata.annotations": false,
		"spec.replicas":                      false,
		"spec.scaling.maxSize":               false,
		`metadata.annotations["hypershift.openshift.io/kubevirt-vm-jsonpatch"]`:                    true,
		`spec.topology.controlPlane.metadata.annotations["run.tanzu.vmware.com/resolve-os-image"]`: true,
		`metadata.annotations["cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size"]`:      false,
		`metadata.annotations["example.com/owner"]`:                                                false,
		"status.phase": false,
	} {
		assert.Equal(t, want, render.AffectsMachines(manifest.SplitPath(field)), field)
	}
}

func TestAnApprovalDoesNotChangeWhatItApproves(t *testing.T) {
	approving := func(kind, value string) string {
		return core(kind, "name: "+value+", labels: {"+manifest.ApprovalLabel+": 'true'}", "")
	}
	files := file("flux.yaml", fluxUnit("u", "path: ./pools")) +
		file("pools/approval.yaml", approving("ConfigMap", "alone")) +
		file("pools/approval-and-more.yaml", approving("ConfigMap", "mixed"), variable("1")) +
		file("pools/approval-secret.yaml", approving("Secret", "wrong-kind"))
	pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{
		"a file of approvals":         {Old: "alone", New: "edited", Want: pipelinetest.KeepsBoth},
		"a file with other objects":   {Old: "mixed", New: "edited", Want: pipelinetest.ChangesBoth},
		"a Secret that has the label": {Old: "wrong-kind", New: "edited", Want: pipelinetest.ChangesBoth},
	})
}
