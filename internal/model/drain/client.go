package drain

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// memoryClient answers the requests of Cluster API's drain code for one Node from memory. The embedded
// client is nil, so no request can reach a server.
type memoryClient struct {
	client.Client
	cluster *workloadcluster.Cluster
	node    *workloadcluster.Node
	drainer Drainer
}

func (m *memoryClient) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	switch list := list.(type) {
	case *corev1.PodList:
		list.Items = m.pods()
	case *corev1.NamespaceList:
		list.Items = m.namespaces()
	case *clusterv1.MachineDrainRuleList:
		if !m.drainer.Kubectl {
			list.Items = m.drainer.Rules
		}
	default:
		return fmt.Errorf("unexpected request for a %T", list)
	}
	return nil
}

func (m *memoryClient) Get(_ context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	if _, expected := object.(*appsv1.DaemonSet); !expected {
		return fmt.Errorf("unexpected request for a %T", object)
	}
	if !m.cluster.HasDaemonSet(key) {
		return apierrors.NewNotFound(appsv1.Resource("daemonsets"), key.Name)
	}
	return nil
}

func (*memoryClient) SubResource(string) client.SubResourceClient { return discardEvictions{} }

type discardEvictions struct{ client.SubResourceClient }

func (discardEvictions) Create(context.Context, client.Object, client.Object, ...client.SubResourceCreateOption) error {
	return nil
}

func (m *memoryClient) pods() []corev1.Pod {
	pods := make([]corev1.Pod, len(m.node.Pods))
	for i, from := range m.node.Pods {
		to := &pods[i]
		to.Namespace = from.Namespace
		to.Name = from.Name
		to.Status.Phase = from.Phase

		// Without labels and rules, the filters that remain are those of kubectl.
		if !m.drainer.Kubectl {
			to.Labels = from.Labels
		}
		if from.Mirror {
			to.Annotations = map[string]string{corev1.MirrorPodAnnotationKey: ""}
		}
		if owner := from.Controller; owner.Kind != "" {
			to.OwnerReferences = []metav1.OwnerReference{{Kind: owner.Kind, Name: owner.Name, Controller: new(true)}}
		}
	}
	return pods
}

// namespaces returns only those of the Node's pods, to avoid copying every Namespace for every Node.
func (m *memoryClient) namespaces() []corev1.Namespace {
	namespaces := make([]corev1.Namespace, len(m.node.Pods))
	for i, p := range m.node.Pods {
		namespaces[i].Name = p.Namespace
		namespaces[i].Labels, _ = m.cluster.NamespaceLabels(p.Namespace)
	}
	return namespaces
}
