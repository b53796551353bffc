package conceal

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
)

func TestReplace(t *testing.T) {
	shared := []rollout.Cause{{To: "a", Via: []string{"a"}}}
	pools := []rollout.Rollout{{Name: "a", Cluster: "a", How: "a", Why: "a", Because: shared}, {Because: shared}}
	texts := Find(&pools)
	assert.True(t, texts.ShowsChangedValues())

	texts.Replace(func(text string) string { return "<" + text + ">" })
	want := []rollout.Cause{{To: "<a>", Via: []string{"<a>"}}}
	assert.Equal(t, []rollout.Rollout{{Name: "a", Cluster: "a", How: "a", Why: "<a>", Because: want}, {Because: want}}, pools)
}

func TestMaskOutput(t *testing.T) {
	hide := strings.NewReplacer("1000", "${N}").Replace
	assert.JSONEq(t, `{"1000": 1000, "text": "${N}"}`, MaskOutput([]byte(`{"1000": 1000, "text": "1000"}`), hide))
	assert.Equal(t, "size: ${N}", MaskOutput([]byte("size: 1000"), hide))
}
