// Package cluster lists, gets and watches the objects of a cluster, and has the roles that permit
// that. Its names are public through package source.
package cluster

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes/scheme"
	_ "k8s.io/client-go/plugin/pkg/client/auth/oidc" // kubeconfigs with auth-provider: oidc, as in kubectl
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/access"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Getter gives access to a cluster. The ConfigFlags of cli-runtime implement it.
type Getter interface {
	ToRESTConfig() (*rest.Config, error)
	ToDiscoveryClient() (discovery.CachedDiscoveryInterface, error)
}

// Cluster reads objects from one cluster. It cannot write.
type Cluster struct {
	// Context names the cluster in objects and messages.
	Context string
	// Read, if not nil, is called with the size of each page, possibly concurrently.
	Read func(objects int)
	// Versions are the API versions to prefer when reading referenced objects, because providers rename
	// fields between versions.
	Versions map[model.GroupKind]string

	client *rest.RESTClient
	apis   *apiDiscovery
	// cache serves the requests of a Watch, and is nil otherwise.
	cache *watchCache
}

// NewCluster returns a client for a cluster. It sends no request yet.
func NewCluster(getter Getter, name string) (*Cluster, error) {
	cfg, err := getter.ToRESTConfig()
	if err != nil {
		return nil, connectionError(err)
	}
	d, err := getter.ToDiscoveryClient()
	if err != nil {
		return nil, connectionError(err)
	}
	client, err := rest.UnversionedRESTClientFor(readerConfig(cfg))
	if err != nil {
		return nil, connectionError(err)
	}
	return &Cluster{Context: name, client: client, apis: &apiDiscovery{client: d}}, nil
}

func readerConfig(cfg *rest.Config) *rest.Config {
	cfg = rest.CopyConfig(cfg)
	cfg.QPS = -1 // no client-side rate limit: there are few requests
	cfg.WarningHandlerWithContext = rest.NoWarnings{}
	cfg.NegotiatedSerializer = serializer.NewCodecFactory(scheme.Scheme).WithoutConversion()
	return cfg
}

func connectionError(err error) error {
	if clientcmd.IsEmptyConfig(err) {
		return errors.New("no cluster is configured: set KUBECONFIG or --kubeconfig, or name files with --filename")
	}
	return fmt.Errorf("reach the cluster: %w", err)
}

// Listing is a request to list one resource.
type Listing struct {
	Resource
	// Namespaces are listed one by one. If empty, the whole cluster is listed.
	Namespaces []string
	// Otherwise are the namespaces to list if listing the whole cluster is forbidden.
	Otherwise []string
}

// Reading is the result of lists: the objects, the scopes that were listed completely, and the problems
// with the others.
type Reading struct {
	objects  []*model.Object
	complete []scope
	problems []model.Problem
	absent   []Resource
}

// scope is a kind in a namespace, or in the whole cluster.
type scope struct {
	model.GroupKind
	namespace string
}

// Absent lists the Primary kinds that are not installed, which is allowed if they are Optional too.
func (r *Reading) Absent() []Resource { return r.absent }

// List runs the listings in parallel. Two fields of a Resource decide what a failure means. It is Primary
// if the command cannot work without seeing its objects, and Optional if its CRD need not be installed:
//
//	                       not installed   forbidden
//	Primary                error           error
//	Primary and Optional   empty list      error
//	Optional               empty list      problem
//	neither                problem         problem
//
// A problem is recorded in the Reading, and the command goes on.
func (c *Cluster) List(ctx context.Context, wanted []Listing) (*Reading, error) {
	parts := make([]Reading, len(wanted))
	err := parallel.UntilError(ctx, len(wanted), wanted, func(ctx context.Context, i int, l Listing) error {
		return c.list(ctx, l, &parts[i])
	})
	if err != nil {
		return nil, err
	}
	out := &Reading{}
	for i := range parts {
		out.Add(&parts[i])
	}
	return out, nil
}

func (c *Cluster) list(ctx context.Context, l Listing, out *Reading) error {
	served, err := c.apis.find(ctx, l.Resource) // a wildcard, which has no Kind, can match several
	if err != nil {
		return err // a discovery error is not specific to this resource
	}
	if len(served) == 0 {
		return c.handleNotInstalled(l.Resource, out)
	}
	for _, s := range served {
		one := l
		one.Resource = s
		if err := c.listNamespaces(ctx, one, out); err != nil {
			return err
		}
	}
	return nil
}

