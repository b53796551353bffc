package install

import (
	"maps"
	"slices"
	"strings"

	"github.com/gobuffalo/flect"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Rules returns the RBAC rules of the preflight Job. It starts from the ClusterRole that ships for the
// `check` command, which makes the same comparison with the cluster, and adjusts that for Flux or Argo CD.
func (h Hook) Rules() ([]rbacv1.PolicyRule, error) {
	roles, err := source.Roles()
	if err != nil {
		return nil, err
	}
	var role rbacv1.ClusterRole
	if err := yaml.Unmarshal(roles["check.yaml"], &role); err != nil {
		return nil, err
	}

	// A preflight gets its Kustomizations or Applications by name, so it need not list them.
	role.Rules = slices.DeleteFunc(role.Rules, func(rule rbacv1.PolicyRule) bool {
		return slices.ContainsFunc(inventory.Kinds, func(gk model.GroupKind) bool { return gk.Group == rule.APIGroups[0] })
	})
	// Unlike `check`, it does not predict whether nodes can be drained.
	for i, rule := range role.Rules {
		if slices.Contains(rule.Verbs, "list") {
			role.Rules[i].Resources = slices.DeleteFunc(rule.Resources, func(name string) bool { return name == "machinedrainrules" })
		}
	}

	gettableByGroup := map[string][]string{wellknown.ArgoGroup: {"applications", "applicationsets"}}
	if h.Flux != nil {
		// These are not limited by name, or each new HelmRelease would need an RBAC change.
		gettableByGroup = map[string][]string{
			"":                           {"configmaps"},
			wellknown.FluxKustomizeGroup: {"kustomizations"},
			wellknown.FluxHelmGroup:      {"helmreleases"},
			wellknown.FluxSourceGroup:    {"gitrepositories", "ocirepositories", "buckets", "externalartifacts", "helmrepositories", "helmcharts"},
		}
	}
	further := map[string][]string{}
	maps.Copy(further, h.Providers)
	for _, gk := range h.MachineKinds { // Kubebuilder derives the name of a resource in this way.
		further[gk.Group] = slices.Concat(further[gk.Group], []string{flect.Pluralize(strings.ToLower(gk.Kind))})
	}
	for group, resources := range further {
		if !slices.ContainsFunc(role.Rules, func(rule rbacv1.PolicyRule) bool { return allowsGetOnGroup(rule, group) }) {
			gettableByGroup[group] = append(gettableByGroup[group], resources...)
		}
	}
	for _, group := range slices.Sorted(maps.Keys(gettableByGroup)) {
		role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{group}, Resources: gettableByGroup[group], Verbs: []string{"get"}})
	}
	return role.Rules, nil
}

func allowsGetOnGroup(rule rbacv1.PolicyRule, group string) bool {
	return slices.Contains(rule.APIGroups, group) && slices.Contains(rule.Resources, "*") && slices.Contains(rule.Verbs, "get")
}
