package main

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// shippedPod is the pod of a Deployment or Job in a file below gitops.
type shippedPod struct {
	file string
	pod  corev1.Pod
}

func shippedPods(t *testing.T) []shippedPod {
	t.Helper()
	files := os.DirFS("../../gitops")
	var pods []shippedPod
	require.NoError(t, fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".yaml" {
			return err
		}
		text, err := fs.ReadFile(files, name)
		require.NoError(t, err)
		for _, pod := range podsIn(t, string(text)) {
			pods = append(pods, shippedPod{file: name, pod: pod})
		}
		return nil
	}))
	require.NotEmpty(t, pods)
	return pods
}

var workloadKind = regexp.MustCompile(`(?m)^kind: (Deployment|Job)$`)

func podsIn(t *testing.T, manifests string) []corev1.Pod {
	t.Helper()
	var pods []corev1.Pod
	for document := range strings.SplitSeq(manifests, "\n---\n") {
		if !workloadKind.MatchString(document) {
			continue
		}
		var workload struct {
			Spec struct{ Template corev1.Pod }
		}
		require.NoError(t, yaml.Unmarshal([]byte(document), &workload))

		pod := workload.Spec.Template
		pod.APIVersion, pod.Kind, pod.Name = "v1", "Pod", "shipped"
		pods = append(pods, pod)
	}
	return pods
}

func TestShippedPodsAreAdmittedAsRestricted(t *testing.T) {
	program := tool(t, "kube", "KUBEBUILDER_ASSETS", "kubectl")
	dir := t.TempDir()
	kubeconfig := filepath.Join(dir, "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, startAPIServer(t, filepath.Dir(program)).KubeConfig, 0o600))
	create := func(manifest []byte, flags ...string) (string, error) {
		args := append([]string{"create", "-f", "-", "--kubeconfig", kubeconfig, "--cache-dir", dir}, flags...)
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Stdin = bytes.NewReader(manifest)
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	admit := func(t *testing.T, pod corev1.Pod) (string, error) {
		t.Helper()
		manifest, err := yaml.Marshal(pod)
		require.NoError(t, err)
		return create(manifest, "--namespace=restricted", "--dry-run=server")
	}
	out, err := create([]byte("apiVersion: v1\nkind: Namespace\nmetadata: {name: restricted, labels: {pod-security.kubernetes.io/enforce: restricted}}"))
	require.NoError(t, err, out)

	for _, shipped := range shippedPods(t) {
		t.Run(shipped.file, func(t *testing.T) {
			pod := shipped.pod
			out, err := admit(t, pod)
			require.NoError(t, err, out)

			// The server enforces the level, so the pod did not pass unexamined.
			pod.Spec.Containers[0].SecurityContext = nil
			out, err = admit(t, pod)
			require.Error(t, err)
			assert.Contains(t, out, `violates PodSecurity "restricted`)
		})
	}
}

// OpenShift's restricted-v2 refuses a user ID outside the range of the namespace.
func TestOnlyPodsWithOtherImagesChooseAUser(t *testing.T) {
	withOtherImages := []string{"fleet/cluster/job.yaml", "fleet/cluster/merge.yaml"}
	for _, shipped := range shippedPods(t) {
		text, err := os.ReadFile(filepath.Join("../../gitops", shipped.file))
		require.NoError(t, err)
		if slices.Contains(withOtherImages, shipped.file) {
			assert.Contains(t, string(text), "On OpenShift, remove runAsUser.", shipped.file)
		} else {
			assert.NotContains(t, string(text), "runAsUser", shipped.file)
		}
	}
}
