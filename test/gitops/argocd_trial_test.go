package gitops

import (
	"bytes"
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
)

var record = flag.Bool("record", false, "store the writes of Argo CD that livetest sends to the admission policies")

const (
	recordings   = repository + "/plugin/e2e/livetest/testdata/argocd-writes"
	policyPrefix = "rollout-pin.argocd."
	meant        = " --info rollout-pin.dev/allow-rollout=test"
	refreshKey   = "argocd.argoproj.io/refresh"
)

// The policies of an installation. Each is also the prefix of its Applications.
const (
	noPolicy   = "none"
	validating = "validating"
	both       = "both"
)

// outcome is what becomes of a change.
type outcome string

const (
	unchecked outcome = "applied without a preflight"
	checked   outcome = "applied after a preflight"
	blocked   outcome = "blocked by the preflight"
	refused   outcome = "refused by the policy"
)

// trial is an Application with a repository and a pool of its own, all of one name.
type trial struct {
	argoCD
	// env sets up the argocd command.
	env      string
	policies string
	head     string
	// hasCluster is true if the pool's file also has its Cluster, without which Argo CD deletes no pool.
	hasCluster bool
	// poolWrites has the writes to the pool that no outcome has judged yet.
	poolWrites <-chan watch.Event
}

// liveApplication is what a trial reads of its Application.
type liveApplication struct {
	Metadata  metav1.ObjectMeta
	Operation *struct{}
	Status    applicationStatus
}

func (a liveApplication) isIdle() bool {
	return a.Operation == nil && a.Metadata.Annotations[refreshKey] == ""
}

func (a liveApplication) isRefused() bool {
	return slices.ContainsFunc(a.Status.Conditions, func(c condition) bool { return c.Type == "SyncError" && strings.Contains(c.Message, policyPrefix) })
}

func (p *plane) mergePatch(t *testing.T, path, patch string) {
	t.Helper()
	require.NoError(t, p.client.CoreV1().RESTClient().Patch(types.MergePatchType).AbsPath(path).Body([]byte(patch)).Do(t.Context()).Error())
}

func (a argoCD) path() string {
	return "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/" + a.name
}

// refresh stands in for the next poll of the repository.
func (a argoCD) refresh(t *testing.T) {
	a.mergePatch(t, a.path(), `{"metadata": {"annotations": {"`+refreshKey+`": "normal"}}}`)
}

// compareWithoutPoll makes Argo CD compare the cluster with the revision that it already has. It edits the
// Application's ConfigMap, because the edit of an object that has an owner, such as a pool, starts no comparison.
func (a argoCD) compareWithoutPoll(t *testing.T) {
	a.mergePatch(t, "/api/v1/namespaces/clusters/configmaps/"+a.name, `{"metadata": {"labels": {"touched": "`+rand.Text()+`"}}}`)
}

func (a argoCD) read(t *testing.T) liveApplication {
	var app liveApplication
	a.get(t, a.path(), &app)
	return app
}

