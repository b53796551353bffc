package engine

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// stubClient is a client for code that only needs objects to exist. It returns a CRD for every kind and
// an empty template for every reference. Other methods must not be called, and panic.
type stubClient struct{ client.Client }

// List finds nothing: there are no Machines.
func (stubClient) List(context.Context, client.ObjectList, ...client.ListOption) error { return nil }

var errUnexpected = errors.New("the engine has no such object")

// contractLabels are the labels by which Cluster API finds the version of a provider's
// kind.
var contractLabels = map[string]string{
	wellknown.ClusterAPIV1Beta2: "v1beta2",
	wellknown.ClusterAPIV1Beta1: "v1alpha1_v1alpha2_v1alpha3_v1alpha4_v1beta1",
}

func (stubClient) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	switch o := obj.(type) {
	case *metav1.PartialObjectMetadata:
		o.Name = key.Name
		o.Labels = contractLabels
	case *unstructured.Unstructured:
		o.Object["spec"] = map[string]any{"template": map[string]any{"spec": map[string]any{}}}
	default:
		return errUnexpected
	}
	return nil
}
