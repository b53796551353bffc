package check

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"

	"github.com/spf13/pflag"
	"helm.sh/helm/v4/pkg/chart/common"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	restclient "k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// clusterOptions are the flags that tell charts about the cluster.
type clusterOptions struct {
	render.Capabilities
	lookup []string
	// InHook is true for a preflight hook, whose base is the cluster.
	InHook bool
}

func (o *clusterOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.lookup, "lookup", nil, "file with the objects that Helm's lookup finds, as kubectl get -o yaml prints them; repeatable")
	fs.StringVar(&o.KubeVersion, "kube-version", "", "Kubernetes version of the management cluster, for .Capabilities in charts")
	fs.StringSliceVar(&o.APIVersions, "api-versions", nil, "APIs that the management cluster serves beside the built-in ones, for .Capabilities in charts; repeatable")
}

// LookupAt reads the --lookup files of a revision, "" for the work tree. A change cannot
// name files of its own, so the setting is the base revision's.
func (o *Options) LookupAt(ctx context.Context, ref string) ([]render.File, error) {
	settings, err := o.InputOptions.SettingsAt(ctx, o.Ref)
	if err != nil {
		return nil, err
	}
	files, err := filesAt(ctx, ref, "--lookup", o.Repository.Cluster.lookup)
	if err != nil {
		return nil, err
	}
	for _, name := range lists.Map(settings.Lookup, settings.Path) {
		more, err := filesAt(ctx, ref, "the setting lookup", []string{name})
		if o.Ref != "" && errors.Is(err, fs.ErrNotExist) {
			continue // the change may remove the file with the setting
		} else if err != nil {
			return nil, err
		}
		files = append(files, more...)
	}
	for _, f := range files {
		// A change that repairs a file must be able to pass.
		if err := chart.CheckLookup(f); err != nil && ref == "" {
			return nil, err
		}
	}
	return files, nil
}

// chartCluster says what charts can learn about the cluster.
func (o *Options) chartCluster(ctx context.Context) (render.Cluster, error) {
	cluster := render.Cluster{Given: o.Repository.Cluster.Capabilities}
	if version := cluster.Given.KubeVersion; version != "" {
		if _, err := common.ParseKubeVersion(version); err != nil {
			return cluster, fmt.Errorf("--kube-version %q is not a version: use one like 1.33.2", version)
		}
	}
	files := o.FileOptions()
	cluster.ParserFor = func(kind checks.GroupKind) manifest.Parser {
		options, _ := source.Options{Limits: files.Limits, Kinds: func(gk checks.GroupKind) bool { return gk == kind }}.Pipeline()
		return options.Parse
	}
	// A command without --base, such as snapshot, has no base.
	if o.Repository.Cluster.InHook || o.BaseOptions.Flags != nil && o.Kind() == cli.BaseLive {
		live := &liveCluster{connect: sync.OnceValues(func() (clients, error) { return connect(o.InputOptions.Config) })}
		cluster.Discover = sync.OnceValue(live.capabilities)
		cluster.Get = func(call partial.Call) partial.Answer {
			return live.answers.Get(call, func() partial.Answer { return live.get(ctx, call) })
		}
	}
	return cluster, nil
}

// liveCluster answers charts as the cluster answers Helm. What cannot be read has no answer;
// reading the base reports a cluster that is out of reach.
type liveCluster struct {
	connect func() (clients, error)
	answers manifest.Memo[partial.Call, partial.Answer]
}

type clients struct {
	discovery discovery.DiscoveryInterface
	dynamic   dynamic.Interface
}

func connect(flags *genericclioptions.ConfigFlags) (clients, error) {
	if err := cli.Reachable(flags, cli.ContextName(flags)); err != nil {
		return clients{}, err
	}
	config, err := flags.ToRESTConfig()
	if err != nil {
		return clients{}, err
	}
	config = restclient.CopyConfig(config)
	config.QPS, config.WarningHandler = -1, restclient.NoWarnings{}
	// The cache of kubectl may be hours old.
	fresh, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return clients{}, err
	}
	objects, err := dynamic.NewForConfig(config)
	return clients{memory.NewMemCacheClient(fresh), objects}, err
}

// capabilities lists each group version, alone and with each of its kinds, as Helm does.
func (l *liveCluster) capabilities() (out render.Capabilities) {
	c, err := l.connect()
	if err != nil {
		return out
	}
	if version, err := c.discovery.ServerVersion(); err == nil {
		out.KubeVersion = version.GitVersion
	}
	groups, resources, err := c.discovery.ServerGroupsAndResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) {
		return out
	}
	for _, group := range groups {
		for _, version := range group.Versions {
			out.APIVersions = append(out.APIVersions, version.GroupVersion)
		}
	}
	for _, list := range resources {
		for _, resource := range list.APIResources {
			out.APIVersions = append(out.APIVersions, list.GroupVersion+"/"+resource.Kind)
		}
	}
	out.APIVersions = lists.Set(out.APIVersions)
	return out
}

func (l *liveCluster) get(ctx context.Context, call partial.Call) partial.Answer {
	c, err := l.connect()
	version, invalid := schema.ParseGroupVersion(call.APIVersion)
	if err != nil || invalid != nil || version.Group == "" && call.Kind == manifest.Secret.Kind {
		return partial.Answer{}
	}
	served, err := c.discovery.ServerResourcesForGroupVersion(call.APIVersion)
	if err != nil {
		return partial.Answer{}
	}
	i := slices.IndexFunc(served.APIResources, func(r metav1.APIResource) bool { return r.Kind == call.Kind && slices.Contains(r.Verbs, "list") })
	if i < 0 {
		return partial.Answer{}
	}
	all := c.dynamic.Resource(version.WithResource(served.APIResources[i].Name))
	var client dynamic.ResourceInterface = all
	if served.APIResources[i].Namespaced && call.Namespace != "" {
		client = all.Namespace(call.Namespace)
	}
	if call.Name == "" {
		list, err := client.List(ctx, metav1.ListOptions{})
		if err != nil {
			return partial.Answer{}
		}
		return partial.Answer{Known: true, Object: list.UnstructuredContent()}
	}
	object, err := client.Get(ctx, call.Name, metav1.GetOptions{})
	if err != nil {
		return partial.Answer{Known: apierrors.IsNotFound(err)}
	}
	return partial.Answer{Known: true, Object: object.Object}
}
