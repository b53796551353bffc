package controllers

import (
	"cmp"
	"context"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	bootstrapv1beta1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta1"
	bootstrapv1 "sigs.k8s.io/cluster-api/api/bootstrap/kubeadm/v1beta2"
	controlplanev1beta1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta1"
	controlplanev1 "sigs.k8s.io/cluster-api/api/controlplane/kubeadm/v1beta2"
	clusterv1beta1 "sigs.k8s.io/cluster-api/api/core/v1beta1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"
	controlplaneadmission "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
	controlplaneconversion "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/conversion"
	"sigs.k8s.io/cluster-api/core/reconcilers/clusterclass"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	"sigs.k8s.io/cluster-api/core/webhooks/conversion"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/certs"
	capicontract "sigs.k8s.io/cluster-api/util/contract"
	"sigs.k8s.io/cluster-api/util/index"
	"sigs.k8s.io/cluster-api/util/secret"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// plane is an API server with Cluster API's CRDs, webhooks and reconcilers.
type plane struct {
	// client reads what is stored, not a cache that lags behind.
	client    client.Client
	workloads *workloads
	memory    *memory
	// server is the URL of the API server, and kubeconfig a file with its administrator's credentials.
	server, kubeconfig string
	// loops are the reconcilers in their order; owners follow them.
	loops, owners []loop
	// kinds are all that belong to Cluster API.
	kinds []schema.GroupVersionKind
	// ca is the certificate that all clusters share: making keys is slow.
	ca *certs.KeyPair
}

// planeOptions say how much a plane is like an installed management cluster.
type planeOptions struct {
	// converts turns on the conversion webhooks. They slow down every write, because the API server
	// then caches each object in both versions.
	converts bool
	// isExternal is for a server that other programs write to. It has no stand-in provider, and no reads are remembered.
	isExternal bool
}

// startPlane starts it all; it ends with the test.
func startPlane(t *testing.T, options planeOptions) *plane {
	t.Helper()
	assets := realtest.Kube(t)
	log.SetLogger(logr.Discard())
	require.NoError(t, feature.MutableGates.Set("ClusterTopology=true"))
	env := &envtest.Environment{BinaryAssetsDirectory: assets, ControlPlaneStartTimeout: 5 * time.Minute, ControlPlaneStopTimeout: 5 * time.Minute}
	env.CRDInstallOptions.MaxTime = 5 * time.Minute
	module := moduleDir(t)
	for _, part := range []string{"core", "bootstrap/kubeadm", "controlplane/kubeadm"} {
		env.CRDs = append(env.CRDs, contractCRDs(t, filepath.Join(module, part, "config/crd/bases"))...)
		addWebhooks(t, env, part, filepath.Join(module, part, "config/webhook/manifests.yaml"))
	}
	if !options.isExternal {
		env.CRDs = append(env.CRDs, standInProvider()...)
	}
	env.WebhookInstallOptions.IgnoreSchemeConvertible = options.converts
	// A start that fails halfway leaves the servers running.
	t.Cleanup(func() { require.NoError(t, env.Stop()) })
	cfg, err := env.Start()
	require.NoError(t, err)
	cfg.QPS = -1
	m := &memory{answers: map[string]map[string]answer{}, writes: map[string]int{}}
	if !options.isExternal {
		cfg.Wrap(func(rt http.RoundTripper) http.RoundTripper {
			m.RoundTripper = rt
			return m
		})
	}

	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, clusterv1.AddToScheme, bootstrapv1.AddToScheme, controlplanev1.AddToScheme,
		clusterv1beta1.AddToScheme, bootstrapv1beta1.AddToScheme, controlplanev1beta1.AddToScheme, runtimev1.AddToScheme,
	} {
		require.NoError(t, add(scheme))
	}
	ca := &secret.Certificate{Purpose: secret.ClusterCA}
	require.NoError(t, ca.Generate())
	p := &plane{server: cfg.Host, memory: m, workloads: &workloads{memory: m, clients: map[client.ObjectKey]client.Client{}}, ca: ca.KeyPair}
	for _, crd := range env.CRDs {
		version := crd.Spec.Versions[len(crd.Spec.Versions)-1].Name
		p.kinds = append(p.kinds, schema.GroupVersionKind{Group: crd.Spec.Group, Version: version, Kind: crd.Spec.Names.Kind})
	}
	p.client, err = client.New(cfg, client.Options{Scheme: scheme})
	require.NoError(t, err)
	p.kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(p.kubeconfig, env.KubeConfig, 0o600))
	if options.converts {
		conversion.SetAPIVersionGetter(p.contractVersion)
		controlplaneconversion.SetAPIVersionGetter(p.contractVersion)
	}
	p.startManager(t, cfg, env.WebhookInstallOptions, options)
	return p
}

// contractVersion returns the apiVersion that a conversion to v1beta1 writes into a reference. As in Cluster API's
// managers, it is the last version in the CRD's label for the newest contract.
func (p *plane) contractVersion(ctx context.Context, kind schema.GroupKind) (string, error) {
	var crd apiextensionsv1.CustomResourceDefinition
	if err := p.client.Get(ctx, client.ObjectKey{Name: capicontract.CalculateCRDName(kind.Group, kind.Kind)}, &crd); err != nil {
		return "", err
	}
	versions := strings.Split(cmp.Or(crd.Labels["cluster.x-k8s.io/v1beta2"], crd.Labels["cluster.x-k8s.io/v1beta1"]), "_")
	return kind.Group + "/" + versions[len(versions)-1], nil
}

