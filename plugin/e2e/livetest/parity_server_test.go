package livetest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// parityServer is a real API server, with stand-ins for source-controller and the Argo CD API. It is not the
// package's shared one, because a pruned CRD concerns the pools of all namespaces.
type parityServer struct {
	*plane
	parts []txtar.File
	// shipped has a kubeconfig with the shipped role of each path. With widened, it can get installers too.
	shipped, widened map[gatePath]string
	// responses has the body for each path of the stand-ins.
	responses sync.Map
	sourceURL string
	argoFlags []string
}

const installerReaders = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: installer-readers}
rules:
- apiGroups: [work.open-cluster-management.io, fluxcd.controlplane.io, application.giantswarm.io, platform.example.com]
  resources: ["*"]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: installer-readers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: installer-readers}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: installer-readers}]
`

func startParityServer(t *testing.T) *parityServer {
	env := &envtest.Environment{BinaryAssetsDirectory: realtest.Kube(t), CRDDirectoryPaths: []string{"../../../testdata/crds"}, ErrorIfCRDPathMissing: true}
	env.ControlPlaneStartTimeout, env.ControlPlaneStopTimeout, env.CRDInstallOptions.MaxTime = patience, patience, patience
	cfg, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })
	s := &parityServer{
		plane: &plane{env: env}, parts: txtar.Parse([]byte(fixture.Read(t, "testdata/parity.txtar"))).Files,
		shipped: map[gatePath]string{}, widened: map[gatePath]string{},
	}
	s.admin = kubeconfig(t, s.plane, "admin", "system:masters")
	operator{plane: s.plane, t: t}.define("",
		"Kustomization.kustomize.toolkit.fluxcd.io/v1", "GitRepository.source.toolkit.fluxcd.io/v1", "Application.argoproj.io/v1alpha1",
		"ManifestWork.work.open-cluster-management.io/v1", "ResourceSet.fluxcd.controlplane.io/v1", "App.application.giantswarm.io/v1alpha1",
		"WorkerGroup.platform.example.com/v1", "DockerCluster.infrastructure.cluster.x-k8s.io/v1beta2",
		"DockerClusterTemplate.infrastructure.cluster.x-k8s.io/v1beta2", "DockerMachineTemplate.infrastructure.cluster.x-k8s.io/v1beta2",
		"KubeadmConfigTemplate.bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmControlPlaneTemplate.controlplane.cluster.x-k8s.io/v1beta2")
	cfg.QPS = -1
	s.client, err = client.New(cfg, client.Options{})
	require.NoError(t, err)
	require.NoError(t, s.apply(namespaces("flux-system", "argocd", "shop", "plant", "hosted", "hosted-dock", "local-cluster")+installerReaders))

	s.addUser(t, viaLive, "ci", "rbac/check.yaml")
	s.addUser(t, viaFlux, "flux", "flux/rollout-pin/clusters/install.yaml")
	s.addUser(t, viaArgoCD, "argocd", "argocd/rollout-pin/clusters/install.yaml")
	s.startStandIns(t)
	return s
}

// addUser binds the ClusterRole of a file below gitops.
func (s *parityServer) addUser(t *testing.T, path gatePath, name, file string) {
	objects := parseObjects(t, fixture.Read(t, "../../../gitops/"+file))
	role := objects[slices.IndexFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetKind() == "ClusterRole" })]
	s.shipped[path] = userNamed(t, s.plane, name, tempFile(t, toJSON(t, role)))
	s.widened[path] = kubeconfig(t, s.plane, name, "installer-readers")
}

func (s *parityServer) startStandIns(t *testing.T) {
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := s.responses.Load(r.URL.Path)
		fmt.Fprint(w, body)
	})
	source, argo := httptest.NewServer(handler), httptest.NewTLSServer(handler)
	t.Cleanup(source.Close)
	t.Cleanup(argo.Close)
	s.sourceURL = source.URL
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: argo.Certificate().Raw})
	s.argoFlags = []string{"--argocd-server", argo.URL, "--argocd-token-file", tempFile(t, "of-the-test"), "--argocd-ca-file", tempFile(t, string(ca))}
}

// parityCommit is a work tree with the change of a row. The branch main and the cluster have the state before it.
type parityCommit struct {
	*parityServer
	repository string
	commands   map[gatePath][]string
}

func (s *parityServer) prepare(t *testing.T, row parityRow) parityCommit {
	files := map[string]string{}
	for _, file := range s.parts {
		if part, name, _ := strings.Cut(file.Name, "/"); part == "common" || part == row.part {
			files[name] = string(file.Data)
		}
	}
	for name, edits := range row.before {
		files[name] = textedit.All(files[name], edits...)
	}
	s.sync(t, files)
	if row.ownedPool != "" {
		s.addOwner(t, parseObjects(t, files[row.ownedPool])[0])
	}
	if row.pausedByScript {
		s.applyAs(t, "backup-script", parseObjects(t, "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: mill, namespace: plant}, spec: {paused: true}}"))
	}

	c := parityCommit{parityServer: s, repository: t.TempDir()}
	for name, text := range files {
		if !strings.HasPrefix(name, "controllers/") {
			fixture.Unpack(t, c.repository, "-- "+name+" --\n"+text)
		}
	}
	t.Chdir(c.repository)
	if row.holderWasApproved {
		approveAdditionOf(t, c.repository, holder[0])
	}
	fixture.CommitOnMain(t, c.repository)
	c.commands = s.commandsFor(t, row)

	for name, edits := range row.change {
		require.NoError(t, os.WriteFile(name, []byte(textedit.All(files[name], edits...)), 0o600))
	}
	for _, name := range row.remove {
		require.NoError(t, os.Remove(name))
	}
	return c
}

// addOwner makes its cluster the owner of a removed pool, and drops the pool from the Application's status.
func (s *parityServer) addOwner(t *testing.T, pool *unstructured.Unstructured) {
	cluster, _, err := unstructured.NestedString(pool.Object, "spec", "clusterName")
	require.NoError(t, err)
	owner := metav1.OwnerReference{APIVersion: pool.GetAPIVersion(), Kind: "Cluster", Name: cluster, UID: "1"}
	if pool.GetKind() == "NodePool" {
		owner.Kind = "HostedCluster"
	}
	pool.SetOwnerReferences([]metav1.OwnerReference{owner})
	id := fmt.Sprintf("clusters:%s/%s:%s/%s", pool.GroupVersionKind().Group, pool.GetKind(), pool.GetNamespace(), pool.GetName())
	pool.SetAnnotations(map[string]string{"argocd.argoproj.io/tracking-id": id})
	s.applyAs(t, "controller", []*unstructured.Unstructured{pool})

	const path = "/api/v1/applications/clusters"
	response, _ := s.responses.Load(path)
	application := parseObjects(t, fmt.Sprint(response))[0]
	resources, _, err := unstructured.NestedSlice(application.Object, "status", "resources")
	require.NoError(t, err)
	resources = slices.DeleteFunc(resources, func(item any) bool {
		entry, _ := item.(map[string]any)
		return entry["kind"] == pool.GetKind() && entry["name"] == pool.GetName()
	})
	require.NoError(t, unstructured.SetNestedSlice(application.Object, resources, "status", "resources"))
	s.responses.Store(path, toJSON(t, application))
}

// approveAdditionOf writes the approval for adding a file, and leaves the current folder without any history.
func approveAdditionOf(t *testing.T, repository, file string) {
	text := fixture.Read(t, file)
	require.NoError(t, os.Remove(file))
	fixture.CommitOnMain(t, repository)
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	approved := run(t, "approve", "--base-ref", "main", "--reason", "a new pool")
	require.Zero(t, approved.code, approved.out+approved.errOut)
	require.NoError(t, os.RemoveAll(filepath.Join(repository, ".git")))
}

func (s *parityServer) commandsFor(t *testing.T, row parityRow) map[gatePath][]string {
	initFlags := []string{"--image", "rollout-pin:1", "--offline", "--write"}
	if row.mountsSettings {
		initFlags = append(initFlags, "--", "--config", tempFile(t, fixture.Read(t, ".rollout-pin.yaml")))
	}
	commands := map[gatePath][]string{
		viaGit:    {"check", "--base-ref", "main"},
		viaLive:   {"check", "-f", ".", "--base", "live"},
		viaFlux:   generatedJobArgs(t, append([]string{"flux", "--kustomization", "flux-system/clusters"}, initFlags...)),
		viaArgoCD: append(generatedJobArgs(t, append([]string{"argocd", "--application", "clusters"}, initFlags...)), s.argoFlags...),
	}
	kubeconfigs := s.shipped
	if row.readsInstallers {
		kubeconfigs = s.widened
	}
	for path, file := range kubeconfigs {
		commands[path] = append(commands[path], "--kubeconfig", file)
	}
	return commands
}

// generatedJobArgs returns the arguments of the Job that preflight init writes, without those that work only in its pod.
func generatedJobArgs(t *testing.T, initArgs []string) []string {
	var output bytes.Buffer
	argv := append([]string{"kubectl-rollout_pin", "preflight", "init"}, initArgs...)
	require.Zero(t, plugin.Main(t.Context(), argv, strings.NewReader(""), &output, &output), "%s", &output)
	var job batchv1.Job
	require.NoError(t, yaml.Unmarshal([]byte(fixture.Read(t, "rollout-pin/clusters/hook/job.yaml")), &job))
	require.NoError(t, os.RemoveAll("rollout-pin"))
	return slices.DeleteFunc(job.Spec.Template.Spec.Containers[0].Args, func(arg string) bool {
		return strings.HasPrefix(arg, "--argocd-") || strings.HasPrefix(arg, "--termination-log=") || strings.HasPrefix(arg, "--preflight=")
	})
}

// sync applies the files as Flux would, and adds what other controllers write. Each of the folders "clusters"
// and "capi" has both a Kustomization and an Application of its name.
func (s *parityServer) sync(t *testing.T, files map[string]string) {
	s.applyAs(t, "kubectl", objectsIn(t, files, "flux"))
	for _, folder := range []string{"clusters", "capi"} {
		objects := objectsIn(t, files, folder)
		if len(objects) == 0 {
			continue
		}
		var entries, resources []string
		for _, o := range objects {
			o.SetLabels(map[string]string{"kustomize.toolkit.fluxcd.io/name": folder, "kustomize.toolkit.fluxcd.io/namespace": "flux-system"})
			entries = append(entries, fmt.Sprintf("{id: %s_%s_%s_%s}", o.GetNamespace(), o.GetName(), o.GroupVersionKind().Group, o.GetKind()))
			o = forArgoCD(t, o)
			resources = append(resources, fmt.Sprintf("{namespace: %q, name: %s, group: %q, kind: %s}", o.GetNamespace(), o.GetName(), o.GroupVersionKind().Group, o.GetKind()))
		}
		s.applyAs(t, "kustomize-controller", objects)
		application := parseObjects(t, fmt.Sprintf(parityApplication+paritySync, folder, strings.Join(resources, ", ")))
		s.responses.Store("/api/v1/applications/"+folder, toJSON(t, application[0]))
		s.applyAs(t, "controller", append(application, parseObjects(t, fmt.Sprintf(parityInventory, folder, strings.Join(entries, ", ")))...))
	}
	s.applyAs(t, "capi-topology", objectsIn(t, files, "controllers"))
}

const parityInventory = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %s, namespace: flux-system}
status: {inventory: {entries: [%s]}}
`

