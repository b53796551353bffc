package admission

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/discovery"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// servedAPIs knows in which versions a cluster serves its resources. The API server accepts
// a policy for a version that it does not serve, and then never runs it.
type servedAPIs struct {
	client discovery.DiscoveryInterface
	groups []metav1.APIGroup
}

// discoverAPIs bypasses kubectl's cache, which may predate an upgrade of Cluster API.
func discoverAPIs(flags *genericclioptions.ConfigFlags) (*servedAPIs, error) {
	config, err := flags.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("reach the cluster: %w", err)
	}
	client, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("reach the cluster: %w", err)
	}
	list, err := client.ServerGroups()
	if err != nil {
		return nil, fmt.Errorf("discover the cluster's APIs: %w", err)
	}
	return &servedAPIs{client: client, groups: list.Groups}, nil
}

func (s *servedAPIs) versions(resource schema.GroupResource) ([]string, error) {
	i := slices.IndexFunc(s.groups, func(g metav1.APIGroup) bool { return g.Name == resource.Group })
	if i < 0 {
		return nil, nil
	}
	var out []string
	for _, version := range s.groups[i].Versions {
		list, err := s.client.ServerResourcesForGroupVersion(version.GroupVersion)
		if err != nil {
			return nil, fmt.Errorf("discover the API %s: %w", version.GroupVersion, err)
		}
		if slices.ContainsFunc(list.APIResources, func(r metav1.APIResource) bool { return r.Name == resource.Resource }) {
			out = append(out, version.Version)
		}
	}
	return out, nil
}

// unenforcedWarnings describes the resources that a policy never sees, because their version is not
// served. A missing resource counts only if all are missing: not every cluster uses kubeadm.
func (s *servedAPIs) unenforcedWarnings(installed *model.Object) ([]string, error) {
	var wrongVersion, missing []string
	rules := installed.Get("spec", "matchConstraints", "resourceRules").Items()
	for _, rule := range rules {
		resource := schema.GroupResource{Group: firstText(rule.Get("apiGroups")), Resource: firstText(rule.Get("resources"))}
		wanted := firstText(rule.Get("apiVersions"))
		versions, err := s.versions(resource)
		if err != nil {
			return nil, err
		}
		switch {
		case len(versions) == 0:
			missing = append(missing, resource.String())
		case wanted != "*" && !slices.Contains(versions, wanted):
			wrongVersion = append(wrongVersion, display.Clean(fmt.Sprintf("not enforced for %s: the policy reads %s, and the cluster serves only %s", resource, wanted, strings.Join(versions, ", "))))
		}
	}
	switch {
	case len(wrongVersion) > 0:
		return append(wrongVersion, "upgrade Cluster API to 1.11 or later; until then only `check` and preflight Jobs protect these objects"), nil
	case len(missing) == len(rules):
		return []string{display.Clean("not enforced: the cluster has no " + strings.Join(missing, " or "))}, nil
	}
	return nil, nil
}

func firstText(list model.Value) string {
	if items := list.Items(); len(items) > 0 {
		return items[0].Text()
	}
	return ""
}
