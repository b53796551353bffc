package hooks

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/opencontainers/go-digest"
	"github.com/stretchr/testify/require"
	"github.com/zeebo/blake3"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

// readerOf serves the objects of a YAML stream.
func readerOf(t *testing.T, stream string) Reader {
	objects := map[model.Reference]*model.Object{}
	for document := range strings.SplitSeq(stream, "\n---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(document), &node))
		object := model.NewObject(node.Content[0], model.Origin{})
		objects[object.Reference()] = object
	}
	return func(_ context.Context, ref model.Reference) (*model.Object, error) { return objects[ref], nil }
}

const liveFlux = `
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: fleet, namespace: ns}
status: {artifact: {revision: new, url: "URL/archive", digest: "DIGEST"}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: preflight, namespace: ns}
spec: {sourceRef: {kind: GitRepository, name: fleet, namespace: ns}}
status: {lastAttemptedRevision: new}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: root, namespace: ns}
spec: {sourceRef: {kind: GitRepository, name: fleet}}
status: {lastAttemptedRevision: new, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: clusters, namespace: ns, labels: {kustomize.toolkit.fluxcd.io/name: root, kustomize.toolkit.fluxcd.io/namespace: ns}}
spec: {sourceRef: {kind: GitRepository, name: fleet}, dependsOn: [{name: preflight}]}`

// addons waits for the preflight, and so has not applied the new revision.
func addons(source string) string {
	return `
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: addons, namespace: ns}
spec: {sourceRef: {kind: GitRepository, name: ` + source + `}, dependsOn: [{name: clusters}, {name: preflight}]}`
}

func TestSameSpec(t *testing.T) {
	value := func(text string) model.Value {
		ref := reference("", "Spec", "", "a")
		object, _ := readerOf(t, "{apiVersion: v1, kind: Spec, metadata: {name: a}, spec: "+text+"}")(t.Context(), ref)
		return object.Get("spec")
	}
	for _, c := range []struct {
		written, live string
		same          bool
	}{
		{"{uninstall: {keepHistory: true}}", "{uninstall: {keepHistory: true, deletionPropagation: background}}", true},
		{"{uninstall: {deletionPropagation: orphan}}", "{uninstall: {deletionPropagation: background}}", false},
		{"{chart: a, ignoreMissingValuesFiles: false, sourceRef: {apiVersion: v1, name: b}}", "{chart: a, sourceRef: {name: b}}", true},
		{"{chart: a, ignoreMissingValuesFiles: true}", "{chart: a}", false},
		{"{values: {deletionPropagation: background}}", "{values: {}}", false},
	} {
		require.Equal(t, c.same, apply.SameFluxSpec(value(c.written), value(c.live)), c.written)
	}
}

func TestNextReconciliation(t *testing.T) {
	var archive strings.Builder
	compressed := gzip.NewWriter(&archive)
	files := tar.NewWriter(compressed)
	require.NoError(t, files.AddFS(fstest.MapFS{"a.yaml": {}}))
	_ = files.Close()
	_ = compressed.Close()
	mux := http.NewServeMux()
	mux.Handle("/archive", answers(archive.String()))
	mux.Handle("/other", answers("other"))
	mux.Handle("/empty", answers(""))
	mux.HandleFunc("/down", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	server := httptest.NewServer(mux)
	defer server.Close()
	for _, c := range []struct{ title, from, to, err, warning string }{
		{title: "ready"},
		{title: "unhealthy parent", from: `status: "True"`, to: "reason: HealthCheckFailed"},
		{title: "parent with the failure of its previous attempt", from: `status: "True"`, to: "reason: HealthCheckFailed}, {type: Reconciling, reason: Progressing", err: "ns/root must apply"},
		{title: "parent with the success of its previous attempt", from: `"True"`, to: `"True"}, {type: Reconciling, reason: Progressing`, err: "ns/root must apply"},
		{title: "parent in its health checks", from: `"True"`, to: "Unknown}, {type: Reconciling, message: Running health checks for revision new"},
		{title: "parent in older health checks", from: `"True"`, to: "Unknown}, {type: Reconciling, message: Running health checks for revision old", err: "ns/root must apply"},
		{title: "readyExpr", from: "{name: preflight}", to: "{name: preflight, readyExpr: x}", warning: "does not wait"},
		{title: "unrelated dependency", from: "[{name: preflight}]", to: "[{name: root}]", warning: "does not wait"},
		{title: "chain", from: "[{name: preflight}]}", to: "[{name: addons}]}" + addons("fleet")},
		{title: "chain through another source", from: "[{name: preflight}]}", to: "[{name: addons}]}" + addons("other"), warning: "does not wait"},
		{title: "wrong digest", from: "/archive", to: "/other", err: "wrong digest"},
		{title: "blake3", from: "DIGEST", to: fmt.Sprintf("blake3:%x", blake3.Sum256([]byte(archive.String())))},
		{title: "wrong blake3", from: "DIGEST", to: "blake3:00", err: "wrong digest"},
		{title: "no digest", from: "DIGEST", err: "cannot verify"},
		{title: "empty", from: "/archive", to: "/empty", err: "is empty"},
		{title: "unreachable", from: "/archive", to: "/down", err: "is unreachable"},
		{title: "collected", from: "/archive", to: "/gone", err: "404 Not Found; the source has a newer revision"},
		{title: "no artifact", from: "artifact:", to: "other:", err: "has no artifact"},
		{title: "newer source", from: "{revision: new", to: "{revision: newer", err: `changed from "new" to "newer"`},
		{title: "other source", from: "fleet, namespace: ns}}", to: "other}}", err: "set its sourceRef"},
		{title: "parent behind", from: "new, conditions", to: "old, conditions", err: "ns/root must apply revision new first"},
		{title: "parent failed", from: `"True"`, to: `"False"`, err: "ns/root must apply"},
		{title: "remote", from: "dependsOn", to: "kubeConfig: {}, dependsOn", err: "another cluster"},
		{title: "missing", from: "name: clusters", to: "name: other", err: "ns/clusters not found"},
	} {
		t.Run(c.title, func(t *testing.T) {
			read := readerOf(t, strings.NewReplacer("URL", server.URL, "DIGEST", digest.FromString(archive.String()).String()).Replace(textedit.First(liveFlux, c.from, c.to)))
			own, _ := read(t.Context(), KustomizationRef("ns", "preflight"))
			r, err := NextReconciliation(t.Context(), read, KustomizationRef("ns", "clusters"), own)
			if c.err != "" {
				require.ErrorContains(t, err, c.err)
				return
			}
			require.NoError(t, err)
			require.Equal(t, []string{"a.yaml"}, r.Files.Files("."))
			notes := r.notEvaluated(nil, model.NewBuilder().Snapshot(), nil)
			require.Equal(t, c.warning == "", len(notes) == 0)
			require.Contains(t, fmt.Sprint(notes), c.warning)
		})
	}
}