const paritySource = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: flux-system}
status: {artifact: {revision: "main@sha1:abc", url: "%s/artifact", digest: "sha256:%x"}}
`

const parityApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %[1]s, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec: {source: {path: %[1]s}, destination: {name: in-cluster, namespace: shop}}
`

const paritySync = `status:
  resources: [%[2]s]
  operationState: {phase: Running, operation: {sync: {prune: true}}, syncResult: {revision: abc, source: {path: %[1]s}}}
`

// forArgoCD replaces a child Kustomization by the Application that does the same.
func forArgoCD(t *testing.T, o *unstructured.Unstructured) *unstructured.Unstructured {
	if o.GetKind() != "Kustomization" {
		return o
	}
	return parseObjects(t, fmt.Sprintf(parityApplication, o.GetName()))[0]
}

// applyAs applies objects until the end of the test. Those whose deletion needs a controller stay.
func (s *parityServer) applyAs(t *testing.T, manager string, objects []*unstructured.Unstructured) {
	for _, o := range objects {
		require.NoError(t, s.client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(manager), client.ForceOwnership))
		if !slices.Contains([]string{"Namespace", "CustomResourceDefinition", "Application"}, o.GetKind()) {
			t.Cleanup(func() { require.NoError(t, client.IgnoreNotFound(s.client.Delete(context.Background(), o))) })
		}
	}
}

