package hooks

import (
	"context"
	"fmt"
	"path"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Reader gets a live object, or nil if it does not exist.
type Reader func(context.Context, model.Reference) (*model.Object, error)

// NewReader returns a Reader for a cluster. A forbidden read is an error, never a missing object.
func NewReader(cluster *source.Cluster) Reader {
	return func(ctx context.Context, ref model.Reference) (*model.Object, error) {
		return retry(ctx, func() (*model.Object, error) {
			reading, err := cluster.FollowAll(ctx, []model.Reference{ref}, "")
			if apierrors.IsUnauthorized(err) {
				return nil, err
			} else if err != nil {
				return nil, transientError{err}
			}
			found := reading.Snapshot()
			if len(found.Problems()) > 0 {
				return nil, forbiddenWithAdvice(ref)
			}
			return found.Find(ref), nil
		})
	}
}

// ForbiddenError is a read that RBAC refused.
type ForbiddenError struct{ ref model.Reference }

func (e *ForbiddenError) Error() string { return "get " + describeRef(e.ref) + ": forbidden" }

func forbiddenWithAdvice(ref model.Reference) error {
	command := "preflight init again"
	if ref.Kind == "Secret" {
		command += shell.Command(" with --secret %s", path.Join(ref.Namespace, ref.Name))
	}
	return fmt.Errorf("%w; run %s and apply the RBAC that it generates", &ForbiddenError{ref}, command)
}

// Require gets an object that must exist.
func (read Reader) Require(ctx context.Context, ref model.Reference) (*model.Object, error) {
	object, err := read(ctx, ref)
	if err == nil && object == nil {
		err = fmt.Errorf("%s not found", describeRef(ref))
	}
	return object, err
}

func reference(group, kind, namespace, name string) model.Reference {
	return model.Reference{GroupKind: model.GroupKind{Group: group, Kind: kind}, Namespace: namespace, Name: name}
}

func describeRef(ref model.Reference) string {
	return ref.Kind + " " + path.Join(ref.Namespace, ref.Name)
}

// ignoringErrors returns a getter that treats an object that cannot be read as missing. That is safe
// where a missing object can only add a warning or a wait.
func (read Reader) ignoringErrors(ctx context.Context) objectGetter {
	return func(ref model.Reference) *model.Object {
		object, _ := read(ctx, ref)
		return object
	}
}