func (c *Cluster) handleNotInstalled(r Resource, out *Reading) error {
	switch {
	case r.Optional:
		if r.Kind != "" { // An empty kind is a wildcard.
			out.complete = append(out.complete, scope{r.GroupKind(), ""})
		}
		if r.Primary {
			out.absent = append(out.absent, r)
		}
	case r.Primary:
		return fmt.Errorf("the cluster has no %s: the API is not installed", r)
	default:
		out.problems = append(out.problems, model.Problem{
			Kind: r.GroupKind(), Evidence: r.Evidence,
			Message: r.String() + " are not installed in " + c.title(), How: "install the API, or give the objects as files",
		})
	}
	return nil
}

// listNamespaces lists the whole cluster or, if that is forbidden or not requested, each namespace. It
// stops at the first namespace that fails.
func (c *Cluster) listNamespaces(ctx context.Context, l Listing, out *Reading) error {
	namespaces := l.Namespaces
	if len(namespaces) == 0 || l.ClusterScoped {
		err := c.listInto(ctx, l.Resource, "", out)
		hasFallback := len(l.Otherwise) > 0 && !l.ClusterScoped
		if !hasFallback || !apierrors.IsForbidden(err) {
			return c.handleListError(l.Resource, "", err, out)
		}
		namespaces = l.Otherwise
	}
	for _, ns := range namespaces {
		if err := c.listInto(ctx, l.Resource, ns, out); err != nil {
			return c.handleListError(l.Resource, ns, err, out)
		}
	}
	return nil
}

// handleListError records Forbidden and NotFound as a problem, unless the resource is Primary. It
// returns any other error.
func (c *Cluster) handleListError(r Resource, namespace string, err error, out *Reading) error {
	if err == nil {
		return nil
	}
	gone := apierrors.IsNotFound(err)
	isTolerable := gone || apierrors.IsForbidden(err)
	if r.Primary || !isTolerable {
		return c.listError(r, err)
	}
	where := "in the cluster"
	if namespace != "" {
		where = "in namespace " + namespace
	}
	message := fmt.Sprintf("%s refuses to list %s %s", c.title(), r, where)
	if gone {
		message = fmt.Sprintf("%s no longer has %s", c.title(), r)
	}
	out.addRefusal(r, access.List, message)
	return nil
}

func (c *Cluster) listError(r Resource, err error) error {
	if apierrors.IsForbidden(err) {
		return fmt.Errorf("list %s: %w: %s", r, err, access.Advice(refusalOf(r, access.List)))
	}
	return fmt.Errorf("list %s: %w", r, err)
}

// Objects returns the objects of a kind.
func (r *Reading) Objects(gk model.GroupKind) []*model.Object {
	return lists.Filter(r.objects, func(o *model.Object) bool { return o.GroupKind() == gk })
}

// Add merges another Reading into r.
func (r *Reading) Add(other *Reading) {
	r.objects = append(r.objects, other.objects...)
	r.complete = append(r.complete, other.complete...)
	r.problems = append(r.problems, other.problems...)
	r.absent = append(r.absent, other.absent...)
}

// Snapshot returns the objects as an input for rules.
func (r *Reading) Snapshot() *model.Snapshot {
	b := model.NewBuilder()
	b.Count(model.ReadStats{Documents: len(r.objects)})
	for _, o := range r.objects {
		b.Add(o)
	}
	for _, s := range r.complete {
		b.MarkComplete(s.GroupKind, s.namespace)
	}
	for _, p := range r.problems {
		b.Problem(p)
	}
	return b.Snapshot()
}

// title names the cluster in a message, by its kubeconfig context if it has one.
func (c *Cluster) title() string {
	if c.Context == "" {
		return "the cluster"
	}
	return "cluster " + c.Context
}

func (r *Reading) addRefusal(res Resource, verb, message string) {
	refusal := refusalOf(res, verb)
	r.problems = append(r.problems, model.Problem{
		Kind: res.GroupKind(), Evidence: res.Evidence, Message: message, Refusal: refusal, How: access.Advice(refusal),
	})
}