// publish makes the work tree the revision that Flux and Argo CD are about to apply.
func (c parityCommit) publish(t *testing.T) {
	files, tree := map[string]string{}, fstest.MapFS{}
	require.NoError(t, fs.WalkDir(os.DirFS(c.repository), ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, ".yaml") {
			files[name] = fixture.Read(t, filepath.Join(c.repository, name))
			tree[name] = &fstest.MapFile{Data: []byte(files[name])}
		}
		return err
	}))

	var artifact bytes.Buffer
	zipped := gzip.NewWriter(&artifact)
	archive := tar.NewWriter(zipped)
	require.NoError(t, errors.Join(archive.AddFS(tree), archive.Close(), zipped.Close()))
	c.responses.Store("/artifact", artifact.String())
	c.applyAs(t, "controller", parseObjects(t, fmt.Sprintf(paritySource, c.sourceURL, sha256.Sum256(artifact.Bytes()))))

	manifests := lists.Map(objectsIn(t, files, "clusters"), func(o *unstructured.Unstructured) string { return toJSON(t, forArgoCD(t, o)) })
	c.responses.Store("/api/v1/applications/clusters/manifests", toJSON(t, map[string][]string{"manifests": manifests}))
}

// gated is the result of one path, with the rules of its errors and the ids of its notes.
type gated struct {
	ran
	errors, notEvaluated []string
}

