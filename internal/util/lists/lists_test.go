package lists

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLists(t *testing.T) {
	odd := func(n int) bool { return n%2 == 1 }
	list := []int{3, 1, 2, 3}
	require.Equal(t, []string{"3", "1", "2", "3"}, Map(list, strconv.Itoa))
	require.Equal(t, []int{3, 1, 3}, Filter(list, odd))
	require.Equal(t, [][]int{{3, 1, 3}, {2}}, GroupBy(list, odd))
	require.Equal(t, []int{1, 2, 3}, SortedUnique(list))
	require.Equal(t, []int{3, 1, 2}, Distinct(list))
	require.Equal(t, []int{0, 1, 2, 0, 0, 1, 0, 1, 2}, FlatMap(list, func(n int) []int { return []int{0, 1, 2}[:n] }))
	require.Equal(t, map[int]bool{1: true, 2: true, 3: true}, Set(list))
	require.Equal(t, 3, First(list))
	require.Zero(t, First([]int(nil)))
	require.Equal(t, []int{}, NonNil([]int(nil)))
	require.True(t, ContainsAny(list, 7, 2))
	require.False(t, ContainsAny(list, 7))
	require.Equal(t, []string{"spec.a", "spec.b"}, Prefixed("spec.", []string{"a", "b"}))

	even, found := Find(list, func(n int) bool { return !odd(n) })
	require.True(t, found)
	require.Equal(t, 2, even)
	_, found = Find([]int{2}, odd)
	require.False(t, found)

	require.Equal(t, []int{3, 1, 2, 3}, list, "the list stays as it is")
}
