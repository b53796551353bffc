package pipeline_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestWhichEditsReachTheUsersOfAClass(t *testing.T) {
	encrypted := strings.Replace(template, "image: one", "template: {spec: {image: 'ENC[AES256_GCM,data:one,type:str]'}}", 1)
	for name, tc := range map[string]struct {
		objects string
		edit    [2]string
		live    bool
		want    []string
	}{
		"the spec of a class":              {objects: class, edit: [2]string{"small", "large"}, want: []string{"general"}},
		"the spec of one of its templates": {objects: class + template, edit: editImage, want: []string{"small"}},
		"an encrypted value of that":       {objects: class + encrypted, edit: [2]string{"data:one", "data:two"}, want: []string{"small"}},
		"not the template of a pool":       {objects: workers + template, edit: editImage},
		"not the labels of a class":        {objects: class, edit: [2]string{"name: general", "name: general, labels: {a: b}"}},
		"not an unchanged class":           {objects: class + template + workers, edit: addReplica},
		"not a new class":                  {objects: template, edit: [2]string{template, template + class}},
		"not a removed class":              {objects: class + template, edit: [2]string{class, ""}},
		"not if the base is a cluster":     {objects: class + template, edit: editImage, live: true},
	} {
		t.Run(name, func(t *testing.T) {
			before := file("a.yaml", tc.objects)
			edits := compared(t, before, replaced(t, before, tc.edit), pipeline.Mode{Live: tc.live}).ClassEdits()
			assert.ElementsMatch(t, tc.want, lists.Map(edits, func(e pipeline.ClassEdit) string { return e.Object.Name }))
		})
	}
}

func TestWhatTheDigestOfAClassEditCovers(t *testing.T) {
	plain := file("a.yaml", class, template, configMap("banner"))
	chart := pipelinetest.Chart("classes", class+template+configMap("banner"))
	encrypted := strings.Replace(plain, "image: one", "template: {spec: {image: 'ENC[AES256_GCM,image: one,type:str]'}}", 1)
	for name, tc := range map[string]struct {
		before  string
		further [2]string
		changes bool
	}{
		"the new spec":                           {plain, [2]string{"image: two", "image: three"}, true},
		"not the rest of the file":               {plain, editBanner, false},
		"all inputs of a chart":                  {chart, editBanner, true},
		"all inputs of a unit with hidden specs": {encrypted, editBanner, true},
	} {
		t.Run(name, func(t *testing.T) {
			digest := func(after string) string {
				edits := compared(t, tc.before, after, pipeline.Mode{}).ClassEdits()
				require.Len(t, edits, 1)
				return edits[0].Digest
			}
			after := replaced(t, tc.before, editImage)
			assert.Equal(t, tc.changes, digest(after) != digest(replaced(t, after, tc.further)))
		})
	}
}
