package apiserver

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	bootstrapv1beta1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta1" //nolint:staticcheck // The sweep covers this API version too.
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	controlplanev1beta1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta1" //nolint:staticcheck // The sweep covers this API version too.
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1beta1 "sigs.k8s.io/cluster-api/api/core/v1beta1" //nolint:staticcheck // The sweep covers this API version too.
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"
	controlplaneadmission "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
	controlplaneconversion "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/conversion"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/cluster-api/core/webhooks/conversion"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/index"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// startWithWebhooks starts an API server with the CRDs, and with Cluster API's mutating, validating and
// conversion webhooks. It runs no controller.
func startWithWebhooks(t *testing.T, crds []*definition) client.Client {
	t.Helper()
	log.SetLogger(logr.Discard())
	// These are the gates that `check` assumes to be on.
	require.NoError(t, feature.MutableGates.Set("ClusterTopology=true,MachineTaintPropagation=true,KubeadmBootstrapFormatIgnition=true"))

	env := &envtest.Environment{BinaryAssetsDirectory: realtest.Kube(t), UseExistingCluster: new(false)}
	env.ControlPlaneStartTimeout, env.ControlPlaneStopTimeout, env.CRDInstallOptions.MaxTime = patience, patience, patience
	env.WebhookInstallOptions.LocalServingHost = "127.0.0.1"
	env.WebhookInstallOptions.IgnoreSchemeConvertible = true // Cluster API registers its conversions with the webhooks.
	for _, d := range crds {
		env.CRDs = append(env.CRDs, d.DeepCopy())
	}
	for _, part := range []string{"core", "bootstrap/kubeadm", "controlplane/kubeadm"} {
		addWebhookConfigurations(t, &env.WebhookInstallOptions, part)
	}
	config, err := env.Start()
	t.Cleanup(func() { assert.NoError(t, env.Stop()) })
	require.NoError(t, err)

	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	serveWebhooks(t, config, env.WebhookInstallOptions)
	c, err := client.New(config, client.Options{})
	require.NoError(t, err)
	return c
}

func addWebhookConfigurations(t *testing.T, options *envtest.WebhookInstallOptions, part string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleDir(t, clusterAPI), part, "config/webhook/manifests.yaml"))
	require.NoError(t, err)
	name := strings.ReplaceAll(part, "/", "-") // The parts use the same name.
	for document := range strings.SplitSeq(string(text), "\n---\n") {
		if strings.Contains(document, "kind: MutatingWebhookConfiguration") {
			mutating := new(admissionv1.MutatingWebhookConfiguration)
			require.NoError(t, yaml.Unmarshal([]byte(document), mutating))
			mutating.Name = name
			options.MutatingWebhooks = append(options.MutatingWebhooks, mutating)
			continue
		}
		validating := new(admissionv1.ValidatingWebhookConfiguration)
		require.NoError(t, yaml.Unmarshal([]byte(document), validating))
		validating.Name = name
		options.ValidatingWebhooks = append(options.ValidatingWebhooks, validating)
	}
}

func serveWebhooks(t *testing.T, config *rest.Config, options envtest.WebhookInstallOptions) {
	t.Helper()
	scheme := runtime.NewScheme()
	types := runtime.NewSchemeBuilder(
		clusterv1.AddToScheme, bootstrapv1.AddToScheme, controlplanev1.AddToScheme,
		clusterv1beta1.AddToScheme, bootstrapv1beta1.AddToScheme, controlplanev1beta1.AddToScheme,
	)
	require.NoError(t, types.AddToScheme(scheme))

	// A conversion to v1beta1 reads the version of a reference from the provider's CRD, which this server lacks.
	versionOf := func(_ context.Context, gk schema.GroupKind) (string, error) { return gk.Group + "/v1beta2", nil }
	conversion.SetAPIVersionGetter(versionOf)
	controlplaneconversion.SetAPIVersionGetter(versionOf)

	manager, err := ctrl.NewManager(config, ctrl.Options{
		Scheme: scheme, Metrics: metrics.Options{BindAddress: "0"},
		WebhookServer: webhook.NewServer(webhook.Options{Host: options.LocalServingHost, Port: options.LocalServingPort, CertDir: options.LocalServingCertDir}),
	})
	require.NoError(t, err)
	require.NoError(t, index.ByClusterClassRef(t.Context(), manager))
	for _, hook := range []interface{ SetupWebhookWithManager(ctrl.Manager) error }{
		&admission.Cluster{Client: manager.GetClient()}, &admission.ClusterClass{Client: manager.GetClient()},
		&admission.Machine{}, &admission.MachineSet{}, &admission.MachineDeployment{}, &admission.MachinePool{},
		&admission.MachineHealthCheck{}, &admission.MachineDrainRule{},
		&controlplaneadmission.KubeadmControlPlane{}, &controlplaneadmission.KubeadmControlPlaneTemplate{},
		&bootstrapadmission.KubeadmConfig{}, &bootstrapadmission.KubeadmConfigTemplate{},
	} {
		require.NoError(t, hook.SetupWebhookWithManager(manager))
	}

	done := make(chan error, 1)
	go func() { done <- manager.Start(t.Context()) }()
	t.Cleanup(func() { assert.NoError(t, <-done) })
	require.Eventually(t, func() bool { return manager.GetWebhookServer().StartedChecker()(nil) == nil }, patience, 10*time.Millisecond)
	require.True(t, manager.GetCache().WaitForCacheSync(t.Context()))
}
