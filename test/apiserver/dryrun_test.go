package apiserver

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// admit stands in for a provider's webhook. It denies one instance type, quoting the whole
// object as some do, and resolves an alias for another.
func admit(w http.ResponseWriter, req *http.Request) {
	var review admissionv1.AdmissionReview
	_ = json.NewDecoder(req.Body).Decode(&review)
	text := string(review.Request.Object.Raw)
	review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
	switch {
	case strings.Contains(text, "m1.retired"):
		review.Response.Allowed, review.Response.Result = false, &metav1.Status{Code: http.StatusForbidden, Message: "no longer offered: " + text}
	case strings.Contains(text, "size-alias"):
		review.Response.PatchType = new(admissionv1.PatchTypeJSONPatch)
		review.Response.Patch = []byte(`[{"op": "replace", "path": "/spec/platform/aws/instanceType", "value": "m6i.large"}]`)
	}
	_ = json.NewEncoder(w).Encode(review)
}

func (s *server) installWebhook(t *testing.T) {
	hook := httptest.NewTLSServer(http.HandlerFunc(admit))
	t.Cleanup(hook.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: hook.Certificate().Raw})
	s.kubectl(t, "create", "-f", write(t, fmt.Sprintf(`apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: provider}
webhooks:
- name: pools.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {url: %q, caBundle: %s}
  rules: [{apiGroups: [hypershift.openshift.io], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [nodepools]}]
`, hook.URL, base64.StdEncoding.EncodeToString(ca))))
}

func (s *server) testDryRun(t *testing.T) {
	const account = "system:serviceaccount:ci:rollout-pin-dry-run"
	_, pool, _ := strings.Cut(hosted("AWS"), "---\n")
	edited := func(pairs ...string) string { return write(t, textedit.All(pool, pairs...)) }
	retired, bigger := edited("m6i.large", "m1.retired, instanceProfile: hunter2"), edited("m6i.large", "m6i.xlarge")
	s.installWebhook(t)
	s.kubectl(t, "apply", "-f", "../../gitops/rbac/check.yaml", "-f", "../../gitops/rbac/dry-run.yaml")
	s.kubectl(t, "create", "clusterrolebinding", "read", "--clusterrole=rollout-pin-check", "--user=reader", "--user="+account)
	s.kubectl(t, "create", "clusterrolebinding", "dry-run", "--clusterrole=rollout-pin-dry-run", "--user="+account)
	reader, runner := s.user(t, "reader"), s.user(t, account)
	require.Eventually(t, func() bool {
		policy, _ := kubectlAs(t, runner, "patch", "nodepool", "aws", "-n", "created", "--type=merge", "-p", `{"spec": {"replicas": 4}}`)
		webhook, _ := kubectlAs(t, s.admin, "apply", "-n", "created", "-f", retired, "--dry-run=server")
		return strings.Contains(policy, "ValidatingAdmissionPolicy 'rollout-pin-dry-run") && strings.Contains(webhook, "no longer offered")
	}, patience, 200*time.Millisecond)

	state := func() string { return s.kubectl(t, "get", "nodepools", "-A", "-o", "yaml", "--show-managed-fields") }
	before := state()
	for _, c := range []struct {
		name, file, namespace, user string
		exit                        int
		says                        string
	}{
		{"denied", retired, "client-side", runner, 1, "no longer offered"},
		{"denied", retired, "server-side", runner, 1, "no longer offered"},
		{"invalid", edited("size: 120", "size: 1"), "client-side", runner, 1, `"field": "spec.platform.aws.rootVolume.size"`},
		{"unknown field", edited("replicas", "replica"), "client-side", runner, 1, `"rule": "admission/refused"`},
		{"unknown field", edited("replicas", "replica"), "server-side", runner, 1, `"rule": "admission/refused"`},
		{"mutated", edited("m6i.large", "size-alias"), "server-side", runner, 0, `"rolls": "no"`},
		{"placeholder", edited("subnet-1", `"${SUBNET}"`), "server-side", runner, 0, `"id": "server-dry-run"`},
		{"new namespace", bigger, "absent", runner, 0, `"id": "server-dry-run"`},
		{"read-only role", bigger, "server-side", reader, 2, "gitops/rbac/dry-run.yaml"},
		// No policy would stop the administrator from storing these.
		{"accepted", bigger, "client-side", s.admin, 0, `"rolls": "yes"`},
		{"accepted", bigger, "server-side", s.admin, 0, `"rolls": "yes"`},
		{"accepted", bigger, "created", s.admin, 0, `"rolls": "yes"`},
		{"new pool", edited("name: aws", "name: second"), "server-side", s.admin, 0, `"change": "create"`},
	} {
		t.Run(c.name+" in "+c.namespace, func(t *testing.T) {
			r := check(t, "-f", c.file, "-n", c.namespace, "--kubeconfig", c.user, "--server-dry-run")
			assert.Equal(t, c.exit, r.exit, r.text)
			assert.Contains(t, r.text, c.says)
			assert.NotContains(t, r.text, "hunter2")
		})
	}
	assert.Zero(t, check(t, "-f", retired, "-n", "server-side", "--kubeconfig", runner).exit, "webhooks are asked only on request")
	assert.Contains(t, check(t, "-f", edited("m6i.large", strings.Repeat("m", 300)), "-n", "server-side", "--kubeconfig", reader).text, "admission/refused", "the read-only role gets the CRD")
	assert.Equal(t, before, state(), "nothing is stored")
}
