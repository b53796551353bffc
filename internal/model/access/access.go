// Package access describes the reads that a cluster's RBAC refused, and says how to permit them.
package access

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// The verbs of a read.
const (
	Get  = "get"
	List = "list"
)

// Refusal is a request that the cluster answered with Forbidden.
type Refusal struct {
	Verb, Group, Resource string
	// IsShipped is true if a role in gitops/rbac permits the request. The user then lacks that role, or has
	// the one of an earlier release.
	IsShipped bool
}

// Advice says how to permit the requests. It points to the shipped roles only if those permit them all.
func Advice(refusals ...Refusal) string {
	advice := "grant " + permissions(refusals) + " with " + rules(refusals)

	others := lists.Filter(refusals, func(r Refusal) bool { return !r.IsShipped })
	if len(others) == 0 {
		return advice + ", as the current roles in gitops/rbac do"
	}
	flags := lists.FilterMap(others, func(r Refusal) (string, bool) {
		// The flag grants only get, and refuses the built-in groups, which have no dot.
		return shell.Command("--api-group %s", r.Group), r.Verb == Get && strings.Contains(r.Group, ".")
	})
	if len(flags) == 0 {
		return advice
	}
	arguments := strings.Join(append([]string{"--overwrite"}, lists.SortedUnique(flags)...), " ")
	return advice + "; for a preflight Job, repeat preflight init with " + arguments + ", and apply its install.yaml"
}

// permissions names the resources for each verb, as errors of the API do.
func permissions(refusals []Refusal) string {
	texts := lists.Map(lists.GroupBy(refusals, func(r Refusal) string { return r.Verb }), func(group []Refusal) string {
		resources := lists.Map(group, func(r Refusal) string { return strings.TrimSuffix(r.Resource+"."+r.Group, ".") })
		return "the verb " + group[0].Verb + " on " + strings.Join(lists.SortedUnique(resources), ", ")
	})
	return strings.Join(lists.SortedUnique(texts), " and ")
}

// rules returns an RBAC rule for each group and verb, in the YAML that a role takes.
func rules(refusals []Refusal) string {
	sameRule := func(r Refusal) [2]string { return [2]string{r.Group, r.Verb} }
	texts := lists.Map(lists.GroupBy(refusals, sameRule), func(group []Refusal) string {
		resources := lists.SortedUnique(lists.Map(group, func(r Refusal) string { return r.Resource }))
		return fmt.Sprintf("{apiGroups: [%q], resources: [%s], verbs: [%s]}", group[0].Group, strings.Join(resources, ", "), group[0].Verb)
	})
	if len(texts) == 1 {
		return "the rule " + texts[0]
	}
	return "the rules " + strings.Join(lists.SortedUnique(texts), ", ")
}
