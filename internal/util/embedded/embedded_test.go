package embedded

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEmptyTables(t *testing.T) {
	type file struct{ Rows []int }
	for _, table := range []any{[]int(nil), []int{}, map[string]int{}, file{}, ""} {
		assert.ErrorContains(t, CheckNotEmpty("a.yaml", table), "a.yaml has no entries", "%#v", table)
		assert.Panics(t, func() { MustHaveEntries("a.yaml", table) }, "%#v", table)
	}
	for _, table := range []any{[]int{0}, map[string]int{"a": 0}, file{Rows: []int{0}}, "a"} {
		assert.Equal(t, table, MustHaveEntries("a.yaml", table))
	}
}

func TestText(t *testing.T) {
	assert.Equal(t, "a\n\nb\n", Text("a\r\n\r\nb\n"))
}
