package controllers

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// workloads are the clusters that machines make up, each in memory. They stand in
// for the connections that Cluster API keeps to them.
type workloads struct {
	memory  *memory
	mu      sync.Mutex
	clients map[client.ObjectKey]client.Client
}

var _ clustercache.ClusterCache = &workloads{}

// of is a client of the workload cluster, made on first use.
func (w *workloads) of(cluster client.ObjectKey) client.Client {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.clients[cluster] == nil {
		wrote := func() { w.memory.wrote(cluster.String()) }
		w.clients[cluster] = fake.NewClientBuilder().WithScheme(clientgoscheme.Scheme).
			WithIndex(&corev1.Node{}, "spec.providerID", func(o client.Object) []string { return []string{o.(*corev1.Node).Spec.ProviderID} }).
			WithIndex(&corev1.Pod{}, "spec.nodeName", func(o client.Object) []string { return []string{o.(*corev1.Pod).Spec.NodeName} }).
			WithInterceptorFuncs(interceptor.Funcs{
				SubResourceCreate: func(ctx context.Context, c client.Client, sub string, o, body client.Object, opts ...client.SubResourceCreateOption) error {
					err := evict(ctx, c, sub, o, body, opts...)
					if err == nil {
						wrote()
					}
					return err
				},
				Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
					defer wrote()
					return c.Create(ctx, o, opts...)
				},
				Update: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.UpdateOption) error {
					defer wrote()
					return c.Update(ctx, o, opts...)
				},
				Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
					defer wrote()
					return c.Patch(ctx, o, patch, opts...)
				},
				Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
					defer wrote()
					return c.Delete(ctx, o, opts...)
				},
			}).Build()
	}
	return w.clients[cluster]
}

// read is the client for reconcilers, who are called again when something changes.
func (w *workloads) read(ctx context.Context, cluster client.ObjectKey) client.Client {
	w.memory.note(ctx, cluster.String())
	return w.of(cluster)
}

// evict answers as an API server does: pods that a budget protects stay.
func evict(ctx context.Context, c client.Client, subresource string, pod client.Object, eviction client.Object, opts ...client.SubResourceCreateOption) error {
	budgets := &policyv1.PodDisruptionBudgetList{}
	if err := c.List(ctx, budgets, client.InNamespace(pod.GetNamespace())); err != nil {
		return err
	}
	for _, b := range budgets.Items {
		err := apierrors.NewTooManyRequests("Cannot evict pod as it would violate the pod's disruption budget.", 0)
		err.ErrStatus.Details.Causes = []metav1.StatusCause{{
			Type:    policyv1.DisruptionBudgetCause,
			Message: "The disruption budget " + b.Name + " needs 1 healthy pods and has 1 currently",
		}}
		return err
	}
	return c.SubResource(subresource).Create(ctx, pod, eviction, opts...)
}

func (w *workloads) GetClient(ctx context.Context, cluster client.ObjectKey) (client.Client, error) {
	return w.read(ctx, cluster), nil
}

func (w *workloads) GetReader(ctx context.Context, cluster client.ObjectKey) (client.Reader, error) {
	return w.read(ctx, cluster), nil
}

func (w *workloads) GetUncachedClient(ctx context.Context, cluster client.ObjectKey) (client.Client, error) {
	return w.read(ctx, cluster), nil
}

// GetRESTConfig is asked for, but nobody connects: etcd is not part of the cluster.
func (*workloads) GetRESTConfig(context.Context, client.ObjectKey) (*rest.Config, error) {
	return &rest.Config{Host: "https://127.0.0.1:1"}, nil
}

func (*workloads) Watch(context.Context, client.ObjectKey, clustercache.Watcher) error { return nil }

func (*workloads) GetHealthCheckingState(context.Context, client.ObjectKey) clustercache.HealthCheckingState {
	return clustercache.HealthCheckingState{LastProbeTime: time.Now(), LastProbeSuccessTime: time.Now()}
}

func (*workloads) GetClusterSource(string, func(context.Context, client.Object) []ctrl.Request, ...clustercache.GetClusterSourceOption) source.Source {
	return source.Func(nil)
}
