package display

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWithoutMiddleKeepsWordsWhole(t *testing.T) {
	assert.Equal(t, "cannot evict ... its budget", WithoutMiddle("cannot evict basket-0 as it would violate its budget", 33))
	assert.Equal(t, "a xxx ... xxxxx", WithoutMiddle("a "+strings.Repeat("x", 40), 15))
	assert.Equal(t, "short", WithoutMiddle("short", 15))
}
