package parity

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// apiServer puts objects into a server until the end of the test.
type apiServer func(t *testing.T, held []*object, served []schema.GroupVersionKind) cluster

// cluster returns the API as a user with the rules sees it.
type cluster func(t *testing.T, rules []rbacv1.PolicyRule) http.Handler

var administrator = []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}}}

func fakeServer(t *testing.T, held []*object, served []schema.GroupVersionKind) cluster {
	s := fakekube.New(t)
	s.Kinds = lists.Map(served, func(kind schema.GroupVersionKind) fakekube.Kind {
		return fakekube.Kind{Group: kind.Group, Version: kind.Version, Resource: resourceOf(kind).Resource, Kind: kind.Kind}
	})
	s.Kinds = append(s.Kinds, fakekube.Kind{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions", Kind: "CustomResourceDefinition"})
	for _, o := range held {
		stored := withUID(o)
		stored.SetResourceVersion("1")
		s.Put(resourceOf(o.GroupVersionKind()).Resource, stored.Object)
	}
	return func(_ *testing.T, rules []rbacv1.PolicyRule) http.Handler { return s.WithRole(rules) }
}

func withUID(o *object) *object {
	o = o.DeepCopy()
	if o.GetUID() == "" {
		o.SetUID(types.UID(nameOf(o)))
	}
	return o
}

func resourceOf(kind schema.GroupVersionKind) schema.GroupVersionResource {
	plural, _ := meta.UnsafeGuessKindToResource(kind)
	return plural
}

// save writes the cluster's lists of some kinds into a file, with the CRDs that it has for them.
func (c cluster) save(t *testing.T, kinds []schema.GroupVersionKind) string {
	api := c(t, administrator)
	var saved []byte
	for _, kind := range kinds {
		resource, root := resourceOf(kind), "/apis"
		if kind.Group == "" {
			root = "/api"
		}
		list := httptest.NewRecorder()
		api.ServeHTTP(list, httptest.NewRequest(http.MethodGet, path.Join(root, kind.Group, kind.Version, resource.Resource), nil))
		require.Equal(t, http.StatusOK, list.Code, list.Body.String())
		saved = append(saved, list.Body.Bytes()...)

		definition := httptest.NewRecorder()
		api.ServeHTTP(definition, httptest.NewRequest(http.MethodGet, definitionsPath+"/"+resource.GroupResource().String(), nil))
		if definition.Code == http.StatusOK {
			saved = append(saved, definition.Body.Bytes()...)
		}
	}
	return writeFile(t, "saved.json", saved)
}

const definitionsPath = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"

func writeFile(t *testing.T, name string, content []byte) string {
	file := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(file, content, 0o600))
	return file
}

// listFile writes objects into a file, and returns its name.
func listFile(t *testing.T, objects []*object) string {
	list, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
	require.NoError(t, err)
	return writeFile(t, "list.json", list)
}

// run runs the plugin as a user with the rules, and also returns the requests that the cluster refused.
func (c cluster) run(t *testing.T, rules []rbacv1.PolicyRule, args ...string) (_ program.Result, refused []*http.Request) {
	var mu sync.Mutex
	api := c(t, rules)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		api.ServeHTTP(statusListener{w, func(status int) {
			mu.Lock()
			defer mu.Unlock()
			if status == http.StatusForbidden {
				refused = append(refused, r)
			}
		}}, r)
	}))
	result := program.Run(t, slices.Concat(args, []string{"--server", server.URL, "--cache-dir", t.TempDir()})...)
	server.CloseClientConnections()
	server.Close()
	return result, refused
}

type statusListener struct {
	http.ResponseWriter
	listen func(status int)
}

func (l statusListener) WriteHeader(status int) {
	l.listen(status)
	l.ResponseWriter.WriteHeader(status)
}

// Unwrap lets a proxy flush the events of a watch.
func (l statusListener) Unwrap() http.ResponseWriter { return l.ResponseWriter }

func urlsOf(requests []*http.Request) []string {
	return lists.SortedUnique(lists.Map(requests, func(r *http.Request) string { return r.URL.RequestURI() }))
}

// Tests change the working directory, so the folders of the roles are absolute.
var (
	shippedRoles, _ = filepath.Abs("../../../gitops")
	formerRoles, _  = filepath.Abs("testdata/v0.18.0")
)

var parsedRoles = map[string][]rbacv1.PolicyRule{}

// role returns the rules of the ClusterRole in a file.
func role(t *testing.T, folder, name string) []rbacv1.PolicyRule {
	file := filepath.Join(folder, name)
	if parsedRoles[file] == nil {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		objects, err := parseObjects(text)
		require.NoError(t, err)
		objects = lists.Filter(objects, func(o *object) bool { return o.GetKind() == "ClusterRole" })
		require.Len(t, objects, 1)

		var parsed rbacv1.ClusterRole
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(objects[0].Object, &parsed))
		parsedRoles[file] = parsed.Rules
	}
	return slices.Clone(parsedRoles[file])
}

// without returns the rules that name none of the API groups.
func without(rules []rbacv1.PolicyRule, groups ...string) []rbacv1.PolicyRule {
	return slices.DeleteFunc(rules, func(rule rbacv1.PolicyRule) bool { return slices.Contains(groups, rule.APIGroups[0]) })
}

func decode[T any](t *testing.T, result program.Result) (report T) {
	require.NoError(t, json.NewDecoder(strings.NewReader(result.Stdout)).Decode(&report), result.Stderr)
	return report
}
