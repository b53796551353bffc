package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestEvictingTaint(t *testing.T) {
	const (
		evicting   = "taints: [{key: gpu, effect: NoExecute, propagation: Always}]"
		otherValue = "taints: [{key: gpu, value: large, effect: NoExecute, propagation: Always}]"
		onlyAtJoin = "taints: [{key: gpu, effect: NoExecute, propagation: OnInitialization}]"
		noSchedule = "taints: [{key: gpu, effect: NoSchedule, propagation: Always}]"
	)
	workers := func(taints string) []string { return documents(sample.Workers{Machine: taints}.YAML()) }
	controlPlane := func(taints string) []string {
		return documents(textedit.First(sample.ControlPlane{}.YAML(), "  machineTemplate:\n    spec:\n", "  machineTemplate:\n    spec:\n"+sample.Indent(taints, "      ")))
	}
	topology := func(entry, class string) []string {
		classes := textedit.First(sample.Classes, "- class: worker\n", "- class: worker\n"+sample.Indent(class, "      "))
		return documents(sample.Cluster{Pool: entry}.YAML(), classes)
	}
	topologyPlane := func(taints string) []string {
		return documents(textedit.First(sample.Cluster{}.YAML(), "    controlPlane:\n", "    controlPlane:\n"+sample.Indent(taints, "      ")), sample.Classes)
	}

	for _, row := range []struct {
		name          string
		before, after []string
		wantWarnings  int
	}{
		{name: "a new taint", before: workers(""), after: workers(evicting), wantWarnings: 1},
		{name: "a new value", before: workers(evicting), after: workers(otherValue), wantWarnings: 1},
		{name: "the taint begins to reach running Nodes", before: workers(onlyAtJoin), after: workers(evicting), wantWarnings: 1},
		{name: "only joining Nodes get it", before: workers(""), after: workers(onlyAtJoin)},
		{name: "another effect", before: workers(""), after: workers(noSchedule)},
		{name: "the taint is removed", before: workers(evicting), after: workers("")},
		{name: "a new pool", before: controlPlane(""), after: append(controlPlane(""), workers(evicting)...)},
		{name: "a control plane", before: controlPlane(""), after: controlPlane(evicting), wantWarnings: 1},
		{name: "an entry of a topology", before: topology("", ""), after: topology(evicting, ""), wantWarnings: 1},
		{name: "the control plane of a topology", before: topologyPlane(""), after: topologyPlane(evicting), wantWarnings: 1},
		{name: "a class of two entries", before: topology("", ""), after: topology("", evicting), wantWarnings: 2},
		{name: "one entry overrides its class", before: topology(noSchedule, ""), after: topology(noSchedule, evicting), wantWarnings: 1},
		{name: "the entry repeats its class", before: topology("", evicting), after: topology(evicting, evicting)},
	} {
		t.Run(row.name, func(t *testing.T) {
			_, result := evaluate(t, row.after, row.before)
			warnings := 0
			for _, f := range result.Findings {
				if f.Rule == "rollout/evicting-taint" && strings.Contains(f.Message, ":NoExecute") {
					warnings++
				}
			}
			assert.Equal(t, row.wantWarnings, warnings)
		})
	}
}
