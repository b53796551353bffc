package plugin

import "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/rules"

// RuleDocs renders the pages of docs/rules from the catalog, by file name
// below that folder: one for each rule and README.md with all of them.
func RuleDocs() map[string][]byte { return rules.Pages() }
