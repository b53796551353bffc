package gitops

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	authorizationv1 "k8s.io/api/authorization/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// poolsEach is how many pools a Cluster of the test has.
const poolsEach = 20

// testFleet lets the real Job controller make the pods of the shards. What they leave in
// the API server is, put together, what one process says. ROLLOUT_PIN_FLEET sets the
// number of pools; there is a shard for 500 of them, and more than one.
func testFleet(t *testing.T, p *plane) {
	pools, err := strconv.Atoi(cmp.Or(os.Getenv("ROLLOUT_PIN_FLEET"), "240"))
	require.NoError(t, err)
	shards := max(pools/500, 3)
	begun := time.Now()
	p.populate(t, pools/poolsEach)
	t.Logf("%d pools are there after %s", pools, time.Since(begun).Round(time.Second))

	p.run(t, "", p.kubectl, "apply", "-f", filepath.Join(repository, "gitops", "rbac", "explain.yaml"))
	manifests := p.run(t, "", p.kubectl, "kustomize", filepath.Join(repository, "gitops", "fleet", "policyreports"))
	manifests = strings.Replace(manifests, "completions: 10", fmt.Sprintf("completions: %d", shards), 1)
	manifests = strings.Replace(manifests, "--shard=10", fmt.Sprintf("--shard=%d", shards), 1)
	begun = time.Now()
	p.run(t, manifests, p.kubectl, "apply", "-f", "-")
	p.requireLittle(t)
	p.requireEnd(t, "rollout-pin-fleet", batchv1.JobComplete)
	p.requireEnd(t, "rollout-pin-fleet-merge", batchv1.JobComplete)
	t.Logf("%d shards took %s", shards, time.Since(begun).Round(time.Second))

	merge := []string{"report", "merge", "-n", namespace, "-l", "rollout-pin.dev/report=explain", "-o", "json", "--fail-on", "never"}
	begun = time.Now()
	merged := p.run(t, "", p.program, merge...)
	t.Logf("merging took %s", time.Since(begun).Round(time.Millisecond))
	begun = time.Now()
	whole := p.run(t, "", p.program, "explain", "-A", "-o", "json", "--fail-on", "never")
	t.Logf("one process took %s", time.Since(begun).Round(time.Millisecond))
	// A pod has no kubeconfig context. Commas go too, because that field can be the last.
	context := regexp.MustCompile(`(?m)^ *"context": "[^"]*",?\n|,$`)
	requireSameLines(t, context.ReplaceAllString(whole, ""), context.ReplaceAllString(merged, ""))

	var all struct{ Summary struct{ Pools int } }
	require.NoError(t, json.Unmarshal([]byte(whole), &all))
	require.Greater(t, all.Summary.Pools, pools)
	require.Regexp(t, fmt.Sprintf(`\b%d\b`, all.Summary.Pools), p.kubelet.jobLog(t, "rollout-pin-fleet-merge"))

	var reports struct{ Items []struct{ Kind string } }
	require.NoError(t, json.Unmarshal([]byte(p.run(t, "", p.kubectl, "get", "policyreports", "-A", "-o", "json")), &reports))
	require.Len(t, reports.Items, pools/poolsEach+1, "one for each namespace with pools, also where nothing is wrong")

	// The results of a run go with its Job.
	p.run(t, manifests, p.kubectl, "delete", "--wait", "-f", "-")
	require.Eventually(t, func() bool {
		return p.run(t, "", p.kubectl, "get", "configmaps", "-n", namespace, "-l", "rollout-pin.dev/report", "-o", "name") == ""
	}, patience, 200*time.Millisecond)
}

