package memo

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTextsThatShareASlotKeepTheirOwnResults(t *testing.T) {
	var cache Cache[string]
	for i := range 6 * slots {
		text := "pool-" + strconv.Itoa(i%(2*slots))
		require.Equal(t, strings.ToUpper(text), cache.Get(text, strings.ToUpper))
	}
}

func TestOnlyShortTextsAreKept(t *testing.T) {
	var cache Cache[int]
	calls := 0
	count := func(string) int {
		calls++
		return calls
	}

	short := strings.Repeat("x", maxCachedLength)
	assert.Equal(t, 1, cache.Get(short, count))
	assert.Equal(t, 1, cache.Get(short, count))
	assert.Equal(t, 2, cache.Get(short+"x", count))
	assert.Equal(t, 3, cache.Get(short+"x", count))
}
