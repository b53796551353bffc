package gitops

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/utils/kube"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

var caseGlobs = flag.String("cases", "c0[16]-* c10-* p24-* rke2-server-config np-cluster-field-rolls-a",
	"globs of the names of cases for TestHookAgreesWithGit")

// TestHookAgreesWithGit covers the kinds of pools. For a case's change, and for deleting
// all of it, the hook decides as check does in git, before and after approve.
func TestHookAgreesWithGit(t *testing.T) {
	t.Parallel()
	f := startSources(t)
	f.apply(t, kustomization("clusters", "prune: true", "targetNamespace: clusters"))
	f.shell(t, `kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rollout-pin --write
		kubectl apply -k rollout-pin/clusters; kubectl delete kustomization -n flux-system clusters-preflight`)
	for glob := range strings.FieldsSeq(*caseGlobs) {
		root, err := filepath.Abs(repository)
		require.NoError(t, err)
		dirs, _ := filepath.Glob(filepath.Join(root, "testdata/cases/*", glob))
		require.NotEmpty(t, dirs, glob)
		for _, dir := range dirs {
			t.Run(filepath.Base(dir), func(t *testing.T) {
				f.repo = newRepo(t, f.plane)
				f.write(t, "flux.yaml", kustomization("clusters", "prune: true", "targetNamespace: clusters"))
				f.write(t, "clusters/README.md", "")
				f.deliver(t, f.writeSide(t, dir+"/base"))
				base := f.commit(t)
				f.writeSide(t, dir+"/new")
				f.requireAgreement(t, base)
				f.git(t, "rm", "-q", "clusters/*.yaml")
				f.requireAgreement(t, base)
			})
		}
	}
}

// writeSide writes one side of a case over the manifests, one file for each object.
func (f *flux) writeSide(t *testing.T, prefix string) []*unstructured.Unstructured {
	objects, err := kube.SplitYAML([]byte(f.shell(t, fmt.Sprintf(`find %q* -name '*.yaml' -exec cat {} \; -exec echo --- \;`, prefix))))
	require.NoError(t, err)
	for _, o := range objects {
		o.SetNamespace(namespace)
		text, err := o.MarshalJSON()
		require.NoError(t, err)
		f.write(t, "clusters/"+o.GetKind()+"-"+o.GetName()+".yaml", string(text))
	}
	return objects
}

// deliver applies objects and lists them in the inventory, in place of kustomize-controller.
func (f *flux) deliver(t *testing.T, objects []*unstructured.Unstructured) {
	c, err := client.New(f.cfg, client.Options{})
	require.NoError(t, err)
	var entries []string
	for _, o := range objects {
		gvk := o.GroupVersionKind()
		if _, err := c.IsObjectNamespaced(o); meta.IsNoMatchError(err) {
			options := envtest.CRDInstallOptions{MaxTime: patience}
			options.CRDs = append(options.CRDs, schemalessCRD(gvk.Group, gvk.Version, gvk.Kind))
			_, err := envtest.InstallCRDs(f.cfg, options)
			require.NoError(t, err)
		}
		eventually(t, "discovery of "+gvk.Kind, func() bool {
			err = c.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("kustomize-controller"))
			return !meta.IsNoMatchError(err)
		})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, c.Delete(context.Background(), o)) })
		entries = append(entries, fmt.Sprintf(`{"id": "%s_%s_%s_%s", "v": %q}`, namespace, o.GetName(), gvk.Group, gvk.Kind, gvk.Version))
	}
	f.run(t, "", f.kubectl, "patch", "-n", "flux-system", "kustomization/clusters", "--subresource=status", "--type=merge",
		"-p", `{"status": {"inventory": {"entries": [`+strings.Join(entries, ",")+`]}}}`)
}

func (f *flux) requireAgreement(t *testing.T, base string) {
	t.Helper()
	run := func(command string) (output, code string) {
		output, code, _ = strings.Cut(f.shell(t, "set +e; kubectl-rollout_pin "+command+" --require-approval 2>&1; echo -n exit=$?"), "exit=")
		require.NotEqual(t, "2", code, output)
		return output, code
	}
	for _, approve := range []string{"", "kubectl-rollout_pin approve -f . --reason test --base-ref " + base} {
		f.shell(t, approve)
		f.notify(t, f.commit(t))
		check, want := run("check -f . --base-ref " + base)
		hook, got := run("preflight flux --kustomization flux-system/clusters --as system:serviceaccount:flux-system:rollout-pin-clusters --cache-dir " + t.TempDir())
		require.Equal(t, want, got, "%s\n%s", hook, check)
	}
}
