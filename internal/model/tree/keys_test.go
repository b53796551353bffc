package tree

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFresh(t *testing.T) {
	const data = `"a\"b" "a\"c" a "a\"b" "a"`
	var b Builder
	self := b.Open(Map, 0, 0)
	for _, key := range []struct {
		add   func()
		fresh bool
	}{
		{func() { b.Aside(0, `a"b`, Double) }, true},
		{func() { b.Aside(7, `a"c`, Double) }, true},
		{func() { b.Scalar(14, 1, 0) }, true},
		{func() { b.Aside(16, `a"b`, Double) }, false},
		{func() { b.Scalar(23, 1, Double) }, false},
	} {
		key.add()
		require.Equal(t, key.fresh, b.Fresh(self, []byte(data)))
		b.Scalar(0, 0, 0)
	}
}
