package explain

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

type liveItem struct {
	NodePool     struct{ Namespace, Name string }
	Context      string
	State        string
	NotEvaluated []struct{ ID string }
}

type liveReport struct {
	Items        []liveItem
	NotEvaluated []struct{ ID, Because, How string }
	Summary      struct{ Read struct{ Documents int } }
}

func reportOf(t *testing.T, r program.Result) liveReport {
	t.Helper()
	var doc liveReport
	require.NoError(t, json.Unmarshal([]byte(r.Stdout), &doc), "%s%s", r.Stdout, r.Stderr)
	return doc
}

// demoItems are the NodePools of the sample, read as a file.
func demoItems(t *testing.T) []liveItem {
	t.Helper()
	return reportOf(t, program.Run(t, "explain", "--demo", "-o", "json")).Items
}

var demoArgs = []string{"explain", "-A", "-o", "json", "--fail-on", "never", "--now", demo.Time}

func assumed(args []string) []string {
	args = slices.Clone(args)
	for _, text := range demo.Assumptions() {
		args = append(args, "--assume", text)
	}
	return args
}

// TestLiveEqualsFiles: what a cluster holds is explained as what files hold.
func TestLiveEqualsFiles(t *testing.T) {
	s := fixture.DemoServer(t)
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), assumed(demoArgs)...)
	require.Zero(t, got.Code, got.Stderr)
	doc := reportOf(t, got)
	states := map[string]string{}
	for _, p := range demoItems(t) {
		states[p.NodePool.Namespace+"/"+p.NodePool.Name] = p.State
	}
	require.Len(t, doc.Items, len(states))
	for _, item := range doc.Items {
		id := item.NodePool.Namespace + "/" + item.NodePool.Name
		// Lists of a cluster are complete, so they may decide what a file leaves open.
		if states[id] != "Undetermined" {
			assert.Equal(t, states[id], item.State, id)
		}
		assert.Equal(t, "east", item.Context)
	}
	assert.Positive(t, doc.Summary.Read.Documents)
}

func TestLiveRefusals(t *testing.T) {
	for resource, want := range map[string]string{
		"hostedclusters": "hosted-cluster", "machinedeployments": "workload", "machinesets": "workload",
		"machines": "machines", "secrets": "secrets",
	} {
		t.Run(resource, func(t *testing.T) {
			s := fixture.DemoServer(t)
			s.Fail = func(r, _ string, _ *http.Request) int {
				if r == resource {
					return http.StatusForbidden
				}
				return 0
			}
			got := program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
			require.Zero(t, got.Code, got.Stderr)
			doc := reportOf(t, got)
			require.NotEmpty(t, doc.NotEvaluated)
			assert.Equal(t, want, doc.NotEvaluated[0].ID)
			assert.Contains(t, doc.NotEvaluated[0].Because, "refuses to list "+resource)
			assert.Contains(t, doc.NotEvaluated[0].How, "verb list")
			assert.Equal(t, 3, program.RunLive(t, s.Kubeconfig(t, "", "east"), append(demoArgs, "--require-complete")...).Code)
		})
	}
}

func TestLiveWithoutPrimaryKind(t *testing.T) {
	for code, text := range map[int]string{http.StatusForbidden: "gitops/rbac", http.StatusInternalServerError: "list nodepools"} {
		s := fixture.DemoServer(t)
		s.Fail = func(r, _ string, _ *http.Request) int {
			if r == "nodepools" {
				return code
			}
			return 0
		}
		got := program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
		assert.Equal(t, 2, got.Code)
		assert.Empty(t, got.Stdout)
		assert.Contains(t, got.Stderr, text)
	}
}

func TestLiveOtherErrorsEndTheRun(t *testing.T) {
	s := fixture.DemoServer(t)
	s.Fail = func(r, _ string, _ *http.Request) int {
		if r == "machines" {
			return http.StatusInternalServerError
		}
		return 0
	}
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, "list machines.cluster.x-k8s.io")
}

func TestLiveMissingAPIs(t *testing.T) {
	without := func(resources ...string) program.Result {
		s := fixture.DemoServer(t)
		s.Kinds = slices.DeleteFunc(s.Kinds, func(k fakekube.Kind) bool { return slices.Contains(resources, k.Resource) })
		return program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
	}
	got := without("nodepools", "clusters")
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, "no nodepools.hypershift.openshift.io")

	got = without("machinedeployments")
	require.Zero(t, got.Code, got.Stderr)
	doc := reportOf(t, got)
	require.Len(t, doc.NotEvaluated, 1)
	assert.Equal(t, "workload", doc.NotEvaluated[0].ID)
	assert.Contains(t, doc.NotEvaluated[0].Because, "not installed")
}

