package live

import (
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	restclient "k8s.io/client-go/rest"
)

// clients read full objects, whereas package source trims them.
type clients struct {
	discovery discovery.DiscoveryInterface
	dynamic   dynamic.Interface
}

func connect(flags *genericclioptions.ConfigFlags) (clients, error) {
	if err := ValidateContext(flags, ContextName(flags)); err != nil {
		return clients{}, err
	}
	config, err := flags.ToRESTConfig()
	if err != nil {
		return clients{}, err
	}
	config = restclient.CopyConfig(config)
	config.QPS = -1 // no client-side rate limit
	config.WarningHandler = restclient.NoWarnings{}

	// Bypass kubectl's discovery cache, which may be hours old.
	fresh, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return clients{}, err
	}
	objects, err := dynamic.NewForConfig(config)
	return clients{memory.NewMemCacheClient(fresh), objects}, err
}

// clientFor returns nil for a kind that the cluster does not serve.
func (c clients) clientFor(apiVersion, kind, namespace string) (dynamic.ResourceInterface, error) {
	served, err := c.discovery.ServerResourcesForGroupVersion(apiVersion)
	if errors.Is(err, memory.ErrCacheNotFound) || apierrors.IsNotFound(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	version, err := schema.ParseGroupVersion(apiVersion)
	if err != nil {
		return nil, err
	}

	for _, r := range served.APIResources {
		if r.Kind != kind || !slices.Contains(r.Verbs, "list") {
			continue
		}
		all := c.dynamic.Resource(version.WithResource(r.Name))
		if r.Namespaced && namespace != "" {
			return all.Namespace(namespace), nil
		}
		return all, nil
	}
	return nil, nil
}
