package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const parallelReads = 16

// GetObjects reads the referenced objects. It skips those that do not exist or are forbidden.
func GetObjects(ctx context.Context, c *source.Cluster, refs []model.Reference) ([]*model.Object, error) {
	return readEach(ctx, refs, c.Follow)
}

// Counterparts returns the live objects that have the kinds and namespaces of the given ones. It lists,
// because our roles may not allow get, and leaves out what it may not list.
func (conn *Connection) Counterparts(ctx context.Context, objects []*model.Object) (*model.Snapshot, error) {
	found := model.NewBuilder().Snapshot()
	kindAndNamespace := func(o *model.Object) model.Reference {
		return model.Reference{GroupKind: o.GroupKind(), Namespace: o.Namespace}
	}
	for _, wanted := range lists.Distinct(lists.Map(objects, kindAndNamespace)) {
		c, err := conn.Open()
		if err != nil {
			return nil, err
		}
		reading, err := ListKind(ctx, c, wanted.GroupKind, wanted.Namespace)
		if err != nil {
			return nil, err
		}
		found = found.With(reading.Objects(wanted.GroupKind)...)
	}
	return found, nil
}

// readEach calls get for each wanted item in parallel, and returns the objects found.
func readEach[T any](ctx context.Context, wanted []T, get func(context.Context, T) (*model.Object, bool, error)) ([]*model.Object, error) {
	found := make([]*model.Object, len(wanted))
	err := parallel.UntilError(ctx, parallelReads, wanted, func(ctx context.Context, i int, w T) error {
		o, ok, err := get(ctx, w)
		if ok {
			found[i] = o
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(found, func(o *model.Object) bool { return o == nil }), nil
}

// ListKind lists one kind in a namespace. The cluster need not serve it.
func ListKind(ctx context.Context, c *source.Cluster, gk model.GroupKind, namespace string) (*source.Reading, error) {
	resource := resourceOfKind(gk)
	return c.List(ctx, []source.Listing{{Resource: resource, Namespaces: []string{namespace}}})
}

// resourceOfKind describes a kind whose plural name is unknown. The name "*" lets discovery find it.
func resourceOfKind(gk model.GroupKind) source.Resource {
	return source.Resource{Group: gk.Group, Name: "*", Matches: func(kind string) bool { return kind == gk.Kind }, Optional: true}
}

// ListMatching finds the objects that match in a namespace, or in all if that is "". It lists, because our
// roles may not allow get. Of Secrets it reads only metadata. If the list is refused, the problems say so.
func ListMatching(ctx context.Context, c *source.Cluster, gk model.GroupKind, namespace string, matches func(*model.Object) bool) ([]*model.Object, []model.Problem, error) {
	resource := resourceOfKind(gk)
	if secrets := source.SecretResource(); gk.Group == secrets.Group && gk.Kind == secrets.Kind {
		resource = secrets
	}

	listing := source.Listing{Resource: resource}
	if namespace != "" {
		listing.Namespaces = []string{namespace}
	}
	r, err := c.List(ctx, []source.Listing{listing})
	if err != nil {
		return nil, nil, err
	}
	return lists.Filter(r.Objects(gk), matches), r.Snapshot().Problems(), nil
}

// Providers lists clusterctl's inventory.
func Providers(ctx context.Context, c *source.Cluster) (*source.Reading, error) {
	resources := lists.Filter(source.ExplainResources(), func(r source.Resource) bool { return r.Kind == "Provider" })
	return c.List(ctx, listings(resources, nil, nil))
}

// AdmissionPolicies lists the ValidatingAdmissionPolicies and their bindings.
func AdmissionPolicies(ctx context.Context, c *source.Cluster) (*source.Reading, error) {
	var wanted []source.Listing
	for name, kind := range map[string]string{"validatingadmissionpolicies": "ValidatingAdmissionPolicy", "validatingadmissionpolicybindings": "ValidatingAdmissionPolicyBinding"} {
		wanted = append(wanted, source.Listing{Resource: source.Resource{Group: policy.Group, Version: "v1", Name: name, Kind: kind, List: true, ClusterScoped: true, Primary: true}})
	}
	return c.List(ctx, wanted)
}

// ListAll returns the objects of a resource in all namespaces, or none if it is not installed.
func ListAll(ctx context.Context, c *source.Cluster, resource source.Resource) ([]*model.Object, error) {
	resource.List = true
	resource.Primary = true  // A forbidden list is an error,
	resource.Optional = true // but a missing CRD is not.
	reading, err := c.List(ctx, []source.Listing{{Resource: resource}})
	if err != nil {
		return nil, err
	}
	return reading.Snapshot().All(), nil
}

// Names lists the metadata of all clusters and pools that the user may see.
func (conn *Connection) Names(ctx context.Context) ([]*model.Object, error) {
	c, err := conn.Open()
	if err != nil {
		return nil, err
	}
	reading, err := c.List(ctx, listings(slices.Concat(source.NamesOfClusters(), source.PoolNames()), nil, nil))
	if err != nil {
		return nil, err
	}
	return reading.Snapshot().All(), nil
}
