// Package catalog lists every rule, with the commands that run it.
package catalog

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
)

// section is a group of rules with the commands that run them.
type section struct {
	rules []model.Meta
	runIn []string
}

// sections returns all rules by group. It is the only registry: the docs, `rules`, SARIF help and
// completion all use it.
func sections() []section {
	check := []string{"check", "fn"}
	all := []string{"explain", "check", "lint", "fn"}
	return []section{
		{model.Metas(hazards.Rules()), []string{"explain", "fn"}},
		{model.Metas(machinepool.Rules()), []string{"lint", "fn", "check"}},
		{model.Metas(render.Rules()), []string{"render-version", "fn", "check"}},
		{model.Metas(topology.Rules()), check},
		{model.Metas(rollout.Rules()), check},
		{append(model.Metas(gate.Rules()), gate.Weakened()), check},
		{model.Metas(advisory.Rules()), []string{"check", "explain", "fn"}},
		{delivery.Rules(), check},
		{drain.Rules(), check},
		{model.Metas(pools.Rules()), []string{"explain", "fn"}},
		{model.Metas(predict.Rules()), check},
		{model.Metas(manifest.Rules()), []string{"check", "lint", "fn"}},
		{model.ConfigRules(), all},
		{suppress.Rules(), all},
	}
}

// Rules returns all rules. Callers must not modify the result.
func Rules() []model.Meta { return allRules() }

var allRules = sync.OnceValue(func() []model.Meta {
	var out []model.Meta
	for _, s := range sections() {
		for _, m := range s.rules {
			m.RunsIn = slices.Clone(s.runIn)
			if slices.ContainsFunc(hazards.ManifestRules(), func(r model.Rule[*nodepool.Pool]) bool { return r.ID == m.ID }) {
				m.RunsIn = append(m.RunsIn, "check")
			}
			if NotInFunction[m.ID] != "" {
				m.RunsIn = slices.DeleteFunc(m.RunsIn, func(command string) bool { return command == "fn" })
			}
			if m.CEL != "" {
				m.RunsIn = append(m.RunsIn, "admission")
			}
			out = append(out, m)
		}
	}
	return slices.Clip(out)
})

// NotInFunction maps each rule that the KRM function (`fn`) cannot report to the reason.
var NotInFunction = map[string]string{
	"render/files-unpinned":     "it is about the files of a folder, and the items are objects",
	"render/inseparable-secret": "it compares several renders of one case, and the items are one",
	"render/single-bundle":      "the items are always one render, so the warning would be in every build",
	"render/unequal-bundles":    "it compares several renders of one case, and the items are one",
	"rollout/applied-twice":     "it compares what two Kustomizations or Applications render, and the items are rendered already",
	"rollout/chart-not-bumped":  "it compares the files of a chart, and the items are rendered already",
	"rollout/drain-at-risk":     "it reads a workload cluster, and a function has only its items",
	"rollout/drain-blocked":     "it reads a workload cluster, and a function has only its items",
	"rollout/gate-weakened":     "it compares the settings of two git revisions, and a function has one configuration",
	"rollout/unstable-render":   "it renders a chart twice, and the items are rendered already",
}

// Lookup finds a rule by its current or a former id.
func Lookup(id string) (model.Meta, bool) {
	rules := Rules()
	return lists.Find(rules, func(m model.Meta) bool { return slices.Contains(suppress.RuleIDs(m.ID), id) })
}
