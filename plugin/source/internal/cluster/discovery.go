package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// apiDiscovery finds the version in which a cluster serves a resource. It fetches only the groups that
// are asked for, each once.
type apiDiscovery struct {
	client discovery.CachedDiscoveryInterface

	mu     sync.Mutex
	groups map[string]*apiGroup
}

// apiGroup is an API group of the cluster with its versions, preferred one first.
type apiGroup struct {
	versions  []string
	resources map[string][]metav1.APIResource
}

// find returns the served resources that match r, with their versions. If the cache on disk has none,
// it asks the server again.
func (d *apiDiscovery) find(ctx context.Context, r Resource) ([]Resource, error) {
	if r.Version != "" {
		return []Resource{r}, nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	out, err := d.lookUp(ctx, r)
	if err == nil && len(out) > 0 || d.client.Fresh() {
		return out, err
	}
	d.client.Invalidate()
	d.groups = nil
	return d.lookUp(ctx, r)
}

func (d *apiDiscovery) lookUp(ctx context.Context, r Resource) ([]Resource, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	g, err := d.group(r.Group)
	if g == nil || err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	var out []Resource
	preferredVersion := cmp.Or(r.Prefer, g.versions[0])
	for _, version := range lists.Distinct(append([]string{preferredVersion}, g.versions...)) {
		list, err := d.resources(r.Group, version, g)
		if err != nil {
			return nil, err
		}
		for _, res := range list {
			isSubresource := strings.Contains(res.Name, "/")
			if isSubresource || seen[res.Name] || !matchesResource(r, res) {
				continue
			}
			seen[res.Name] = true
			served := r
			served.Version, served.Name, served.Kind = version, res.Name, res.Kind
			out = append(out, served)
		}
		if len(out) > 0 && r.Name != "*" { // a wildcard may match further resources in other versions
			return out, nil
		}
	}
	return out, nil
}

func matchesResource(r Resource, res metav1.APIResource) bool {
	if r.Name == "*" {
		return r.Matches(res.Kind)
	}
	return r.Name == res.Name
}

func (d *apiDiscovery) group(name string) (*apiGroup, error) {
	if d.groups == nil {
		list, err := d.client.ServerGroups()
		if err != nil {
			return nil, fmt.Errorf("discover the cluster's APIs: %w", err)
		}
		d.groups = map[string]*apiGroup{}
		for _, g := range list.Groups {
			d.groups[g.Name] = newAPIGroup(g)
		}
	}
	return d.groups[name], nil
}

func newAPIGroup(g metav1.APIGroup) *apiGroup {
	all := lists.Map(g.Versions, func(v metav1.GroupVersionForDiscovery) string { return v.Version })
	versions := lists.Distinct(append([]string{g.PreferredVersion.Version}, all...))
	return &apiGroup{versions: versions, resources: map[string][]metav1.APIResource{}}
}

// resources returns the resources of one group version. A version that the cluster does not serve
// has none.
func (d *apiDiscovery) resources(name, version string, g *apiGroup) ([]metav1.APIResource, error) {
	if list, ok := g.resources[version]; ok {
		return list, nil
	}
	list, err := d.client.ServerResourcesForGroupVersion(strings.TrimPrefix(name+"/"+version, "/"))
	switch {
	case apierrors.IsNotFound(err), errors.Is(err, memory.ErrCacheNotFound):
		list = &metav1.APIResourceList{}
	case err != nil:
		return nil, fmt.Errorf("discover the API %s/%s: %w", name, version, err)
	}
	g.resources[version] = list.APIResources
	return list.APIResources, nil
}
