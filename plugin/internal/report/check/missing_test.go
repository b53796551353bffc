package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/reporttest"
)

func TestUnknownVerdictNamesWhatIsMissing(t *testing.T) {
	release := func(name string) check.Unit {
		return check.Unit{Kind: "HelmRelease", Namespace: "prod", Name: name, Changed: true, Reason: "its chart is remote"}
	}
	remote := func(name string) model.NotEvaluated {
		return model.NotEvaluated{
			ID: "patched", Object: reporttest.Object("HelmRelease", "prod", name),
			Because: name + " has a remote chart", How: "run with --fetch, or give a local copy with --source",
		}
	}
	class := func(cluster string) model.NotEvaluated {
		return model.NotEvaluated{
			ID: "cluster-class", Object: reporttest.Object("Cluster", "prod", cluster),
			Because: "the class of " + cluster + " is not in the base, so its effect is unknown", How: "use --base live; or add the class",
		}
	}
	const unknown = "unknown whether anything rolls, because "

	for name, c := range map[string]struct {
		rolls   rollout.Answer
		units   []check.Unit
		notes   []model.NotEvaluated
		refused *model.ObjectRef
		verdict string
		step    string
	}{
		"chart": {
			rolls: rollout.No, units: []check.Unit{release("dns")}, notes: []model.NotEvaluated{remote("dns")},
			refused: remote("dns").Object,
			verdict: unknown + "HelmRelease prod/dns could not be evaluated: its chart is remote", step: remote("dns").How,
		},
		"the first of two charts is approved": {
			rolls: rollout.No, units: []check.Unit{release("cni"), release("dns")}, notes: []model.NotEvaluated{remote("cni"), remote("dns")},
			refused: remote("dns").Object,
			verdict: unknown + "HelmRelease prod/dns could not be evaluated: its chart is remote; 1 changed HelmRelease could not be rendered either", step: remote("dns").How,
		},
		"a pool and a chart share the predicate": {
			rolls: rollout.Unknown, units: []check.Unit{release("dns")}, notes: []model.NotEvaluated{remote("dns")},
			refused: remote("dns").Object,
			verdict: unknown + "1 pool and HelmRelease prod/dns could not be evaluated: its chart is remote", step: remote("dns").How,
		},
		"approved": {
			rolls: rollout.No, units: []check.Unit{release("dns")}, notes: []model.NotEvaluated{remote("dns")},
			verdict: "machines may roll, which is allowed: HelmRelease prod/dns could not be evaluated: its chart is remote", step: remote("dns").How,
		},
		"class of the pool's own Cluster": {
			rolls: rollout.Unknown, notes: []model.NotEvaluated{class("other"), class("shop")},
			refused: class("shop").Object,
			verdict: unknown + "1 pool could not be evaluated", step: class("shop").How,
		},
		"pool without a status": {
			rolls: rollout.Unknown, refused: class("shop").Object,
			notes:   []model.NotEvaluated{{ID: "unaccounted", Object: reporttest.Object("MachineDeployment", "prod", "web"), Because: "it has no status", How: "review it"}},
			verdict: unknown + "1 pool could not be evaluated: it has no status", step: "review it",
		},
		"a note that leaves no pool unknown": {
			rolls: rollout.No, notes: []model.NotEvaluated{class("shop")},
			verdict: "nothing rolls", step: class("shop").How,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var result evaluate.Result
			result.Rollouts = []rollout.Rollout{reporttest.Pool("web", c.rolls)}
			result.NotEvaluated = c.notes
			result.Gate.Targets = []*approval.Matcher{{}}
			if c.refused != nil {
				result.Findings = []model.Finding{{Rule: "rollout/not-known", Severity: model.Error, Object: c.refused}}
			}
			d := check.Of("", &result)
			d.Units = c.units
			d.Seal()

			assert.Equal(t, c.verdict, d.Effect())
			assert.Contains(t, d.Text(display.Style{}), c.step)
		})
	}
}

func TestUnknownVerdictTakesTheNoteOfItsOwnChart(t *testing.T) {
	chart := func(name string) evaluate.Change {
		return evaluate.Change{
			Type: evaluate.Unit, Kind: "Chart", Name: name, Position: model.Position{File: name + "/values.yaml", Line: 2},
			Note: &model.NotEvaluated{Because: "it fails with hunter2", How: "give the values of " + name},
		}
	}
	d := check.Of("", &evaluate.Result{Changes: []evaluate.Change{chart("dns"), chart("pools")}})
	d.Units = []check.Unit{{Kind: "Chart", Name: "pools", Changed: true, Reason: "it fails with hunter2"}}
	d.Seal()
	d.Mask(func(text string) string { return strings.ReplaceAll(text, "hunter2", "(hidden)") })

	assert.Contains(t, d.Verdict(), "Chart pools could not be evaluated: it fails with (hidden)")
}
