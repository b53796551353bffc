package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestKrewInstallFromAClone(t *testing.T) {
	krew := tool(t, "krew", "ROLLOUT_PIN_KREW", "krew")
	kubectl := tool(t, "kube", "KUBEBUILDER_ASSETS", "kubectl")

	// Krew takes a program in its own folder without a receipt for an outdated installation.
	tools := t.TempDir()
	require.NoError(t, os.Symlink(krew, filepath.Join(tools, "kubectl-krew")))

	root := t.TempDir()
	bin := filepath.Join(root, "bin")
	t.Setenv("KREW_ROOT", root)
	t.Setenv("KREW_NO_UPGRADE_CHECK", "1")
	t.Setenv("PATH", strings.Join([]string{bin, tools, os.Getenv("PATH")}, string(os.PathListSeparator)))

	run := func(program string, args ...string) string {
		out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
		require.NoError(t, err, "%s %v\n%s", program, args, out)
		return string(out)
	}
	run("git", "init", "-q", filepath.Join(root, "index", "default"))

	for range 2 {
		assert.Contains(t, run("make", "-C", "../..", "krew-install"), "Installed plugin: rollout-pin")
		assert.Contains(t, run(kubectl, "rollout-pin", "explain", "--help"), "NodePool")
	}

	run(kubectl, "krew", "uninstall", "rollout-pin")
	assert.NoFileExists(t, filepath.Join(bin, "kubectl-rollout_pin"))
}

func TestKrewInstallSaysHowToGetKrew(t *testing.T) {
	tools := t.TempDir()
	for _, name := range []string{"bash", "cat", "dirname"} {
		program, err := exec.LookPath(name)
		require.NoError(t, err)
		require.NoError(t, os.Symlink(program, filepath.Join(tools, name)))
	}

	cmd := exec.CommandContext(t.Context(), "make", "-C", "../..", "krew-install")
	cmd.Env = append(cmd.Environ(), "PATH="+tools)
	out, err := cmd.CombinedOutput()

	require.Error(t, err)
	assert.Contains(t, string(out), "https://krew.sigs.k8s.io/")
	assert.NotContains(t, string(out), "bin/kubectl-rollout_pin", "a build announces its binary")
}
