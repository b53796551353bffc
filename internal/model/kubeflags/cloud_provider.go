package kubeflags

import (
	"fmt"
	"regexp"
)

// cloudConflicts reports a --cloud-provider that names an in-tree provider which the component no longer runs.
func (s commandLine) cloudConflicts() []Conflict {
	flag, given := s.lastArgument("cloud-provider")
	if !given || flag.Value == "external" || !providerName.MatchString(withoutTemplates(flag.Value)) {
		return nil
	}
	if r, listed := flags()[tableKey{s.component, flag.Name}]; !listed || !r.existsIn(s.minor) {
		return nil // The flag itself is refused.
	}
	since := s.firstToRefuse(flag.Value)
	if s.minor < since {
		return nil
	}

	c := Conflict{Component: s.component, Rule: RefusedValueRule, Name: flag.Name, Field: flag.Field, RefusedSince: since, setting: "--cloud-provider=" + flag.Value}
	c.problem = "refuses " + c.setting
	if _, existed := inTreeProviders[flag.Value]; existed {
		c.problem += fmt.Sprintf(" since v1.%d", since)
	}
	c.Advice = "set the flag to external, and run your cloud's cloud-controller-manager"
	if s.component == APIServer {
		c.Advice = "remove the flag, and run your cloud's cloud-controller-manager"
	}
	return []Conflict{c}
}

// firstToRefuse returns the first minor in which the component exits on an in-tree cloud provider:
//
//	kubelet, aws                                   v1.27, which removes the provider
//	kubelet, gce                                   v1.29, which disables all providers by default
//	kubelet, gce with DisableCloudProviders=false  v1.31, which removes the provider
//	kube-apiserver, aws                            v1.29, the first to validate the flag
func (s commandLine) firstToRefuse(provider string) int {
	removed := max(inTreeProviders[provider], Oldest)
	if s.component == APIServer {
		removed = max(removed, firstWithProvidersDisabled)
	}
	if s.mayReenableInTreeProviders() {
		return removed
	}
	return min(removed, firstWithProvidersDisabled)
}

// mayReenableInTreeProviders reports whether the feature gates that disable those providers may be set to false.
func (s commandLine) mayReenableInTreeProviders() bool {
	if s.component == APIServer && !s.mayDisable("DisableKubeletCloudCredentialProviders") {
		return false
	}
	return s.mayDisable("DisableCloudProviders")
}

// inTreeProviders has the first minor without each in-tree cloud provider, from the imports of
// pkg/cloudprovider/providers. Any other name was removed before Oldest, or never existed.
var inTreeProviders = map[string]int{"openstack": 26, "aws": 27, "azure": 30, "vsphere": 30, "gce": 31}

// firstWithProvidersDisabled is the minor that turns the gate DisableCloudProviders on by default. It
// is also the first in which kube-apiserver validates --cloud-provider.
const firstWithProvidersDisabled = 29

var providerName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,29}$`)
