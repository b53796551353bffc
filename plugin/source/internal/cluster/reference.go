package cluster

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// followers is how many objects are read side by side.
const followers = 16

// Follow reads an object that another one refers to, by its kind; ok is false when
// it is not there, refused, or of a kind that the cluster does not have.
func (c *Cluster) Follow(ctx context.Context, ref model.Reference) (o *model.Object, ok bool, err error) {
	o, err = c.follow(ctx, ref)
	if apierrors.IsForbidden(err) {
		err = nil
	}
	return o, o != nil, err
}

// FollowAll reads objects that others refer to. Those that are not there are left out;
// what is refused becomes a problem of the reading, one for each kind.
func (c *Cluster) FollowAll(ctx context.Context, refs []model.Reference, evidence string) (*Reading, error) {
	found, refused := make([]*model.Object, len(refs)), make([]error, len(refs))
	err := parallel.UntilError(ctx, followers, refs, func(ctx context.Context, i int, ref model.Reference) error {
		o, err := c.follow(ctx, ref)
		if found[i] = o; apierrors.IsForbidden(err) {
			refused[i], err = err, nil
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	out, told := &Reading{}, map[model.GroupKind]bool{}
	for i, ref := range refs {
		if found[i] != nil {
			out.objects = append(out.objects, found[i])
		}
		if refused[i] != nil && !told[ref.GroupKind] {
			told[ref.GroupKind] = true
			out.problem(c.Context, Resource{Group: ref.Group, Kind: ref.Kind, Evidence: evidence},
				fmt.Sprintf("the cluster refuses to get objects of the kind %s.%s", ref.Kind, ref.Group), "grant the verb get on them, for example with a ClusterRole as in gitops/rbac")
		}
	}
	return out, nil
}

// follow returns nil for what is not there.
func (c *Cluster) follow(ctx context.Context, ref model.Reference) (*model.Object, error) {
	served, err := c.found.find(ctx, Resource{Group: ref.Group, Name: "*", Prefer: c.Versions[ref.GroupKind], Matches: func(kind string) bool { return kind == ref.Kind }})
	if err != nil || len(served) == 0 {
		return nil, err
	}
	return c.get(ctx, served[0], ref.Namespace, ref.Name)
}

// Serves reports whether the cluster has a resource.
func (c *Cluster) Serves(ctx context.Context, r Resource) (bool, error) {
	served, err := c.found.find(ctx, r)
	return len(served) > 0, err
}

// ConfigMaps are those of a namespace with some labels.
func (c *Cluster) ConfigMaps(ctx context.Context, namespace, selector string) ([]corev1.ConfigMap, error) {
	var list corev1.ConfigMapList
	req := c.request(ConfigMapResource(), namespace).Param("labelSelector", selector)
	if err := req.Do(ctx).Into(&list); err != nil {
		return nil, fmt.Errorf("list configmaps of namespace %s: %w", namespace, err)
	}
	return list.Items, nil
}
