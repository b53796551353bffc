package plural

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCount(t *testing.T) {
	require.Equal(t, []string{"0 pools", "1 pool", "2 pools"}, []string{Count(0, "pool"), Count(1, "pool"), Count(2, "pool")})
}
