package controllers

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/bootstrap/kubeadm/reconcilers/kubeadmconfig"
	"sigs.k8s.io/cluster-api/controlplane/kubeadm/reconcilers/kubeadmcontrolplane"
	"sigs.k8s.io/cluster-api/core/reconcilers/cluster"
	"sigs.k8s.io/cluster-api/core/reconcilers/clusterclass"
	"sigs.k8s.io/cluster-api/core/reconcilers/machine"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinedeployment"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinehealthcheck"
	"sigs.k8s.io/cluster-api/core/reconcilers/machinepool"
	"sigs.k8s.io/cluster-api/core/reconcilers/machineset"
	topology "sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// loop is a reconciler with the objects that it looks after.
type loop struct {
	kind       client.ObjectList
	reconciler reconcile.Reconciler
}

// still is a manager that starts nothing, so that each Reconcile is ours to call.
type still struct {
	ctrl.Manager
	client client.Client
}

func (still) Add(manager.Runnable) error { return nil }

func (s still) GetClient() client.Client { return s.client }

// reconcilers are those of Cluster API, set up as its own programs do. Those of the
// owners of machines are apart: they write conditions about what the others left.
func (p *plane) reconcilers(t *testing.T, ctx context.Context, mgr ctrl.Manager) (loops, owners []loop) {
	t.Helper()
	const patience = 5 * time.Minute
	c := p.client
	sets := loop{&clusterv1.MachineSetList{}, &machineset.Reconciler{Client: c, APIReader: c, ClusterCache: p.workloads, PreflightChecks: sets.New(clusterv1.MachineSetPreflightCheckAll)}}
	loops = []loop{
		{&clusterv1.ClusterClassList{}, &clusterclass.Reconciler{Client: c}},
		{&clusterv1.ClusterList{}, &topology.Reconciler{Client: c, APIReader: c, ClusterCache: p.workloads}},
		{&clusterv1.ClusterList{}, &cluster.Reconciler{Client: c, APIReader: c, ClusterCache: p.workloads, RemoteConnectionGracePeriod: patience}},
		{&clusterv1.MachineHealthCheckList{}, &machinehealthcheck.Reconciler{Client: c, ClusterCache: p.workloads}},
		sets,
		{&bootstrapv1.KubeadmConfigList{}, &kubeadmconfig.Reconciler{Client: c, SecretCachingClient: c, APIReader: c, ClusterCache: p.workloads, TokenTTL: time.Hour}},
		{&clusterv1.MachineList{}, &machine.Reconciler{Client: c, APIReader: c, ClusterCache: p.workloads, RemoteConditionsGracePeriod: patience}},
		{&clusterv1.MachinePoolList{}, &machinepool.Reconciler{Client: c, APIReader: c, ClusterCache: p.workloads}},
	}
	owners = []loop{
		{&controlplanev1.KubeadmControlPlaneList{}, &kubeadmcontrolplane.Reconciler{
			Client: c, APIReader: c, SecretCachingClient: c, ClusterCache: p.workloads,
			EtcdDialTimeout: time.Second, EtcdCallTimeout: time.Second, RemoteConditionsGracePeriod: patience,
		}},
		{&clusterv1.MachineDeploymentList{}, &machinedeployment.Reconciler{Client: c, APIReader: c}},
	}
	for _, l := range slices.Concat(loops, owners) {
		setup := l.reconciler.(interface {
			SetupWithManager(context.Context, ctrl.Manager, controller.Options) error
		})
		require.NoError(t, setup.SetupWithManager(ctx, mgr, controller.Options{}))
	}
	return append(loops, sets), owners // once more, to count what has gone
}
