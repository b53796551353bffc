package parity

import (
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// These tests use a cluster that converts objects, or fails to. test/controllers has one with the real webhooks.

func objectsOf(t *testing.T, file string) []*object {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	objects, err := parseObjects(text)
	require.NoError(t, err)
	return objects
}

// inTwoVersions changes into a copy of a case, and returns a cluster that prefers the objects of cluster.yaml, and
// converts them to those of cluster-v1beta1.yaml.
func inTwoVersions(t *testing.T, caseName string) cluster {
	t.Chdir(casetest.Copy(t, caseName))
	stored, converted := objectsOf(t, "cluster.yaml"), objectsOf(t, "cluster-v1beta1.yaml")
	older := lists.Distinct(lists.Map(converted, (*object).GroupVersionKind))
	preferred, v1beta1 := fakeServer(t, stored, slices.Concat(servedKinds(stored), older)), fakeServer(t, converted, older)
	return preferred.except(v1beta1, func(r *http.Request) bool { return strings.Contains(r.URL.Path, "cluster.x-k8s.io/v1beta1/") })
}

// except returns a cluster in which another one answers some requests.
func (c cluster) except(other cluster, matches func(*http.Request) bool) cluster {
	return func(t *testing.T, rules []rbacv1.PolicyRule) http.Handler {
		usual, special := c(t, rules), other(t, rules)
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if matches(r) {
				special.ServeHTTP(w, r)
			} else {
				usual.ServeHTTP(w, r)
			}
		})
	}
}

// withoutWebhook fails the requests whose paths match a regular expression, as a conversion that is down does.
func (c cluster) withoutWebhook(path string) cluster {
	down := func(*testing.T, []rbacv1.PolicyRule) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, "conversion webhook failed", http.StatusInternalServerError)
		})
	}
	return c.except(down, func(r *http.Request) bool { return regexp.MustCompile(path).MatchString(r.URL.Path) })
}

func TestTwoAPIVersions(t *testing.T) {
	for _, test := range []struct {
		caseName, file string
		isBlocked      bool
	}{
		{"under-way-a", "unchanged.yaml", false},
		{"under-way-control", "new-version.yaml", true},
		{"under-way-control", "migrated.yaml", false},
		{"kept-field-a", "unchanged.yaml", false},
		{"kept-field-control", "no-commands.yaml", true},
		{"two-versions-control", "unchanged.yaml", false},
		{"two-versions-control", "no-replicas.yaml", true},
		{"converted-references-a", "unchanged.yaml", false},
		{"converted-references-a", "new-size.yaml", true},
		{"converted-references-control", "new-version.yaml", true},
		{"converted-references-control", "scaled.yaml", false},
		{"templates-in-two-versions-guard", "unchanged.yaml", false},
		{"templates-in-two-versions-guard", "switched.yaml", true},
		{"autoscaler-handover-guard", "new.yaml", false},
	} {
		t.Run(test.caseName+"/"+test.file, func(t *testing.T) {
			c := inTwoVersions(t, test.caseName)
			for _, rules := range [][]rbacv1.PolicyRule{role(t, shippedRoles, "rbac/check.yaml"), role(t, formerRoles, "check.yaml")} {
				result, refused := c.run(t, rules, gate([]string{"-f", test.file}, "live")...)
				assert.Equal(t, test.isBlocked, result.Code != program.ExitOK, result.Stdout+result.Stderr)
				assert.NotContains(t, result.Stdout, "Ref.apiVersion")
				assert.NotContains(t, result.Stdout, "another API version")
				assert.Empty(t, urlsOf(refused))
			}
		})
	}
}

func TestMigratedManifestsAreReadOnce(t *testing.T) {
	var paths []string
	c := inTwoVersions(t, "under-way-control")
	var mu sync.Mutex
	c = c.except(c, func(r *http.Request) bool {
		mu.Lock()
		defer mu.Unlock()
		paths = append(paths, r.URL.Path)
		return false
	})
	c.run(t, administrator, gate([]string{"-f", "migrated.yaml"}, "live")...)
	assert.Equal(t, []string{"/apis/cluster.x-k8s.io/v1beta2/namespaces/fleet/machinedeployments"},
		lists.Filter(paths, func(path string) bool { return strings.Contains(path, "/namespaces/fleet/machinedeployments") }))
}

func TestASecondReadFails(t *testing.T) {
	for _, test := range []struct {
		name, failingPath, file string
		code                    int
		isNoted                 bool
	}{
		{"scaling passes", "v1beta1/.*machinedeployments", "scaled.yaml", program.ExitOK, true},
		{"an upgrade is blocked", "v1beta1/.*machinedeployments", "upgraded.yaml", program.ExitFindings, true},
		{"another pool fails the list", "v1beta1/.*machinedeployments$", "scaled.yaml", program.ExitOK, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := inTwoVersions(t, "failed-conversion-guard").withoutWebhook(test.failingPath)
			result, _ := c.run(t, role(t, shippedRoles, "rbac/check.yaml"), gate([]string{"-f", test.file}, "live")...)
			assert.Equal(t, test.code, result.Code, result.Stdout+result.Stderr)
			assert.Equal(t, test.isNoted, strings.Contains(result.Stdout, "did not return MachineDeployment.v1beta1"), result.Stdout)
		})
	}
}

func TestAProviderIsRepairedWhileItsWebhookIsDown(t *testing.T) {
	instances, err := parseObjects([]byte(`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: batch, namespace: fleet}
spec:
  clusterName: shop
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap: {dataSecretName: boot}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: batch}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachinePool, metadata: {name: batch, namespace: fleet}}
`))
	require.NoError(t, err)
	run := func(t *testing.T, caseName string) program.Result {
		tr := firstTrial(t, caseName, readChange)
		tr.held = append(tr.held, instances...)
		c := load(t, fakeServer, tr).withoutWebhook("/namespaces/fleet/aws")
		result, _ := c.run(t, role(t, shippedRoles, "rbac/check.yaml"), gate(append(tr.flags, "-o", "json"), "live")...)
		return result
	}
	t.Run("a patch release passes", func(t *testing.T) {
		got := answerOf(t, run(t, "webhook-down-a"))
		assert.Equal(t, program.ExitOK, got.code, got.results)
		assert.Contains(t, got.notes, "optional-read")
	})
	t.Run("an edit of a template does not", func(t *testing.T) {
		assert.Equal(t, program.ExitFailed, run(t, "webhook-down-control").Code)
	})
}