func (c parityCommit) gate(t *testing.T, path gatePath) gated {
	scratch := t.TempDir()
	if slices.Contains(preflights, path) {
		t.Chdir(scratch) // A Job has no clone, and so no settings.
	} else {
		t.Chdir(c.repository)
	}
	file := filepath.Join(scratch, "report.json")
	got := gated{ran: run(t, slices.Concat(c.commands[path], []string{"--report", "json=" + file})...)}
	require.FileExists(t, file, "%s: %s", path, got.errOut)

	var report struct {
		Findings []struct {
			Rule, Severity string
			Suppressed     json.RawMessage
		}
		NotEvaluated []struct{ ID string }
	}
	require.NoError(t, json.Unmarshal([]byte(fixture.Read(t, file)), &report))
	for _, f := range report.Findings {
		if f.Severity == "error" && f.Suppressed == nil {
			got.errors = append(got.errors, f.Rule)
		}
	}
	for _, note := range report.NotEvaluated {
		got.notEvaluated = append(got.notEvaluated, note.ID)
	}
	return got
}

func objectsIn(t *testing.T, files map[string]string, folder string) []*unstructured.Unstructured {
	names := lists.Filter(slices.Sorted(maps.Keys(files)), func(name string) bool { return strings.HasPrefix(name, folder+"/") })
	return lists.FlatMap(names, func(name string) []*unstructured.Unstructured { return parseObjects(t, files[name]) })
}

func parseObjects(t *testing.T, stream string) []*unstructured.Unstructured {
	return lists.FilterMap(strings.Split(stream, "\n---"), func(document string) (*unstructured.Unstructured, bool) {
		o := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(document), &o.Object))
		return o, len(o.Object) > 0
	})
}

func toJSON[T any](t *testing.T, value T) string {
	text, err := json.Marshal(value)
	require.NoError(t, err)
	return string(text)
}

func tempFile(t *testing.T, content string) string {
	name := filepath.Join(t.TempDir(), "file")
	require.NoError(t, os.WriteFile(name, []byte(content), 0o600))
	return name
}
