package apiserver

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: acmemachinepools.infrastructure.cluster.x-k8s.io}
spec:
  group: infrastructure.cluster.x-k8s.io
  names: {kind: AcmeMachinePool}
  versions:
  - name: v1
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            x-kubernetes-validations: [{rule: "!has(oldSelf.id) || has(self.id)"}]
            properties:
              id: {type: string}
              disk: {type: integer, default: 20, minimum: 10}
              zone: {type: string, pattern: "^[a-z]+$", x-kubernetes-validations: [{rule: self == oldSelf}]}
              token: {type: string, x-kubernetes-validations: [{rule: "size(self) < 4", messageExpression: "self + ' is too long'"}]}
              tags: {type: object, additionalProperties: {type: string}}
`

func parse(t *testing.T, text string) *model.Snapshot {
	t.Helper()
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return model.NewBuilder().Snapshot().With(model.NewObject(&node, model.Origin{File: "pool.yaml"}))
}

func applyEdit(t *testing.T, storedMetadata, before, after string) Outcome {
	t.Helper()
	const pool = "apiVersion: infrastructure.cluster.x-k8s.io/v1\nkind: AcmeMachinePool\nmetadata: {name: a, %s}\nspec: {%s}\n"
	change := Change{Desired: parse(t, fmt.Sprintf(pool, "", after)), Base: parse(t, fmt.Sprintf(pool, storedMetadata, before))}
	return Apply(change, crd.NewCatalog(parse(t, definition).All()))
}

func TestRejections(t *testing.T) {
	for _, c := range []struct{ before, after, fields string }{
		{"zone: a", "zone: b", "[spec.zone]"},
		{"", "zone: b", "[]"},
		{"", "disk: big", "[spec.disk]"},
		{"", "tags: {example.com/team: 7}", `[spec.tags["example.com/team"]]`},
		{"id: a", "", "[spec]"},
		{"disk: 1", "disk: 1, zone: a", "[]"},
		{"disk: 1", "disk: 2", "[spec.disk]"},
		{"zone: a", "zone: '${ZONE}', disk: 'ENC[AES256_GCM,data:a]'", "[]"},
		{"zone: '${ZONE}'", "zone: a", "[]"},
		{"zone: a", "zone: b, disk: '${DISK}'", "[spec.zone]"},
		{"", "token: hunter2", "[spec.token]"},
	} {
		out := applyEdit(t, "", c.before, c.after)
		assert.Equal(t, c.fields, fmt.Sprint(lists.Map(out.Rejected, func(f model.Finding) string { return f.Field })), c)
		assert.NotContains(t, fmt.Sprint(out.Rejected), "hunter2")
	}
}

func TestDefaultsAndUnknownFields(t *testing.T) {
	out := applyEdit(t, "", "", "zome: a")
	for _, side := range []*model.Snapshot{out.Base, out.Desired} {
		disk := side.All()[0].Get("spec", "disk")
		assert.Equal(t, new(20), disk.Count())
		assert.Equal(t, 4, disk.Line())
	}
	require.Len(t, out.Result.Findings, 1)
	assert.Equal(t, model.Position{File: "pool.yaml", Line: 4, Column: 14}, out.Result.Findings[0].Position)
}

func TestOmittedField(t *testing.T) {
	manager := func(name, operation, field string) string {
		return fmt.Sprintf(`{manager: %s, operation: %s, apiVersion: infrastructure.cluster.x-k8s.io/v1, fieldsV1: {"f:spec": {"f:%s": {}}}},`, name, operation, field)
	}
	for _, c := range []struct {
		managers       string
		kept, rejected bool
	}{
		{"", false, false}, // ownership is unknown
		{manager("helm", "Update", "id"), false, true},
		{manager("helm", "Update", "zone") + manager("operator", "Update", "id"), true, false},
		{manager("argocd-controller", "Apply", "zone") + manager("kubectl-edit", "Update", "id"), true, false},
		{manager("kustomize-controller", "Apply", "zone") + manager("backup-script", "Apply", "id"), true, false},
		{manager("kustomize-controller", "Apply", "zone") + manager("kubectl-edit", "Update", "id"), false, true},
	} {
		out := applyEdit(t, "resourceVersion: '1', managedFields: ["+c.managers+"]", "id: a, zone: b", "zone: b")
		assert.Equal(t, c.kept, out.Desired.All()[0].Get("spec", "id").Exists(), c.managers)
		assert.Equal(t, c.rejected, len(out.Rejected) > 0, c.managers)
	}
}

func TestOmittedPauseAnnotation(t *testing.T) {
	const metadata = `resourceVersion: '1', annotations: {cluster.x-k8s.io/paused: ''}, managedFields: [
  {manager: kustomize-controller, operation: Apply, apiVersion: infrastructure.cluster.x-k8s.io/v1, fieldsV1: {"f:spec": {"f:zone": {}}}},
  {manager: %s, operation: Update, apiVersion: infrastructure.cluster.x-k8s.io/v1, fieldsV1: {"f:metadata": {"f:annotations": {"f:cluster.x-k8s.io/paused": {}}}}}]`
	for manager, want := range map[string]bool{"clusterctl": true, "flux-client-side-apply": true, "kubectl-annotate": false} {
		out := applyEdit(t, fmt.Sprintf(metadata, manager), "zone: b", "zone: b")
		_, kept := out.Desired.All()[0].Annotation("cluster.x-k8s.io/paused")
		assert.Equal(t, want, kept, manager)
	}
}

func TestTransportRefusesRealWrites(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the request was sent") }))
	defer server.Close()
	client := http.Client{Transport: dryRunOnly{server.Client().Transport}}
	_, err := client.Post(server.URL, "application/json", nil) //nolint:bodyclose // there is no response
	require.ErrorContains(t, err, "not a dry run")
}

// The client has no server, so a request would fail the test.
func TestDryRunSkipsAnObjectThatIsCreatedUnderANewName(t *testing.T) {
	const pool = "apiVersion: infrastructure.cluster.x-k8s.io/v1\nkind: AcmeMachinePool\nmetadata: {name: a}\nspec: {zone: %s}\n"
	change := Change{
		Desired: parse(t, fmt.Sprintf(pool, "b")), Base: parse(t, fmt.Sprintf(pool, "a")),
		IsRenamed: func(*model.Object) bool { return true },
	}
	out := Apply(change, crd.NewCatalog(parse(t, definition).All()))
	require.NoError(t, new(Client).DryRun(t.Context(), change, &out))
	assert.Empty(t, out.Rejected)
	assert.Empty(t, out.Result.NotEvaluated)
}
