package ignorediff

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/argoignore"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// The keys of argocd-cm that hold rules for all Applications. The first is the deprecated form, which
// has all kinds in one value. The second is followed by GROUP_KIND, or by "all".
const (
	customizationsKey = "resource.customizations"
	ruleKeyPrefix     = customizationsKey + ".ignoreDifferences."
)

// everyKind is the GROUP/KIND of a system-wide rule for all objects.
const everyKind = "*/*"

// Rule is an ignoreDifferences rule of an Application or of argocd-cm.
type Rule struct {
	argoignore.Rule
	// location tells the user where the rule is written.
	location string
}

// ApplicationRules returns the rules in the spec of an Application.
func ApplicationRules(spec model.Value) ([]Rule, error) {
	var rules []Rule
	for i, item := range spec.Get("ignoreDifferences").Items() {
		rule := Rule{Rule: argoignore.Read(item), location: fmt.Sprintf("spec.ignoreDifferences[%d]", i)}
		// Read accepts a field of the wrong type, which the user should hear about.
		if err := manifest.Decode(item, new(argoignore.Rule)); err != nil {
			return nil, fmt.Errorf("%s is not a valid rule", rule.location)
		}
		rules = append(rules, rule)
	}
	return rules, nil
}

// SystemRules returns the rules in the data of argocd-cm.
func SystemRules(data map[string]string) ([]Rule, error) {
	var customizations map[string]struct {
		IgnoreDifferences string `json:"ignoreDifferences"`
	}
	if err := yaml.Unmarshal([]byte(data[customizationsKey]), &customizations); err != nil {
		return nil, fmt.Errorf("%s in argocd-cm is not valid", customizationsKey)
	}

	type entry struct{ key, text string }
	byGroupKind := map[string]entry{}
	for groupKind, customization := range customizations {
		byGroupKind[groupKind] = entry{key: customizationsKey, text: customization.IgnoreDifferences}
	}

	// A key of its own replaces the kind's entry in the deprecated form.
	for key, text := range data {
		suffix, isRule := strings.CutPrefix(key, ruleKeyPrefix)
		if !isRule {
			continue
		}
		groupKind := strings.Replace(suffix, "_", "/", 1)
		if suffix == "all" {
			groupKind = everyKind
		}
		byGroupKind[groupKind] = entry{key: key, text: text}
	}

	var rules []Rule
	for _, groupKind := range slices.Sorted(maps.Keys(byGroupKind)) {
		found := byGroupKind[groupKind]
		rule, err := parseSystemRule(groupKind, found.key, found.text)
		if err != nil {
			return nil, err
		}
		rules = append(rules, rule)
	}
	return rules, nil
}

func parseSystemRule(groupKind, key, text string) (Rule, error) {
	location := key + " in argocd-cm"
	var written argoignore.Rule
	if err := yaml.Unmarshal([]byte(text), &written); err != nil {
		return Rule{}, fmt.Errorf("%s is not valid", location)
	}

	rule := argoignore.Rule{Kind: groupKind, JSONPointers: written.JSONPointers, JQPathExpressions: written.JQPathExpressions}
	if group, kind, hasGroup := strings.Cut(groupKind, "/"); hasGroup {
		rule.Group = group
		rule.Kind = kind
	}

	// Argo CD looks up the managers by the exact key, so a pattern finds none.
	if groupKind == everyKind || !strings.Contains(groupKind, "*") {
		rule.ManagedFieldsManagers = written.ManagedFieldsManagers
	}
	return Rule{Rule: rule, location: location}, nil
}
