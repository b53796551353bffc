package rules

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestCitationsAreLinked fails if a rule's Source is reworded so that it loses its link.
func TestCitationsAreLinked(t *testing.T) {
	var pages strings.Builder
	for _, page := range Pages() {
		pages.Write(page)
	}
	for _, c := range citations {
		linked := strings.Contains(pages.String(), "["+c.name+"]("+c.url+")")
		assert.True(t, linked, "no rule cites %q", c.name)
	}
}