// startManager runs the webhooks. The reconcilers are only set up, so that tests can call them in turn.
func (p *plane) startManager(t *testing.T, cfg *rest.Config, hooks envtest.WebhookInstallOptions, options planeOptions) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{
		Scheme: p.client.Scheme(), Metrics: server.Options{BindAddress: "0"},
		Controller:    config.Controller{SkipNameValidation: new(true)}, // Each plane has the same controllers.
		WebhookServer: webhook.NewServer(webhook.Options{Host: hooks.LocalServingHost, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir}),
	})
	require.NoError(t, err)
	require.NoError(t, index.AddDefaultIndexes(ctx, mgr))
	classReader := p.client
	if options.isExternal {
		// The webhook of a Cluster waits for the status of its class, so that controller runs by itself.
		classReader = mgr.GetClient()
		require.NoError(t, (&clusterclass.Reconciler{Client: mgr.GetClient()}).SetupWithManager(ctx, mgr, controller.Options{}))
	}
	for _, hook := range []interface{ SetupWebhookWithManager(ctrl.Manager) error }{
		&admission.Cluster{Client: classReader, ClusterCacheReader: p.workloads},
		&admission.ClusterClass{Client: mgr.GetClient()}, // lists by an index
		&admission.Machine{}, &admission.MachineSet{}, &admission.MachineDeployment{}, &admission.MachineHealthCheck{}, &admission.MachinePool{},
		&admission.MachineDrainRule{},
		&controlplaneadmission.KubeadmControlPlane{}, &controlplaneadmission.KubeadmControlPlaneTemplate{},
		&bootstrapadmission.KubeadmConfig{}, &bootstrapadmission.KubeadmConfigTemplate{},
	} {
		require.NoError(t, hook.SetupWebhookWithManager(mgr))
	}
	p.loops, p.owners = p.reconcilers(t, ctx, still{mgr, p.client})
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		require.NoError(t, <-done)
	})
	require.Eventually(t, func() bool { return mgr.GetWebhookServer().StartedChecker()(nil) == nil }, time.Minute, 10*time.Millisecond)
}

// moduleDir is where the files of Cluster API are.
func moduleDir(t *testing.T) string {
	t.Helper()
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/cluster-api").Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(out))
}

// contractCRDs are the CRDs of a folder with the labels that an installation gives
// them: Cluster API finds the version of a kind by those.
func contractCRDs(t *testing.T, dir string) []*apiextensionsv1.CustomResourceDefinition {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, file := range files {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		readYAML(t, file, crd)
		if strings.HasPrefix(filepath.Base(file), "addons") || strings.HasPrefix(filepath.Base(file), "ipam") {
			continue
		}
		crd.Labels = map[string]string{"cluster.x-k8s.io/v1beta1": "v1beta1", "cluster.x-k8s.io/v1beta2": "v1beta2"}
		crds = append(crds, crd)
	}
	return crds
}

var contract = map[string]string{"cluster.x-k8s.io/v1beta2": "v1beta2"}

// standInProvider has the CRDs of the infrastructure and bootstrap providers that the tests play.
func standInProvider() []*apiextensionsv1.CustomResourceDefinition {
	crds := standIns("DockerCluster", "DockerClusterTemplate", "DockerMachine", "DockerMachineTemplate", "DockerMachinePool", "DockerHost")
	for _, crd := range standIns("PlainConfig", "PlainConfigTemplate") {
		crd.Spec.Group = bootstrapv1.GroupVersion.Group
		crd.Name = crd.Spec.Names.Plural + "." + crd.Spec.Group
		crds = append(crds, crd)
	}
	return crds
}

// standIns are kinds of an infrastructure provider that take every field.
func standIns(kinds ...string) []*apiextensionsv1.CustomResourceDefinition {
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, kind := range kinds {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		crd.Name, crd.Labels = strings.ToLower(kind)+"s.infrastructure.cluster.x-k8s.io", contract
		open := true
		crd.Spec = apiextensionsv1.CustomResourceDefinitionSpec{
			Group: "infrastructure.cluster.x-k8s.io", Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, ListKind: kind + "List", Plural: strings.ToLower(kind) + "s"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: "v1beta2", Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: &open}},
			}},
		}
		crds = append(crds, crd)
	}
	return crds
}

// addWebhooks reads the configurations of one part of Cluster API.
func addWebhooks(t *testing.T, env *envtest.Environment, part, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	for _, doc := range strings.Split(string(text), "\n---\n") {
		mutating, validating := &admissionv1.MutatingWebhookConfiguration{}, &admissionv1.ValidatingWebhookConfiguration{}
		name := strings.ReplaceAll(part, "/", "-")
		if strings.Contains(doc, "kind: MutatingWebhookConfiguration") {
			require.NoError(t, yaml.Unmarshal([]byte(doc), mutating))
			mutating.Name = name
			env.WebhookInstallOptions.MutatingWebhooks = append(env.WebhookInstallOptions.MutatingWebhooks, mutating)
			continue
		}
		require.NoError(t, yaml.Unmarshal([]byte(doc), validating))
		validating.Name = name
		env.WebhookInstallOptions.ValidatingWebhooks = append(env.WebhookInstallOptions.ValidatingWebhooks, validating)
	}
}

func readYAML(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(text, into), file)
}
