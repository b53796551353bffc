package appset

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTimeIsTheLastDefence(t *testing.T) {
	r, err := newRenderer(true, nil)
	require.NoError(t, err)
	r.deadline = r.deadline.Add(-2 * maxTime) // as if the time were used up

	_, err = r.render("{{ range 3 }}{{ end }}", nil)
	assert.ErrorContains(t, err, "60 seconds")
}

func TestACountEndsARunawayLoop(t *testing.T) {
	r, err := newRenderer(true, nil)
	require.NoError(t, err)
	r.deadline = r.deadline.AddDate(1, 0, 0) // so that a slow machine changes nothing

	_, err = r.render("{{ range 99999999999 }}{{ end }}", nil)
	require.ErrorIs(t, err, errBudget)
	assert.Greater(t, r.spent, maxBytes)
}
