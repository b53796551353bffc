// Package realtest finds the real components that integration tests run:
// `make test-integration` builds them and says in the environment where they are.
//
// The name of such a test begins with TestIntegration, by which hack/test.sh selects it.
// That is not needed in the packages that have no other tests, which the script lists.
package realtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

// Kube returns the folder with kube-apiserver, etcd, kube-controller-manager and
// kubectl, and skips without it.
func Kube(t testing.TB) string {
	t.Helper()
	return folder(t, "kube", "KUBEBUILDER_ASSETS", "kube-apiserver")
}

// Kubectl returns the kubectl of the same release.
func Kubectl(t testing.TB) string {
	t.Helper()
	return filepath.Join(Kube(t), "kubectl")
}

// Kustomize returns the kustomize program.
func Kustomize(t testing.TB) string {
	t.Helper()
	return filepath.Join(folder(t, "kustomize", "ROLLOUT_PIN_KUSTOMIZE", "kustomize"), "kustomize")
}

// basicPrograms are those that a clone and its Makefile need anyway.
var basicPrograms = []string{"git", "bash"}

// Program returns a program of the system, for example chromium or podman.
func Program(t testing.TB, name string) string {
	t.Helper()
	if !slices.Contains(basicPrograms, name) {
		Need(t, name)
	}

	path, err := exec.LookPath(name)
	if err != nil {
		Skip(t, name, name+" is not in PATH")
	}
	return path
}

func folder(t testing.TB, part, variable, program string) string {
	t.Helper()
	Need(t, part)
	dir := os.Getenv(variable)
	if dir == "" {
		Skip(t, part, variable+" is not set: run `make test-integration`")
	}
	if _, err := os.Stat(filepath.Join(dir, program)); err != nil {
		Skip(t, part, err.Error())
	}
	return dir
}

// Need marks a test as one that runs a real component. It fails under `make test`, because
// `make test-integration` would not select a test that arrives there.
func Need(t testing.TB, part string) {
	t.Helper()
	if os.Getenv("ROLLOUT_PIN_ONLY_GO") != "" {
		t.Fatalf("the test needs %s: begin its name with TestIntegration", part)
	}
	if testing.Short() {
		t.Skipf("%s: left out with -short", part)
	}
}

// Skip skips the test, or fails it if ROLLOUT_PIN_REQUIRE is set, because CI must leave nothing out.
// hack/programs.sh lists the programs that CI installs.
func Skip(t testing.TB, part, reason string) {
	t.Helper()
	if os.Getenv("ROLLOUT_PIN_REQUIRE") != "" {
		t.Fatalf("%s is required: %s", part, reason)
	}
	t.Skipf("%s: %s", part, reason)
}
