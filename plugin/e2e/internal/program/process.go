package program

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// PeakEnv names a file into which the process writes its peak memory, in megabytes, on Linux.
// The parent cannot ask for that: what the system tells it includes its own.
const PeakEnv = "ROLLOUT_PIN_TEST_PEAK"

// TestMain calls MainIfNamed, and then runs the tests.
func TestMain(m *testing.M) {
	MainIfNamed()
	os.Exit(m.Run())
}

// MainIfNamed makes a test binary the program when it is started under the program's name.
// That saves linking the program for tests that need a process.
func MainIfNamed() {
	if filepath.Base(os.Args[0]) == Name {
		Main()
	}
}

// Main is the program's main function.
func Main() {
	code := plugin.Main(context.Background(), os.Args, os.Stdin, os.Stdout, os.Stderr)
	writePeak(os.Getenv(PeakEnv))
	os.Exit(code)
}

func writePeak(file string) {
	if file == "" {
		return
	}

	// The test that reads the file notices if it is missing.
	status, _ := os.ReadFile("/proc/self/status")
	_, after, found := strings.Cut(string(status), "VmHWM:")
	if !found {
		return
	}

	kilobytes, _ := strconv.Atoi(strings.Fields(after)[0])
	_ = os.WriteFile(file, []byte(strconv.Itoa(kilobytes>>10)), 0o600)
}

// InPath returns a folder that has the test binary under the program's name. The package
// must call MainIfNamed.
func InPath(t *testing.T) string {
	t.Helper()
	self, err := os.Executable()
	require.NoError(t, err)

	dir := t.TempDir()
	require.NoError(t, os.Symlink(self, filepath.Join(dir, Name)))

	return dir
}
