// Package poolcontroller gives MachineDeployments the metadata that Cluster API's controller gives them:
// a finalizer, and their Cluster as the owner of the pool and its templates. GitOps controllers decide by
// that metadata. For example, Argo CD prunes no object that has an owner.
package poolcontroller

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	group     = "cluster.x-k8s.io"
	finalizer = "cluster.x-k8s.io/machinedeployment"
	// externalCluster is the Cluster of most tests' pools. No repository has it, so the controller creates it.
	externalCluster = "shop"
	// drainTime is how long a deleted pool stays, as it does while its machines are drained.
	drainTime = 2 * time.Second
)

// Start runs the controller until the test ends.
func Start(t *testing.T, cfg *rest.Config) {
	t.Helper()
	m, err := manager.New(cfg, manager.Options{
		Metrics:    server.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)}, // Each test has a controller of this name.
	})
	require.NoError(t, err)
	r := reconciler{client.WithFieldOwner(m.GetClient(), "manager")}
	require.NoError(t, builder.ControllerManagedBy(m).For(newObject(group, "MachineDeployment")).Complete(r))

	stopped := make(chan error, 1)
	go func() { stopped <- m.Start(t.Context()) }()
	t.Cleanup(func() { require.NoError(t, <-stopped) })
}

func newObject(group, kind string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(schema.GroupVersionKind{Group: group, Version: "v1beta2", Kind: kind})
	return o
}

type reconciler struct{ client client.Client }

// Reconcile fails, and so is repeated, while the Cluster or a template has not arrived.
func (r reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	pool := newObject(group, "MachineDeployment")
	if err := r.client.Get(ctx, request.NamespacedName, pool); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if deleted := pool.GetDeletionTimestamp(); deleted != nil {
		if left := drainTime - time.Since(deleted.Time); left > 0 {
			return reconcile.Result{RequeueAfter: left}, nil
		}
		controllerutil.RemoveFinalizer(pool, finalizer)
		return reconcile.Result{}, r.client.Update(ctx, pool)
	}
	if controllerutil.AddFinalizer(pool, finalizer) {
		return reconcile.Result{}, r.client.Update(ctx, pool)
	}

	owner, err := r.clusterOf(ctx, pool)
	if err != nil {
		return reconcile.Result{}, err
	}
	if err := r.setOwner(ctx, pool, owner); err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{}, r.setOwnerOfTemplates(ctx, pool, owner)
}

func (r reconciler) clusterOf(ctx context.Context, pool *unstructured.Unstructured) (metav1.OwnerReference, error) {
	name, _, _ := unstructured.NestedString(pool.Object, "spec", "clusterName")
	cluster := newObject(group, "Cluster")
	cluster.SetNamespace(pool.GetNamespace())
	cluster.SetName(name)
	err := r.client.Get(ctx, client.ObjectKeyFromObject(cluster), cluster)
	if err != nil && name == externalCluster {
		err = r.client.Create(ctx, cluster)
	}
	return metav1.OwnerReference{APIVersion: cluster.GetAPIVersion(), Kind: cluster.GetKind(), Name: name, UID: cluster.GetUID()}, err
}

func (r reconciler) setOwnerOfTemplates(ctx context.Context, pool *unstructured.Unstructured, owner metav1.OwnerReference) error {
	for _, path := range [][]string{
		{"spec", "template", "spec", "infrastructureRef"},
		{"spec", "template", "spec", "bootstrap", "configRef"},
	} {
		ref, found, _ := unstructured.NestedStringMap(pool.Object, path...)
		if !found {
			continue
		}
		template := newObject(ref["apiGroup"], ref["kind"])
		err := r.client.Get(ctx, client.ObjectKey{Namespace: pool.GetNamespace(), Name: ref["name"]}, template)
		if meta.IsNoMatchError(err) {
			continue // The test has not installed this provider.
		}
		if err != nil {
			return err
		}
		if err := r.setOwner(ctx, template, owner); err != nil {
			return err
		}
	}
	return nil
}

func (r reconciler) setOwner(ctx context.Context, o *unstructured.Unstructured, owner metav1.OwnerReference) error {
	if slices.Contains(o.GetOwnerReferences(), owner) {
		return nil
	}
	o.SetOwnerReferences(append(o.GetOwnerReferences(), owner))
	return r.client.Update(ctx, o)
}
