package parity

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const patience = 3 * time.Minute

// TestIntegrationRealServer shows that the fake server decides roles and selectors as the real one does.
func TestIntegrationRealServer(t *testing.T) {
	realtest.Kube(t)
	const trialsForEachCommand = 12
	served := servedKinds(nil)
	// The server converts nothing, so all trials must agree on the version of each kind.
	take := func(all []trial) (taken []trial) {
		for _, tr := range shuffled(all) {
			objects := slices.Concat(tr.held, tr.input)
			conflicts := func(o *object) bool {
				return slices.ContainsFunc(served, func(kind schema.GroupVersionKind) bool {
					return kind.GroupKind() == kindOf(o) && kind != o.GroupVersionKind()
				})
			}
			if len(taken) < trialsForEachCommand && !slices.ContainsFunc(objects, conflicts) {
				taken, served = append(taken, tr), lists.Distinct(append(served, servedKinds(objects)...))
			}
		}
		require.Len(t, taken, trialsForEachCommand)
		return taken
	}
	dumps, changes := take(explainTrials(t)), take(checkTrials(t))

	s := startRealServer(t, served)
	for _, tr := range dumps {
		t.Run(tr.name, func(t *testing.T) { compareExplain(t, s.hold, tr) })
	}
	for _, tr := range changes {
		t.Run(tr.name, func(t *testing.T) { compareCheck(t, s.hold, tr) })
	}
}

type realServer struct {
	env    *envtest.Environment
	client client.Client
	// users has the name of the user for each set of rules.
	users map[string]string
}

func startRealServer(t *testing.T, served []schema.GroupVersionKind) *realServer {
	env := &envtest.Environment{BinaryAssetsDirectory: realtest.Kube(t)}
	env.ControlPlaneStartTimeout, env.ControlPlaneStopTimeout, env.CRDInstallOptions.MaxTime = patience, patience, patience
	env.ControlPlane.GetAPIServer().Configure().Set("watch-cache", "false") // The tests write to etcd.
	for _, kind := range served {
		if !isBuiltIn(kind.GroupKind()) {
			env.CRDs = append(env.CRDs, definitionOf(kind))
		}
	}
	config, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })

	s := &realServer{env: env, users: map[string]string{}}
	s.client, err = client.New(config, client.Options{})
	require.NoError(t, err)
	return s
}

// definitionOf returns a CRD that accepts any field.
func definitionOf(kind schema.GroupVersionKind) *apiextensionsv1.CustomResourceDefinition {
	resource, scope := resourceOf(kind), apiextensionsv1.NamespaceScoped
	if isClusterScoped(kind.Kind) {
		scope = apiextensionsv1.ClusterScoped
	}
	return &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: resource.GroupResource().String()},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: kind.Group, Scope: scope, Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind.Kind, Plural: resource.Resource},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: kind.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}},
			}},
		},
	}
}

// hold writes to etcd, because the API server would renew the objects' times and generations.
func (s *realServer) hold(t *testing.T, held []*object, _ []schema.GroupVersionKind) cluster {
	for _, o := range held {
		stored := withUID(o)
		stored.SetResourceVersion("")
		value, err := stored.MarshalJSON()
		require.NoError(t, err)
		key := []byte(etcdKey(o))
		s.callEtcd(t, "put", map[string][]byte{"key": key, "value": value})
		t.Cleanup(func() { s.callEtcd(t, "deleterange", map[string][]byte{"key": key}) })
	}
	return s.withRole
}

func etcdKey(o *object) string {
	resource := resourceOf(o.GroupVersionKind())
	folder := resource.Group + "/" + resource.Resource
	switch {
	case o.GetKind() == "Node":
		folder = "minions"
	case isBuiltIn(kindOf(o)):
		folder = resource.Resource
	}
	return path.Join("/registry", folder, o.GetNamespace(), o.GetName())
}

func (s *realServer) callEtcd(t *testing.T, method string, request map[string][]byte) {
	body, err := json.Marshal(request)
	require.NoError(t, err)
	response, err := http.Post(s.env.ControlPlane.Etcd.URL.JoinPath("v3/kv", method).String(), "application/json", bytes.NewReader(body))
	require.NoError(t, err)
	defer response.Body.Close()
	require.Equal(t, http.StatusOK, response.StatusCode)
}

func (s *realServer) withRole(t *testing.T, rules []rbacv1.PolicyRule) http.Handler {
	config := rest.CopyConfig(s.env.Config)
	config.Impersonate.UserName = s.userWith(t, rules)
	transport, err := rest.TransportFor(config)
	require.NoError(t, err)
	target, err := url.Parse(config.Host)
	require.NoError(t, err)
	return &httputil.ReverseProxy{
		Transport: transport,
		Rewrite:   func(r *httputil.ProxyRequest) { r.SetURL(target) },
		ErrorLog:  log.New(io.Discard, "", 0), // The plugin cancels its watches when it ends.
	}
}

func (s *realServer) userWith(t *testing.T, rules []rbacv1.PolicyRule) string {
	key := fmt.Sprint(rules)
	if s.users[key] != "" {
		return s.users[key]
	}

	name := fmt.Sprint("user-", len(s.users))
	s.users[key] = name
	require.NoError(t, s.client.Create(t.Context(), &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: name}, Rules: rules}))
	require.NoError(t, s.client.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: name}},
	}))

	// The server learns of a new role a moment after it is stored.
	request := &authorizationv1.ResourceAttributes{Group: rules[0].APIGroups[0], Resource: rules[0].Resources[0], Verb: rules[0].Verbs[0]}
	require.Eventually(t, func() bool {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: name, ResourceAttributes: request}}
		return s.client.Create(t.Context(), review) == nil && review.Status.Allowed
	}, patience, 20*time.Millisecond)
	return name
}
