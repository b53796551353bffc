package render_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhatALookUpFinds(t *testing.T) {
	cluster := func(text string, err error) *render.Live {
		objects := append(parse(t, text), nil)
		return &render.Live{Get: func(model.Reference) (*model.Object, error) { return objects[0], err }}
	}
	holding, empty, forbidden := cluster(variable("live"), nil), cluster("", nil), cluster("", errors.New("forbidden"))
	type result struct {
		value       string
		absent, gap bool
	}
	for name, tc := range map[string]struct {
		objects string
		live    *render.Live
		want    result
	}{
		"the object in the repository":              {variable("3"), nil, result{value: "3"}},
		"without it, nothing is known":              {"", nil, result{}},
		"nor with two that differ":                  {variable("3") + variable("4"), nil, result{}},
		"a hook prefers the repository":             {variable("3"), holding, result{value: "3"}},
		"a hook asks the cluster for a missing one": {"", holding, result{value: "live"}},
		"a hook asks it for an encrypted one":       {variable(ciphertext), holding, result{value: "live"}},
		"what is in neither is absent":              {"", empty, result{absent: true}},
		"a new encrypted one is not absent":         {variable(ciphertext), empty, result{value: ciphertext}},
		"what may not be read is a gap":             {"", forbidden, result{gap: true}},
	} {
		t.Run(name, func(t *testing.T) {
			r := repository{files: file("u.yaml", probe, tc.objects), input: render.Input{Live: tc.live}}.recipe(t)
			found := r.LookUp(sizes)
			got := result{absent: found.Absent, gap: len(r.RunSteps().Gaps) > 0}
			if found.Object != nil {
				got.value = found.Object.Find("data", "replicas").Text()
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestDigestsOfWhatIsLookedUp(t *testing.T) {
	files := file("flux.yaml",
		pipelinetest.Object(manifest.HelmRelease, "name: u", "valuesFrom: [{kind: ConfigMap, name: a}, {kind: Secret, name: sealed}, {kind: Secret, name: sops}]"),
		core("ConfigMap", "name: a, labels: {team: red}", "data: {values.yaml: 'size: small', other: unused}"),
		pipelinetest.Object(sealedSecret, "name: sealed", "encryptedData: {values.yaml: AgBy}, refreshInterval: 1h"),
		core("Secret", "name: sops", "stringData: {values.yaml: '"+ciphertext+"'}"))
	pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{
		"a key that is used":            {Old: "small", New: "large", Want: pipelinetest.ChangesBoth},
		"another key":                   {Old: "unused", New: "edited", Want: pipelinetest.KeepsBoth},
		"a label":                       {Old: "team: red", New: "team: blue", Want: pipelinetest.KeepsBoth},
		"the content of a SealedSecret": {Old: "AgBy", New: "AgCz", Want: pipelinetest.ChangesBoth},
		"how often it is refreshed":     {Old: "1h", New: "2h", Want: pipelinetest.KeepsBoth},
		"ciphertext":                    {Old: "data:YQ==", New: "data:Yg==", Want: pipelinetest.ChangesBoth},
	})
}

func TestAUnitKnowsItsSource(t *testing.T) {
	for name, tc := range map[string]struct {
		source             string
		suspended, lacking bool
	}{
		"a running one":   {gitSource("flux-system", fleetURL), false, false},
		"a suspended one": {pipelinetest.Object(gitRepository, "name: flux-system", "suspend: true"), true, false},
		"a missing one":   {"", false, true},
	} {
		t.Run(name, func(t *testing.T) {
			u := named(t, repository{files: file("u.yaml", fluxUnit("u", "path: ./pools"), tc.source) + file("pools/a.yaml", anyPool)}.rendered(t), "u")
			assert.Equal(t, tc.suspended, u.SourceSuspended)
			assert.Equal(t, tc.lacking, u.LacksInput())
			assert.Equal(t, tc.lacking, len(u.Providers) == 0)
		})
	}
}
