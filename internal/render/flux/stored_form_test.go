package flux

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestStoredFormHasTheKeysOfReasons(t *testing.T) {
	hidden := render.Opaque{Token: "token", Reason: wording.New("key", "reworded")}
	p := postBuild{defined: map[string]variable{"size": {uncertainty: hidden}, "zone": {value: "a", hasValue: true, uncertainty: hidden}}, ofUndefined: hidden}

	const stored = "{ token  key  false  false false false false false false false}"
	assert.Equal(t, "map[zone:a] map[size:"+stored+" zone:"+stored+"] "+stored, p.storedForm())
}