// start syncs a first commit, without hooks to save time. The patch is merged into the Application.
func (s *trial) start(t *testing.T, hookDir string, sources int, patch string) {
	repo := `repoURL: "file://` + s.dir + `", targetRevision: main`
	source := "source: {" + repo + ", path: clusters}"
	if sources == 1 {
		jobs, err := os.ReadFile(filepath.Join(hookDir, "job.yaml"))
		require.NoError(t, err)
		s.write(t, "clusters/job.yaml", strings.ReplaceAll(string(jobs), "__APPLICATION__", s.name))
	} else {
		require.NoError(t, os.CopyFS(filepath.Join(s.dir, "hook"), os.DirFS(hookDir)))
		source = "sources: [{" + repo + ", path: clusters}, {" + repo + ", path: hook, helm: {releaseName: rollout-pin, parameters: [{name: application, value: $ARGOCD_APP_NAME}]}}]"
	}
	s.writeNote(t, s.name, "first")
	s.commitPool(t, approvedVersion, 1)

	s.apply(t, fmt.Sprintf(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
operation:
  sync: {syncStrategy: {apply: {}}}
  info: [{name: rollout-pin.dev/allow-rollout, value: test}]
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: clusters}
  syncPolicy: {automated: {prune: true, selfHeal: true}, retry: {limit: 0}}
  %s`, s.name, source))
	t.Cleanup(func() { _ = s.client.CoreV1().RESTClient().Delete().AbsPath(s.path()).Do(context.Background()) })

	s.settle(t)
	s.awaitOwner(t, s.name)
	s.poolWrites = s.watchWrites(t, machineDeployments, namespace, s.name)
	if patch != "" {
		s.mergePatch(t, s.path(), patch)
		s.refresh(t)
		s.settle(t)
	}
}

func (s *trial) settle(t *testing.T) {
	eventually(t, "the Application to be synced", func() bool {
		app := s.read(t)
		return app.isIdle() && app.Status.Sync.Status == "Synced" && len(app.Status.History) > 0
	})
	letCacheCatchUp()
}

func (s *trial) commitPool(t *testing.T, version string, replicas int) string {
	manifests := pool(s.name, version, fmt.Sprint(replicas))
	if s.hasCluster {
		manifests = cluster(s.name) + inCluster(s.name, manifests)
	}
	s.write(t, "clusters/pool.yaml", manifests)
	s.head = s.commit(t)
	return s.head
}

func (s *trial) pushPool(t *testing.T, version string, replicas int) string {
	s.commitPool(t, version, replicas)
	s.refresh(t)
	return s.head
}

// pushUnrelated lets Argo CD see a commit that it has no need to sync.
func (s *trial) pushUnrelated(t *testing.T) {
	s.write(t, "README.md", "unrelated")
	s.head = s.commit(t)
	s.refresh(t)
	eventually(t, "Argo CD to see the commit", func() bool {
		app := s.read(t)
		return app.isIdle() && append(app.Status.Sync.Revisions, app.Status.Sync.Revision)[0] == s.head
	})
}

// awaitFailure waits for the last retry of a blocked commit.
func (s *trial) awaitFailure(t *testing.T) {
	s.refresh(t)
	eventually(t, "the sync to fail", func() bool {
		app := s.read(t)
		return app.isIdle() && s.isBlocked(app)
	})
}

func (s *trial) isBlocked(app liveApplication) bool {
	state := app.Status.OperationState
	return state.hasBegun(s.head) && slices.Contains(state.SyncResult.Resources, resourceResult{"rollout-pin-" + s.name, "Failed"})
}

func (s *trial) poolPath() string {
	return "/apis/cluster.x-k8s.io/v1beta2/namespaces/clusters/machinedeployments/" + s.name
}

// drift edits the live pool, and waits until self-heal starts or is refused.
func (s *trial) drift(t *testing.T, patch string) {
	heals := func(app liveApplication) int { return app.Status.OperationState.Operation.Sync.AutoHealAttemptsCount }
	before := heals(s.read(t))
	s.mergePatch(t, s.poolPath(), patch)
	s.compareWithoutPoll(t)
	eventually(t, "self-heal", func() bool {
		app := s.read(t)
		return heals(app) > before || app.isRefused()
	})
}

// command runs argocd, and reports whether the policy let it start its operation.
func (s *trial) command(t *testing.T, args string) (admitted bool) {
	out := s.shell(t, s.env+"\nargocd app "+strings.ReplaceAll(args, "APP", s.name)+" 2>&1 || echo failed")
	if strings.Contains(out, "PermissionDenied") && strings.Contains(out, policyPrefix) {
		return false
	}
	require.False(t, strings.HasSuffix(out, "failed\n"), out)
	return true
}

// outcome waits for the pool to reach a state, or for what keeps it from that. A refusal counts once it has outlasted two polls.
func (s *trial) outcome(t *testing.T, version string, replicas int) outcome {
	var result outcome
	refusals := 0
	eventually(t, "an outcome", func() bool {
		arrived := s.hasPool(t, version, replicas)
		app := s.read(t)
		switch {
		case arrived && app.Operation == nil:
			result = s.outcomeOfArrival(t, version, replicas)
		case arrived:
		case s.isBlocked(app):
			result = blocked
		case !app.isIdle():
		case app.isRefused() && refusals == 2:
			result = refused
		case app.isRefused():
			refusals++
			s.refresh(t)
		default:
			s.refresh(t)
		}
		return result != ""
	})
	if result == blocked || result == refused {
		require.False(t, s.hasPool(t, version, replicas))
	}
	return result
}

// recordLastSync stores the Application before its last operation, and after each write up to
// the end of that operation. Call the result once the operation has started.
func (s *trial) recordLastSync(t *testing.T, name string) (store func()) {
	applications := schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: "applications"}
	events := s.watchWrites(t, applications, "argocd", s.name)
	first := &unstructured.Unstructured{}
	s.get(t, s.path(), first)
	return func() {
		letCacheCatchUp()
		var lines [][]byte
		previous := s.recorded(t, first)
		running := false
		for len(events) > 0 {
			app, isObject := (<-events).Object.(*unstructured.Unstructured)
			require.True(t, isObject)
			line := s.recorded(t, app)
			_, hasOperation := app.Object["operation"]
			switch {
			case running:
				lines = append(lines, line)
			case hasOperation:
				lines = [][]byte{previous, line}
			}
			running = hasOperation
			previous = line
		}

		// The writes in the middle of a long sync are alike.
		lines = slices.CompactFunc(lines, bytes.Equal)
		if len(lines) > 5 {
			lines = slices.Delete(lines, 3, len(lines)-2)
		}
		require.NoError(t, os.MkdirAll(recordings, 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(recordings, name+".jsonl"), bytes.Join(lines, nil), 0o644))
	}
}

func (s *trial) recorded(t *testing.T, app *unstructured.Unstructured) []byte {
	app.Object["metadata"] = map[string]any{"name": s.name}
	line, err := app.MarshalJSON()
	require.NoError(t, err)
	return bytes.ReplaceAll(line, []byte("file://"+s.dir), []byte("https://git.example.com/fleet.git"))
}
