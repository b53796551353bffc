package plugin

import "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/rules"

// RuleDocs renders the pages of docs/rules, keyed by their path in that folder. There is one page for
// each rule, and the index README.md.
func RuleDocs() map[string][]byte { return rules.Pages() }
