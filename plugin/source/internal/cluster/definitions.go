package cluster

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// definitionResource are CRDs, read one by one: a list of all can be hundreds of megabytes.
var definitionResource = Resource{
	Group: wellknown.APIExtensionsGroup, Version: "v1", Name: "customresourcedefinitions", Kind: "CustomResourceDefinition",
	Get: true, ClusterScoped: true, Evidence: "schema",
}

// Definition reads the CRD of a kind; ok is false when the cluster does not have it or
// does not permit reading it.
func (c *Cluster) Definition(ctx context.Context, gk model.GroupKind) (o *model.Object, ok bool, err error) {
	served, err := c.apis.find(ctx, Resource{Group: gk.Group, Name: "*", Matches: func(kind string) bool { return kind == gk.Kind }})
	if err != nil || len(served) == 0 {
		return nil, false, err
	}
	return c.Get(ctx, definitionResource, "", served[0].String())
}
