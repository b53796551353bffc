package controllers

import (
	"bytes"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// applier writes manifests as a deployment tool does, and so leaves that tool's records of ownership.
// previous are the manifests that it applied last.
type applier func(t *testing.T, w *world, previous, manifests []*unstructured.Unstructured)

var appliers = map[string]applier{
	"Flux":    kubectlApply("--server-side", "--force-conflicts", "--field-manager=kustomize-controller"),
	"kubectl": kubectlApply(),
	"Argo CD": kubectlApply("--field-manager=argocd-controller"),
	"Helm 3":  patchAsHelm,
}

func kubectlApply(flags ...string) applier {
	return func(t *testing.T, w *world, _, manifests []*unstructured.Unstructured) {
		t.Helper()
		w.kubectl(t, asJSON(t, manifests...), slices.Concat([]string{"apply", "--validate=false", "-n", w.namespace, "-f", "-"}, flags)...)
	}
}

// patchAsHelm sends what changed since the previous release, and keeps no copy of the manifest in the object.
func patchAsHelm(t *testing.T, w *world, previous, manifests []*unstructured.Unstructured) {
	t.Helper()
	for _, o := range manifests {
		i := slices.IndexFunc(previous, func(old *unstructured.Unstructured) bool {
			return old.GetKind() == o.GetKind() && old.GetName() == o.GetName()
		})
		if i < 0 {
			require.NoError(t, w.plane.client.Create(t.Context(), o.DeepCopy(), client.FieldOwner("helm")))
			continue
		}
		old := asJSON(t, previous[i])
		patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(old, asJSON(t, o), old)
		require.NoError(t, err)
		require.NoError(t, w.plane.client.Patch(t.Context(), o.DeepCopy(), client.RawPatch(types.MergePatchType, patch), client.FieldOwner("helm")))
	}
}

// asJSON returns a stream of objects.
func asJSON(t *testing.T, objects ...*unstructured.Unstructured) []byte {
	t.Helper()
	var stream []byte
	for _, o := range objects {
		text, err := o.MarshalJSON()
		require.NoError(t, err)
		stream = append(stream, text...)
	}
	return stream
}

// kubectl runs the real program, and returns its output.
func (p *plane) kubectl(t *testing.T, stdin []byte, args ...string) []byte {
	t.Helper()
	var stderr bytes.Buffer
	command := exec.CommandContext(t.Context(), filepath.Join(realtest.Kube(t), "kubectl"), slices.Concat(args, p.connection())...)
	command.Stdin, command.Stderr = bytes.NewReader(stdin), &stderr
	out, err := command.Output()
	require.NoError(t, err, "kubectl %v: %s", args, &stderr)
	return out
}

// connection returns the flags with which kubectl and the plugin reach the server.
func (p *plane) connection() []string {
	return []string{"--kubeconfig", p.kubeconfig, "--cache-dir", filepath.Join(filepath.Dir(p.kubeconfig), "cache")}
}
