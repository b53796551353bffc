// Package inspect finds out how Flux, Argo CD and the network of a cluster are set up.
// It changes nothing.
package inspect

import (
	"context"
	"fmt"
	"strings"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const connectTimeout = 15 * time.Second

// Cluster is a connection to a reachable cluster.
type Cluster struct {
	// Kube reads the built-in kinds. Objects and Read read custom ones.
	Kube    kubernetes.Interface
	Objects *source.Cluster
	Read    hooks.Reader
}

// Connect returns a Cluster, or an error if the API server does not answer.
func Connect(ctx context.Context, getter source.Getter, objects *source.Cluster) (*Cluster, error) {
	config, err := getter.ToRESTConfig()
	if err != nil {
		return nil, err
	}
	config = rest.CopyConfig(config)
	config.QPS = -1 // Disable client-side rate limiting.
	config.WarningHandlerWithContext = rest.NoWarnings{}
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, err
	}

	ctx, done := context.WithTimeout(ctx, connectTimeout)
	defer done()
	if err := kube.Discovery().RESTClient().Get().AbsPath("/api").Do(ctx).Error(); err != nil {
		return nil, fmt.Errorf("reach the cluster: %w", err)
	}
	return &Cluster{Kube: kube, Objects: objects, Read: hooks.NewReader(objects)}, nil
}

// List returns the objects of a resource in all namespaces, or none if it is not installed.
func (c *Cluster) List(ctx context.Context, resource source.Resource) ([]*model.Object, error) {
	return live.ListAll(ctx, c.Objects, resource)
}

// Can asks the API server whether a ServiceAccount may make a request. The SubjectAccessReview that it
// creates is not stored.
func (c *Cluster) Can(ctx context.Context, account types.NamespacedName, request authorizationv1.ResourceAttributes) (bool, error) {
	review, err := c.Kube.AuthorizationV1().SubjectAccessReviews().Create(ctx, &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               "system:serviceaccount:" + account.Namespace + ":" + account.Name,
			Groups:             []string{"system:authenticated", "system:serviceaccounts", "system:serviceaccounts:" + account.Namespace},
			ResourceAttributes: &request,
		},
	}, metav1.CreateOptions{})
	if err != nil {
		return false, err
	}
	return review.Status.Allowed, nil
}

// CanRunJob reports whether a controller's account may create and replace a Job.
func (c *Cluster) CanRunJob(ctx context.Context, account, job types.NamespacedName) (bool, error) {
	for _, verb := range []string{"create", "get", "patch", "delete"} {
		allowed, err := c.Can(ctx, account, authorizationv1.ResourceAttributes{Verb: verb, Group: "batch", Resource: "jobs", Namespace: job.Namespace, Name: job.Name})
		if !allowed {
			return false, err
		}
	}
	return true, nil
}

// ProviderResources returns the resources of the installed Cluster API providers, by API group. For a
// subgroup of cluster.x-k8s.io it returns "*".
func (c *Cluster) ProviderResources(ctx context.Context) (map[string][]string, error) {
	definitions, err := c.List(ctx, source.Resource{
		Group: wellknown.APIExtensionsGroup, Version: "v1", Name: "customresourcedefinitions", Kind: "CustomResourceDefinition",
		ClusterScoped: true, Metadata: true,
	})
	found := map[string][]string{}
	for _, definition := range definitions {
		resource, group, _ := strings.Cut(definition.Name, ".")
		switch {
		case strings.HasSuffix(group, ".cluster.x-k8s.io"):
			found[group] = []string{"*"}
		case group != wellknown.ClusterAPIGroup && hasContractLabel(definition):
			found[group] = append(found[group], resource)
		}
	}
	return found, err
}

// hasContractLabel reports whether Cluster API accepts references to a CRD's objects.
func hasContractLabel(definition *model.Object) bool {
	for key := range definition.Get("metadata", "labels").Fields() {
		if strings.HasPrefix(key, "cluster.x-k8s.io/v1") {
			return true
		}
	}
	return false
}