func TestLiveTimeout(t *testing.T) {
	s := fixture.DemoServer(t)
	s.Fail = func(r, _ string, req *http.Request) int {
		if r == "machines" {
			<-req.Context().Done()
		}
		return 0
	}
	// On a slow machine, a healthy request may time out first.
	for timeout := 200 * time.Millisecond; ; timeout *= 2 {
		got := program.RunLive(t, s.Kubeconfig(t, "", "east"), append(demoArgs, "--request-timeout", timeout.String())...)
		require.Equal(t, 2, got.Code)
		if strings.Contains(got.Stderr, "list machines.cluster.x-k8s.io") {
			return
		}
		require.Less(t, timeout, time.Minute, got.Stderr)
	}
}

// TestLiveExpiredPages: a list that expires on its way is read again in one
// piece, and nothing is counted twice.
func TestLiveExpiredPages(t *testing.T) {
	s := fixture.DemoServer(t)
	for i := range 1200 {
		s.Put("secrets", fakekube.Object{"metadata": fakekube.Object{"namespace": "other", "name": fmt.Sprintf("s%d", i)}})
	}
	want := program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
	s.Fail = func(r, _ string, req *http.Request) int {
		if r == "secrets" && req.URL.Query().Get("continue") != "" {
			return http.StatusGone
		}
		return 0
	}
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
	require.Zero(t, got.Code, got.Stderr)
	assert.Equal(t, want.Stdout, got.Stdout)
	assert.True(t, slices.ContainsFunc(s.Requests(), func(r string) bool { return r == "GET /api/v1/secrets" }))
}

// TestLiveRequests: the number of requests does not depend on the number of
// pools, but for the pages of lists, and no secret is read whole.
func TestLiveRequests(t *testing.T) {
	s := fakekube.New(t)
	fleet(s, 5280, 20)
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), demoArgs...)
	require.Zero(t, got.Code, got.Stderr)
	assert.Len(t, reportOf(t, got).Items, 5280)
	pages := func(n int) int { return (n + 499) / 500 }
	const single = 5 // hostedcontrolplanes, machinesets, machines, clusters, control planes
	assert.Len(t, s.Requests(), 2*pages(5280)+pages(264)+pages(21120)+single)
	for _, r := range s.Requests() {
		assert.True(t, strings.HasPrefix(r, "GET "), r)
		assert.NotContains(t, r, "/namespaces/", "one list for all")
	}
}

// fleet is made of pools in clusters of some pools each, with four secrets a pool.
func fleet(s *fakekube.Server, pools, each int) {
	for i := range pools {
		cluster, pool := fmt.Sprintf("hc%d", i/each), fmt.Sprintf("p%d", i)
		space := "clusters-" + cluster
		if i%each == 0 {
			s.Put("hostedclusters", fakekube.Object{
				"metadata": fakekube.Object{"namespace": "clusters", "name": cluster},
				"spec":     fakekube.Object{"platform": fakekube.Object{"type": "AWS"}},
			})
		}
		s.Put("nodepools", fakekube.Object{
			"metadata": fakekube.Object{
				"namespace": "clusters", "name": pool, "generation": 1,
				"annotations": fakekube.Object{"hypershift.openshift.io/nodePoolCurrentConfigVersion": "c3481e6f"},
			},
			"spec": fakekube.Object{
				"clusterName": cluster, "replicas": 2, "platform": fakekube.Object{"type": "AWS"},
				"management": fakekube.Object{"upgradeType": "Replace"},
				"release":    fakekube.Object{"image": "quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64"},
			},
			"status": fakekube.Object{"version": "4.18.5"},
		})
		link := fakekube.Object{"hypershift.openshift.io/nodePool": "clusters/" + pool}
		s.Put("machinedeployments", fakekube.Object{
			"metadata": fakekube.Object{"namespace": space, "name": pool, "annotations": link},
			"spec": fakekube.Object{"replicas": 2, "template": fakekube.Object{"spec": fakekube.Object{
				"version": "4.18.5", "bootstrap": fakekube.Object{"dataSecretName": "user-data-" + pool + "-c3481e6f"},
			}}},
		})
		for _, name := range []string{"token-" + pool + "-c3481e6f", "user-data-" + pool + "-c3481e6f", "token-" + pool + "-00000001", "user-data-" + pool + "-00000001"} {
			s.Put("secrets", fakekube.Object{
				"metadata": fakekube.Object{"namespace": space, "name": name, "annotations": link, "uid": name},
				"data":     fakekube.Object{"token": "c2VjcmV0"},
			})
		}
	}
}

