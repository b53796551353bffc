package engine

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Classes looks up a ClusterClass with its templates. It returns nil for an unknown class.
type Classes func(namespace, name string) *Blueprint

// AdmitCluster runs Cluster API's Cluster webhook in process, and lists why it refuses object; old is
// nil on create. It skips the checks of version updates, which depend on the cluster's status, and the
// checks that need an unknown class.
func AdmitCluster(old, object Object, classes Classes) (_ []Refusal, err error) {
	defer recoverAsError(&err)
	before, after, err := decodeBoth(old, object, decodeCluster)
	if err != nil {
		return parseAdmissionError(err, old, object)
	}

	prepareForAdmission(before, after)
	if class := classes(classKey(after)); class != nil {
		class.dropUnknownVariables(after)
	}

	ctx, cancel := context.WithCancel(quietContext())
	cancel() // otherwise the webhook polls for a missing class
	hook := &admission.Cluster{Client: classClient{classes: classes}}
	if before == nil {
		_, err = hook.ValidateCreate(ctx, after)
	} else {
		_, err = hook.ValidateUpdate(ctx, before, after)
	}

	// Drop the refusals of the class reference if a class is unknown here, since the cluster may have it.
	out, err := parseAdmissionError(err, old, object)
	kept := out[:0]
	for _, r := range out {
		aboutClass := strings.HasSuffix(r.Field, "topology.class")
		if !aboutClass || classesKnown(classes, before, after) {
			kept = append(kept, r)
		}
	}
	return kept, err
}

// classesKnown reports whether the classes of both the old and the new Cluster are known.
func classesKnown(classes Classes, before, after *clusterv1.Cluster) bool {
	if classes(classKey(after)) == nil {
		return false
	}
	return before == nil || classes(classKey(before)) != nil
}

func classKey(c *clusterv1.Cluster) (namespace, name string) {
	k := c.GetClassKey()
	return k.Namespace, k.Name
}

// prepareForAdmission normalizes the versions, turns off the webhook's version checks, and copies the
// references that survive applying a manifest without them.
func prepareForAdmission(before, after *clusterv1.Cluster) {
	after.Spec.Topology.Version = WithV(after.Spec.Topology.Version)
	if after.Annotations == nil {
		after.Annotations = map[string]string{}
	}
	after.Annotations[clusterv1.ClusterTopologyUnsafeUpdateVersionAnnotation] = ""
	if before == nil {
		return
	}

	before.Spec.Topology.Version = WithV(before.Spec.Topology.Version)
	if !after.Spec.ControlPlaneRef.IsDefined() {
		after.Spec.ControlPlaneRef = before.Spec.ControlPlaneRef
	}
	if !after.Spec.InfrastructureRef.IsDefined() {
		after.Spec.InfrastructureRef = before.Spec.InfrastructureRef
	}
}

// WithV adds the "v" prefix to a version, as admission does.
func WithV(version string) string {
	if version == "" {
		return ""
	}
	return "v" + strings.TrimPrefix(version, "v")
}

// AdmitClass lists why admission refuses a ClusterClass; clusters are those that use it. If extensions
// is true, runtime extensions may be enabled, so external patches are removed instead of refused.
func AdmitClass(old, object Object, clusters []Object, extensions bool) (_ []Refusal, err error) {
	defer recoverAsError(&err)
	before, after, err := decodeBoth(old, object, decodeClass)
	if err != nil {
		return parseAdmissionError(err, old, object)
	}
	if extensions {
		removeExternalPatches(after)
	}

	hook := &admission.ClusterClass{Client: classClient{clustersOfClass: decodeValidClusters(clusters)}}
	if before == nil {
		_, err = hook.ValidateCreate(quietContext(), after)
	} else {
		_, err = hook.ValidateUpdate(quietContext(), before, after)
	}
	return parseAdmissionError(err, slices.Concat(clusters, []Object{old, object})...)
}

// AdmitClassRemoval says why admission refuses to delete a class, nil when it does not.
func AdmitClassRemoval(class Object, clusters []Object) (err error) {
	defer recoverAsError(&err)
	decoded, err := decodeClass(class)
	if err != nil {
		return nil // a class that cannot be decoded was never stored
	}
	hook := &admission.ClusterClass{Client: classClient{clustersOfClass: decodeValidClusters(clusters)}}
	_, err = hook.ValidateDelete(quietContext(), decoded)
	return err
}

func decodeValidClusters(clusters []Object) *clusterv1.ClusterList {
	out := &clusterv1.ClusterList{Items: make([]clusterv1.Cluster, 0, len(clusters))}
	for _, c := range clusters {
		if decoded, err := decodeCluster(c); err == nil {
			out.Items = append(out.Items, *decoded)
		}
	}
	return out
}

// classClient serves ClusterClasses, and the Clusters that use them, to the webhooks.
type classClient struct {
	stubClient
	classes         Classes
	clustersOfClass *clusterv1.ClusterList
}

func (c classClient) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	class, ok := obj.(*clusterv1.ClusterClass)
	if !ok {
		return c.stubClient.Get(ctx, key, obj, opts...)
	}

	b := c.classes(key.Namespace, key.Name)
	if b == nil {
		return apierrors.NewNotFound(clusterv1.GroupVersion.WithResource("clusterclasses").GroupResource(), key.Name)
	}

	// Present the class as reconciled, because the webhook validates variables only against such a class.
	b.class.DeepCopyInto(class)
	class.Status.ObservedGeneration = class.Generation
	class.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterClassVariablesReadyCondition, Status: metav1.ConditionTrue}}
	return nil
}

func (c classClient) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if clusters, ok := list.(*clusterv1.ClusterList); ok && c.clustersOfClass != nil {
		clusters.Items = c.clustersOfClass.Items
	}
	return nil
}