// requireLittle: the accounts of the fleet can do their work, as the Jobs show, and none of
// what somebody who takes them over would like.
func (p *plane) requireLittle(t *testing.T) {
	t.Helper()
	for _, c := range []struct{ account, verb, group, resource, namespace string }{
		{"rollout-pin-fleet", "patch", "cluster.x-k8s.io", "machinedeployments", "team-0"},
		{"rollout-pin-fleet", "delete", "", "configmaps", namespace},
		{"rollout-pin-fleet", "create", "", "configmaps", "team-0"},
		{"rollout-pin-fleet", "create", "", "pods", namespace},
		{"rollout-pin-fleet", "patch", "", "secrets", namespace},
		{"rollout-pin-fleet-merge", "list", "", "secrets", namespace},
		{"rollout-pin-fleet-merge", "list", "", "configmaps", "team-0"},
		{"rollout-pin-fleet-merge", "patch", "", "configmaps", namespace},
		{"rollout-pin-fleet-merge", "delete", "batch", "jobs", namespace},
	} {
		review, err := p.client.AuthorizationV1().SubjectAccessReviews().Create(t.Context(), &authorizationv1.SubjectAccessReview{
			Spec: authorizationv1.SubjectAccessReviewSpec{
				User:               "system:serviceaccount:" + namespace + ":" + c.account,
				Groups:             []string{"system:serviceaccounts", "system:authenticated"},
				ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: c.verb, Group: c.group, Resource: c.resource, Namespace: c.namespace},
			},
		}, metav1.CreateOptions{})
		require.NoError(t, err)
		require.False(t, review.Status.Allowed, "%+v", c)
	}
}

// requireEnd waits for the end of a Job.
func (p *plane) requireEnd(t *testing.T, job string, want batchv1.JobConditionType) {
	t.Helper()
	require.Eventually(t, func() bool {
		j, err := p.client.BatchV1().Jobs(namespace).Get(t.Context(), job, metav1.GetOptions{})
		require.NoError(t, err)
		for _, c := range j.Status.Conditions {
			if c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed {
				require.Equal(t, want, c.Type, "%s: %s\n%s", job, c.Message, p.kubelet.allLogs())
				return true
			}
		}
		return false
	}, time.Hour, 200*time.Millisecond)
}

// populate makes Clusters with their pools, each in a namespace of its own.
func (p *plane) populate(t *testing.T, clusters int) {
	t.Helper()
	cfg := rest.CopyConfig(p.cfg)
	cfg.QPS = -1
	client := dynamic.NewForConfigOrDie(cfg)
	g, ctx := errgroup.WithContext(t.Context())
	g.SetLimit(32)
	for i := range clusters {
		g.Go(func() error { return populate(ctx, client, i) })
	}
	require.NoError(t, g.Wait())
}

func populate(ctx context.Context, client dynamic.Interface, i int) error {
	space := fmt.Sprintf("team-%d", i)
	create := func(group, resource, kind, namespace, name string, rest map[string]any) error {
		gvr := schema.GroupVersionResource{Group: group, Version: "v1beta2", Resource: resource}
		if group == "" {
			gvr.Version = "v1"
		}
		o := &unstructured.Unstructured{Object: rest}
		o.SetAPIVersion(gvr.GroupVersion().String())
		o.SetKind(kind)
		o.SetName(name)
		_, err := client.Resource(gvr).Namespace(namespace).Create(ctx, o, metav1.CreateOptions{})
		return err
	}
	const group = "cluster.x-k8s.io"
	if err := create("", "namespaces", "Namespace", "", space, map[string]any{}); err != nil {
		return err
	}
	if err := create(group, "clusters", "Cluster", space, "shop", map[string]any{}); err != nil {
		return err
	}
	for n := range poolsEach {
		err := create(group, "machinedeployments", "MachineDeployment", space, fmt.Sprintf("md-%d", n), map[string]any{
			"spec": map[string]any{
				"clusterName": "shop", "replicas": int64(3), "paused": n == 0,
				"template": map[string]any{"spec": map[string]any{"clusterName": "shop", "version": "v1.33.1"}},
			},
			"status": map[string]any{"replicas": int64(3), "upToDateReplicas": int64(3), "availableReplicas": int64(3)},
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// requireSameLines shows only the first difference, because the reports are long.
func requireSameLines(t *testing.T, whole, merged string) {
	t.Helper()
	want, got := strings.Split(whole, "\n"), strings.Split(merged, "\n")
	for i := range min(len(want), len(got)) {
		require.Equal(t, want[i], got[i], "the shards say something else than one process, after %q", want[max(0, i-8):i])
	}
	require.Equal(t, len(want), len(got))
}
