package live

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/dynamic"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Stored holds objects as the API server has them, with their managedFields.
type Stored struct {
	Objects []*model.Object
	// Refused are the manifests whose objects may not be read.
	Refused []*model.Object
}

// Stored reads the full object of each manifest, in the manifest's API version. It never reads Secrets.
//
// A configMapGenerator renames a ConfigMap whenever its content changes, so the live predecessor of a
// manifest may have another name. For a ConfigMap that does not exist and has trackingAnnotation, Stored
// therefore returns all ConfigMaps of the namespace with that annotation, for the caller to choose from.
func (conn *Connection) Stored(ctx context.Context, manifests []*model.Object, trackingAnnotation string) (Stored, error) {
	manifests = lists.Filter(manifests, func(o *model.Object) bool { return o.GroupKind() != manifest.Secret && o.Name != "" })
	if len(manifests) == 0 {
		return Stored{}, nil
	}
	c, err := connect(conn.flags)
	if err != nil {
		return Stored{}, err
	}

	found := make([][]unstructured.Unstructured, len(manifests))
	failures := make([]error, len(manifests))
	parallel.Each(parallelReads, manifests, func(i int, o *model.Object) { found[i], failures[i] = c.readStored(ctx, o, trackingAnnotation) })

	var out Stored
	for i, o := range manifests {
		if apierrors.IsForbidden(failures[i]) {
			out.Refused = append(out.Refused, o)
		} else if failures[i] != nil {
			return Stored{}, fmt.Errorf("read %s %s: %w", o.Kind, o.Name, failures[i])
		}
		for _, item := range found[i] {
			root, err := model.NodeFromPlain(item.Object)
			if err != nil {
				return Stored{}, fmt.Errorf("read %s %s: %w", o.Kind, o.Name, err)
			}
			stored := model.NewObject(root, model.Origin{})
			stored.Namespace = o.Namespace // a cluster-scoped manifest may have been given a default namespace
			out.Objects = append(out.Objects, stored)
		}
	}
	return out, nil
}

func (c clients) readStored(ctx context.Context, o *model.Object, trackingAnnotation string) ([]unstructured.Unstructured, error) {
	client, err := c.clientFor(o.APIVersion, o.Kind, o.Namespace)
	if client == nil {
		return nil, err
	}
	found, err := getOrList(ctx, client, o.Name)
	if err != nil || len(found) > 0 {
		return found, err
	}
	if _, annotated := o.Annotation(trackingAnnotation); !annotated || o.GroupKind() != manifest.ConfigMap {
		return nil, nil
	}

	all, err := client.List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	return lists.Filter(all.Items, func(item unstructured.Unstructured) bool { return item.GetAnnotations()[trackingAnnotation] != "" }), nil
}

// getOrList gets an object, and lists it by name if that is forbidden. Our roles allow only list for
// some kinds.
func getOrList(ctx context.Context, client dynamic.ResourceInterface, name string) ([]unstructured.Unstructured, error) {
	object, err := client.Get(ctx, name, metav1.GetOptions{})
	switch {
	case err == nil:
		return []unstructured.Unstructured{*object}, nil
	case apierrors.IsNotFound(err):
		return nil, nil
	case !apierrors.IsForbidden(err):
		return nil, err
	}

	list, err := client.List(ctx, metav1.ListOptions{FieldSelector: fields.OneTermEqualSelector("metadata.name", name).String()})
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}
