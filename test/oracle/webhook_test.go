package oracle

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/component-base/featuregate"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const pendingHooks = "runtime.cluster.x-k8s.io/pending-hooks"

var (
	seed    = flag.Uint64("seed", 1, "seed of the first change")
	changes = flag.Int("changes", 5000, "how many changes are tried; each has the next seed")
)

// TestWebhookAgrees asks our rules and the webhook of Cluster API whether a
// change of a Cluster is accepted.
func TestWebhookAgrees(t *testing.T) {
	log.SetLogger(logr.Discard())
	count := sweep.Size(*changes)
	t.Logf("seeds %d to %d", *seed, *seed+uint64(count)-1)
	require.NoError(t, feature.MutableGates.(featuregate.MutableFeatureGate).Set("ClusterTopology=true"))
	accepted, wrong := 0, map[string]int{}
	for i := range count {
		w := newWorld(*seed + uint64(i))
		theirs, ours := w.webhook(t), w.rules(t)
		if theirs == nil {
			accepted++
		}
		if (theirs == nil) == (len(ours) == 0) {
			continue
		}
		kind := fmt.Sprint(ours)
		if theirs != nil {
			kind = theirs.Error()[:min(len(theirs.Error()), 160)]
		}
		if wrong[kind]++; wrong[kind] == 1 {
			t.Errorf("seed %d: the webhook says %v, the rules say %q\n%s", w.seed, theirs, ours, strings.Join(append([]string{w.new, w.old}, w.observed...), "---\n"))
		}
	}
	t.Logf("%d of %d accepted", accepted, count)
	if count >= 500 {
		require.InDelta(t, 0.5, float64(accepted)/float64(count), 0.4, "changes of both kinds are needed")
	}
}

// rules lists the rules that refuse the change.
func (w *world) rules(t *testing.T) []string {
	t.Helper()
	in := topology.Input{
		Settings: topology.Settings{Profile: topology.Released},
		New:      snapshot(t, w.new), Base: snapshot(t, append([]string{w.old}, w.observed...)...), Live: true,
	}
	var refusing []string
	for _, c := range topology.Changes(in) {
		for _, f := range topology.NewEvaluator().Evaluate(c).Findings {
			if topology.Refused([]model.Finding{f}) && f.Rule != "topology/version-unplannable" {
				refusing = append(refusing, f.Rule)
			}
		}
	}
	return refusing
}

// snapshot holds all that there is, as one of a live cluster does.
func snapshot(t *testing.T, docs ...string) *model.Snapshot {
	t.Helper()
	read, err := source.Load(context.Background(), source.Options{Filenames: []string{"-"}, Namespace: "default", Stdin: strings.NewReader(strings.Join(docs, "---\n"))})
	require.NoError(t, err)
	b := model.NewBuilder()
	for _, o := range read.All() {
		b.Add(o)
	}
	for _, kind := range []string{"Cluster", "ClusterClass", "MachineDeployment", "MachinePool", "Machine"} {
		b.MarkComplete(model.GroupKind{Group: clusterv1.GroupVersion.Group, Kind: kind}, "")
	}
	b.MarkComplete(model.GroupKind{Group: "controlplane.cluster.x-k8s.io", Kind: "KubeadmControlPlane"}, "")
	b.MarkComplete(model.GroupKind{Kind: "Node"}, "")
	return b.Snapshot()
}

// webhook is the answer of Cluster API, nil when it accepts. The scheme is a new
// one each time: the client in memory registers kinds in it and reads them in
// another way from then on.
func (w *world) webhook(t *testing.T) error {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, clusterv1.AddToScheme, apiextensionsv1.AddToScheme} {
		require.NoError(t, add(scheme))
	}
	objects := []client.Object{contract("kubeadmcontrolplanes.controlplane")}
	for _, text := range w.observed {
		objects = append(objects, decode(t, scheme, text))
	}
	reader := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
	hook := &admission.Cluster{Client: reader, ClusterCacheReader: workload{reader}}
	before, after := decode(t, scheme, w.old).(*clusterv1.Cluster), decode(t, scheme, w.new).(*clusterv1.Cluster)
	if hooks, ok := before.Annotations[pendingHooks]; ok && after.Annotations[pendingHooks] == "" {
		metav1.SetMetaDataAnnotation(&after.ObjectMeta, pendingHooks, hooks) // of the controller: an apply leaves it
	}
	if v := &after.Spec.Topology.Version; !strings.HasPrefix(*v, "v") {
		*v = "v" + *v // by the defaulting webhook
	}
	_, err := hook.ValidateUpdate(context.Background(), before, after)
	return err
}

// workload reads Nodes where everything else is.
type workload struct{ client.Reader }

func (w workload) GetReader(context.Context, client.ObjectKey) (client.Reader, error) {
	return w.Reader, nil
}

// contract is a CRD by whose labels Cluster API finds the version of a kind.
func contract(name string) *apiextensionsv1.CustomResourceDefinition {
	return &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{
		Name: name + ".cluster.x-k8s.io", Labels: map[string]string{"cluster.x-k8s.io/v1beta2": "v1beta2"},
	}}
}

func decode(t *testing.T, scheme *runtime.Scheme, text string) client.Object {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &u.Object))
	if !scheme.Recognizes(u.GroupVersionKind()) {
		return u
	}
	typed, err := scheme.New(u.GroupVersionKind())
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal([]byte(text), typed))
	return typed.(client.Object)
}
