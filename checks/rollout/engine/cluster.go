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

// Classes finds a class, nil when it is not known.
type Classes func(namespace, name string) *Blueprint

// AdmitCluster lists why admission refuses a Cluster. Whether a new version may
// come is left out: that depends on what is observed, and on whether it was. So is
// what cannot be said without the class.
func AdmitCluster(old, object Object, classes Classes) (_ []Refusal, err error) {
	defer guard(&err)
	before, after, err := both(old, object, readCluster)
	if err != nil {
		return refusals(err, old, object)
	}

	inherit(before, after)
	if class := classes(key(after)); class != nil {
		class.dropUndiscovered(after)
	}

	ctx, cancel := context.WithCancel(quiet())
	cancel() // the webhook polls for a class that is not there, unless nobody waits
	hook := &admission.Cluster{Client: classClient{classes: classes}}
	if before == nil {
		_, err = hook.ValidateCreate(ctx, after)
	} else {
		_, err = hook.ValidateUpdate(ctx, before, after)
	}

	out, err := refusals(err, old, object)
	kept := out[:0]
	for _, r := range out {
		aboutClass := strings.HasSuffix(r.Field, "topology.class")
		if !aboutClass || classesKnown(classes, before, after) {
			kept = append(kept, r)
		}
	}
	return kept, err
}

// classesKnown reports whether the class of a Cluster is at hand on each side that exists.
func classesKnown(classes Classes, before, after *clusterv1.Cluster) bool {
	if classes(key(after)) == nil {
		return false
	}
	return before == nil || classes(key(before)) != nil
}

func key(c *clusterv1.Cluster) (namespace, name string) {
	k := c.GetClassKey()
	return k.Namespace, k.Name
}

// inherit takes over what stays when a manifest without it is applied.
func inherit(before, after *clusterv1.Cluster) {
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

// WithV is the form in which admission writes a version.
func WithV(version string) string {
	if version == "" {
		return ""
	}
	return "v" + strings.TrimPrefix(version, "v")
}

// AdmitClass lists why admission refuses a ClusterClass that the Clusters use. Patches
// of extensions are taken out unless those are known to be switched off.
func AdmitClass(old, object Object, clusters []Object, extensions bool) (_ []Refusal, err error) {
	defer guard(&err)
	before, after, err := both(old, object, readClass)
	if err != nil {
		return refusals(err, old, object)
	}
	if extensions {
		withoutExtensions(after)
	}

	hook := &admission.ClusterClass{Client: classClient{users: readable(clusters)}}
	if before == nil {
		_, err = hook.ValidateCreate(quiet(), after)
	} else {
		_, err = hook.ValidateUpdate(quiet(), before, after)
	}
	return refusals(err, slices.Concat(clusters, []Object{old, object})...)
}

// AdmitClassRemoval says why admission refuses to delete a class, nil when it does not.
func AdmitClassRemoval(class Object, clusters []Object) (err error) {
	defer guard(&err)
	read, err := readClass(class)
	if err != nil {
		return nil // what cannot be read was never there
	}
	hook := &admission.ClusterClass{Client: classClient{users: readable(clusters)}}
	_, err = hook.ValidateDelete(quiet(), read)
	return err
}

// readable are the Clusters that are not refused themselves.
func readable(clusters []Object) *clusterv1.ClusterList {
	out := &clusterv1.ClusterList{Items: make([]clusterv1.Cluster, 0, len(clusters))}
	for _, c := range clusters {
		if read, err := readCluster(c); err == nil {
			out.Items = append(out.Items, *read)
		}
	}
	return out
}

// classClient finds classes and their users for the webhooks.
type classClient struct {
	standIns
	classes Classes
	users   *clusterv1.ClusterList
}

func (c classClient) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	class, ok := obj.(*clusterv1.ClusterClass)
	if !ok {
		return c.standIns.Get(ctx, key, obj, opts...)
	}

	b := c.classes(key.Namespace, key.Name)
	if b == nil {
		return apierrors.NewNotFound(clusterv1.GroupVersion.WithResource("clusterclasses").GroupResource(), key.Name)
	}

	b.class.DeepCopyInto(class)
	class.Status.ObservedGeneration = class.Generation
	class.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterClassVariablesReadyCondition, Status: metav1.ConditionTrue}}
	return nil
}

func (c classClient) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if clusters, ok := list.(*clusterv1.ClusterList); ok && c.users != nil {
		clusters.Items = c.users.Items
	}
	return nil
}
