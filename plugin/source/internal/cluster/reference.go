package cluster

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/access"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

const parallelGets = 16

// Follow reads a referenced object. ok is false if it does not exist, is forbidden, or is of a kind
// that the cluster lacks.
func (c *Cluster) Follow(ctx context.Context, ref model.Reference) (o *model.Object, ok bool, err error) {
	o, _, err = c.follow(ctx, ref)
	if apierrors.IsForbidden(err) {
		err = nil
	}
	return o, o != nil, err
}

// FollowAll reads referenced objects, and skips those that do not exist. For each forbidden kind, it
// records a problem with noteID as the id of its "not evaluated" note.
//
// If that id marks the read as optional, an internal server error is such a problem too. The API server answers so
// while a provider's conversion webhook is down, and the change may be the release that repairs it.
func (c *Cluster) FollowAll(ctx context.Context, refs []model.Reference, noteID string) (*Reading, error) {
	found, resources, failures := make([]*model.Object, len(refs)), make([]Resource, len(refs)), make([]error, len(refs))
	err := parallel.UntilError(ctx, parallelGets, refs, func(ctx context.Context, i int, ref model.Reference) error {
		found[i], resources[i], failures[i] = c.follow(ctx, ref)
		isTolerable := apierrors.IsForbidden(failures[i]) || noteID == evidence.OptionalRead && apierrors.IsInternalError(failures[i])
		if isTolerable && resources[i].Name != "" { // Without a name, discovery failed.
			return nil
		}
		return failures[i]
	})
	if err != nil {
		return nil, err
	}
	out, reported := &Reading{}, map[model.GroupKind]bool{}
	for i, ref := range refs {
		if found[i] != nil {
			out.objects = append(out.objects, found[i])
		}
		if failures[i] == nil || reported[ref.GroupKind] {
			continue
		}
		reported[ref.GroupKind] = true
		if apierrors.IsForbidden(failures[i]) {
			resources[i].Evidence = noteID
			out.addRefusal(resources[i], access.Get, fmt.Sprintf("%s refuses to get objects of the kind %s.%s", c.title(), ref.Kind, ref.Group))
			continue
		}
		out.problems = append(out.problems, model.Problem{
			Kind: ref.GroupKind, Evidence: noteID,
			Message: fmt.Sprintf("%s answers with an internal error for objects of the kind %s.%s", c.title(), ref.Kind, ref.Group),
			How:     "check that the provider's controller is running, because it serves the conversion webhook of that kind",
		})
	}
	return out, nil
}

// follow returns nil if the object or its kind does not exist. It also returns the resource that it asked for.
func (c *Cluster) follow(ctx context.Context, ref model.Reference) (*model.Object, Resource, error) {
	served, err := c.apis.find(ctx, Resource{Group: ref.Group, Name: "*", Prefer: c.Versions[ref.GroupKind], Matches: func(kind string) bool { return kind == ref.Kind }})
	if err != nil || len(served) == 0 {
		return nil, Resource{}, err
	}
	o, err := c.get(ctx, served[0], ref.Namespace, ref.Name)
	return o, served[0], err
}

// Serves reports whether the cluster has a resource.
func (c *Cluster) Serves(ctx context.Context, r Resource) (bool, error) {
	served, err := c.apis.find(ctx, r)
	return len(served) > 0, err
}

// ConfigMaps lists the ConfigMaps of a namespace that match a label selector.
func (c *Cluster) ConfigMaps(ctx context.Context, namespace, selector string) ([]corev1.ConfigMap, error) {
	var list corev1.ConfigMapList
	req := c.request(ConfigMapResource(), namespace).Param("labelSelector", selector)
	if err := req.Do(ctx).Into(&list); err != nil {
		return nil, fmt.Errorf("list configmaps of namespace %s: %w", namespace, err)
	}
	return list.Items, nil
}
