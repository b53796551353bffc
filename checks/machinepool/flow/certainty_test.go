package flow

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNegatedCertainty(t *testing.T) {
	assert.Equal(t, Yes, Not(No))
	assert.Equal(t, Maybe, Not(Maybe))
	assert.Equal(t, No, Not(Yes))
}