// TestLiveNamespace: the one control plane of a namespace is read by itself.
func TestLiveNamespace(t *testing.T) {
	s := fakekube.New(t)
	fleet(s, 20, 20)
	got := program.RunLive(t, s.Kubeconfig(t, "clusters", "east"), "explain", "-o", "json", "--fail-on", "never")
	require.Zero(t, got.Code, got.Stderr)
	assert.Len(t, reportOf(t, got).Items, 20)
	for _, r := range s.Requests() {
		assert.Contains(t, r, "/namespaces/clusters", "namespace of the context, or its control plane")
	}

	got = program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "-o", "json")
	assert.Zero(t, got.Code)
	assert.Contains(t, got.Stderr, "No pools found in namespace default.")
	got = program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "p1", "-n", "clusters", "-o", "name", "--fail-on", "never")
	assert.Contains(t, got.Stdout, "/p1")
	got = program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "nope", "-n", "clusters")
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, `"nope" not found`)
}

// TestLiveFallsBackToNamespaces: who may not list the whole cluster may list
// the namespaces of the pools.
func TestLiveFallsBackToNamespaces(t *testing.T) {
	s := fakekube.New(t)
	fleet(s, 40, 20)
	s.Fail = func(_, namespace string, _ *http.Request) int {
		if namespace == "" {
			return http.StatusForbidden
		}
		return 0
	}
	got := program.RunLive(t, s.Kubeconfig(t, "clusters", "east"), "explain", "-o", "json", "--fail-on", "never")
	require.Zero(t, got.Code, got.Stderr)
	doc := reportOf(t, got)
	assert.Len(t, doc.Items, 40)
	assert.Empty(t, doc.NotEvaluated)
}

// TestLivePayloads: only the secrets in use are read whole, and their values
// are in no output and in no log.
func TestLivePayloads(t *testing.T) {
	s := fakekube.New(t)
	fleet(s, 2, 2)
	got := program.RunLive(t, s.Kubeconfig(t, "clusters", "east"), "explain", "-o", "json", "--fail-on", "never", "--payloads", "-v", "9")
	require.Zero(t, got.Code, got.Stderr)
	var read []string
	for _, r := range s.Requests() {
		if strings.Contains(r, "/secrets/") {
			read = append(read, r[strings.LastIndex(r, "/")+1:])
		}
	}
	slices.Sort(read)
	assert.Equal(t, []string{"token-p0-c3481e6f", "token-p1-c3481e6f", "user-data-p0-c3481e6f", "user-data-p1-c3481e6f"}, read)
	assert.NotContains(t, got.Stdout+got.Stderr, "c2VjcmV0")
}

func TestLiveContexts(t *testing.T) {
	s := fixture.DemoServer(t)
	kubeconfig := s.Kubeconfig(t, "", "east", "west")
	args := append(slices.Clone(demoArgs), "--contexts", "west,east")
	got := program.RunLive(t, kubeconfig, args...)
	require.Zero(t, got.Code, got.Stderr)
	items := reportOf(t, got).Items
	require.Len(t, items, 2*len(demoItems(t)))
	assert.Equal(t, []string{"east", "west"}, []string{items[0].Context, items[1].Context})
	assert.Equal(t, items[0].NodePool, items[1].NodePool)

	got = program.RunLive(t, kubeconfig, "explain", "-A", "--fail-on", "never", "--contexts", "east,nowhere")
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stdout, "CONTEXT")
	assert.Contains(t, got.Stderr, "context nowhere")

	got = program.RunLive(t, kubeconfig, append(slices.Clone(demoArgs), "--contexts", "east,nowhere")...)
	assert.Equal(t, 2, got.Code)
	doc := reportOf(t, got)
	assert.Len(t, doc.Items, len(demoItems(t)), "the others are told all the same")
	require.NotEmpty(t, doc.NotEvaluated)
	assert.Equal(t, "unreachable-context", doc.NotEvaluated[len(doc.NotEvaluated)-1].ID)
}

func TestLiveUnreachable(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "none")
	got := program.RunLive(t, missing, "explain")
	assert.Equal(t, 2, got.Code)

	s := fixture.DemoServer(t)
	kubeconfig := s.Kubeconfig(t, "", "east")
	s.Close()
	got = program.RunLive(t, kubeconfig, "explain", "-A")
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, "refused")
}

// TestWatchEndsWithSuccess: the interrupt is its regular end.
func TestWatchEndsWithSuccess(t *testing.T) {
	s := fixture.DemoServer(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	asked := make(chan struct{}, 1000)
	s.Fail = func(string, string, *http.Request) int {
		asked <- struct{}{}
		return 0
	}
	go func() {
		for range 7 * 2 { // the requests of two looks
			<-asked
		}
		cancel()
	}()
	got := program.RunLiveContext(ctx, t, s.Kubeconfig(t, "", "east"), "explain", "-A", "--watch", "--interval", "1s")
	assert.Zero(t, got.Code, got.Stderr)
	assert.Contains(t, got.Stderr, "polls,")
}
