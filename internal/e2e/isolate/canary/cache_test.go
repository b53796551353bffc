package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// passingTest counts its runs. It reads the user's settings where Go's cache does not see it.
const passingTest = `package sample

import (
	"net/http"
	"os"
	"regexp"
	"testing"
)

var action, kubeconfig, cache, runs = os.Getenv("ACTION"), os.Getenv("KUBECONFIG"), os.Getenv("ROLLOUT_PIN_CACHE"), os.Getenv("RUNS")

func Test(t *testing.T) {
	before, _ := os.ReadFile(runs)
	os.WriteFile(runs, append(before, '.'), 0o600)

	switch text, _ := os.ReadFile(kubeconfig); action {
	case "cluster":
		if server := regexp.MustCompile("http://127.0.0.1:[0-9]+").Find(text); server != nil {
			http.Get(string(server) + "/version")
		}
	case "cache":
		os.Mkdir(cache, 0o700)
	default:
		os.Getenv("KUBECONFIG")
	}
}
`

var goTest = []string{"go", "test", "."}

// enterSample changes into a module with passingTest, and returns a function that counts its runs.
func enterSample(t *testing.T, action string) (runs func() int) {
	t.Helper()
	if testing.Short() {
		t.Skip("it compiles and links a test")
	}
	counter := filepath.Join(t.TempDir(), "runs")
	t.Setenv("RUNS", counter)
	t.Setenv("ACTION", action)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("go.mod", []byte("module sample\n"), 0o600))
	require.NoError(t, os.WriteFile("sample_test.go", []byte(passingTest), 0o600))

	return func() int {
		text, err := os.ReadFile(counter)
		require.NoError(t, err)
		return strings.Count(string(text), ".")
	}
}

func TestRepeatTakesResultsFromTheCache(t *testing.T) {
	runs := enterSample(t, "nothing")

	require.NoError(t, run(goTest))
	require.NoError(t, run(goTest))
	require.Equal(t, 1, runs())
}

func TestCacheHidesNoUseOfTheSettings(t *testing.T) {
	for action, want := range map[string]string{
		"cluster": "the user's cluster got GET /version",
		"cache":   "ROLLOUT_PIN_CACHE was written to",
	} {
		t.Run(action, func(t *testing.T) {
			runs := enterSample(t, action)

			require.ErrorContains(t, run(goTest), want)
			require.ErrorContains(t, run(goTest), want)
			require.Equal(t, 2, runs())
		})
	}
}
