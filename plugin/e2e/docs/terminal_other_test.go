//go:build !linux

package docs

import (
	"os"
	"testing"
)

func openTerminal(t *testing.T) (screen, device *os.File) {
	t.Helper()
	t.Skip("the examples run on a pseudo-terminal of Linux")
	return nil, nil
}
