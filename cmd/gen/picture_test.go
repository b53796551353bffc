package main

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPictureIsFresh(t *testing.T) {
	want, err := picture()
	require.NoError(t, err)
	got, err := os.ReadFile("../../docs/report.svg")
	require.NoError(t, err)
	assert.Equal(t, want, string(got), "docs/report.svg is out of date; run: go run ./cmd/gen docs")
}
