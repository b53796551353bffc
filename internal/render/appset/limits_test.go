package appset

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

func TestTimeIsTheLastDefence(t *testing.T) {
	r, err := newRenderer(true, nil)
	require.NoError(t, err)
	r.cpu = sandbox.NewCPUTimer(-time.Hour) // as if the time were used up

	_, err = r.render("{{ range 3 }}{{ end }}", nil)
	assert.ErrorContains(t, err, "60 seconds of CPU time")
}

func TestACountEndsALoopThatOnlyReads(t *testing.T) {
	r, err := newRenderer(true, nil)
	require.NoError(t, err)

	_, err = r.render(`{{ $s := repeat 999999 "x" }}{{ range 999999 }}{{ $_ := hasPrefix "y" $s }}{{ end }}`, nil)
	assert.ErrorContains(t, err, "the limit of 2 GiB")
}

func TestACountEndsARunawayLoop(t *testing.T) {
	r, err := newRenderer(true, nil)
	require.NoError(t, err)
	r.cpu = sandbox.NewCPUTimer(time.Hour) // so that a slow machine changes nothing

	_, err = r.render("{{ range 99999999999 }}{{ end }}", nil)
	require.ErrorIs(t, err, errBudget)
	assert.Greater(t, r.spent, maxBytes)
}
