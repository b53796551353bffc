// Package reporttest has the documents that the tests of the formats share.
package reporttest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Report is a document as commands make them.
type Report struct{ document.Base }

// Text returns the findings and notes.
func (d *Report) Text(style display.Style) string {
	return document.FindingsText(d.Findings(), d.NotEvaluated(), style)
}

// Names returns two names, one of which has control characters.
func (d *Report) Names() []string {
	return []string{"cluster.cluster.x-k8s.io/c1", "hostile\x1b[31m\nname"}
}

// MarshalJSON writes a report of kind Report.
func (d *Report) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{
		"apiVersion": document.APIVersion, "kind": "Report", "command": d.Name, "summary": d.Summary,
		"findings": lists.NonNil(d.Result.Findings), "notEvaluated": lists.NonNil(d.Result.NotEvaluated),
	})
}

// Hostile breaks every format that writes it unescaped.
const Hostile = "a|b`c`*d* <img src=x> ]]> %0A::error::x \x1b[2J\x1b]0;t\a \u202egnp \u009b31m \r\n::set-output, @team #1 $x$"

// Empty has no findings.
func Empty() *Report {
	d := &Report{Base: document.Base{Name: "check"}}
	d.Seal()
	return d
}

// Full has one of everything that a format has to cope with.
func Full() *Report {
	cluster := &model.ObjectRef{APIVersion: wellknown.ClusterAPIV1Beta2, Kind: "Cluster", Namespace: "team-a", Name: "c1"}
	d := &Report{Base: document.Base{Name: "check", Summary: document.Summary{Objects: 3, Read: &model.ReadStats{Files: 2, Documents: 4}}}}
	d.Result.Findings = []model.Finding{
		{
			Rule: "pin/ceiling", Severity: model.Error, Object: cluster, Subject: "MachineDeployment/md-0",
			Message:  "md-0 is pinned to v1.33.0, which is newer than the topology version v1.32.1, and the webhook refuses a pool that is ahead of its control plane",
			Field:    "spec.topology.workers.machineDeployments[0].version",
			Position: model.Position{File: "clusters/team a/c1.yaml", Line: 23, Column: 18},
			Related: []model.Related{{
				Subject: "Cluster/c1", Position: model.Position{File: "clusters/team a/c1.yaml", Line: 9, Column: 14}, Message: "the topology version",
			}},
			Fix: &model.Fix{Description: "lower the pin to v1.32.1, or raise the topology version in a change before this one"},
		},
		{
			Rule: "pool/bootstrap-rolls", Severity: model.Error, Subject: "aws_autoscaling_group.g",
			Message:  "the bootstrap input reaches the launch template and starts an instance refresh",
			Position: model.Position{File: "modules/pool/main.tf", Line: 41, Column: 3},
			Path:     []string{"var.node_bootstrap", "local.user_data", "aws_launch_template.lt.user_data", "instance refresh"},
			Related: []model.Related{
				{Position: model.Position{File: "modules/pool/variables.tf", Line: 3, Column: 1}},
				{Position: model.Position{File: "modules/pool/locals.tf", Line: 2}},
				{Position: model.Position{File: "modules/pool/main.tf", Line: 12, Column: 3}},
				{},
				{Subject: "aws_autoscaling_group.g", Rule: "pool/unexpected-roll", Message: "has the same cause"},
			},
			Fix: &model.Fix{Description: "ignore changes of user_data in the refresh", Edits: []model.Edit{
				{File: "modules/pool/main.tf", Line: 44, Column: 5, EndLine: 44, EndColumn: 30, NewText: "triggers = []"},
				{File: "modules/pool/main.tf", Line: 50, Column: 1, EndLine: 50, EndColumn: 1, NewText: "# kept\n"},
			}},
		},
		{
			Rule: "topology/class-missing", Severity: model.Warning, Object: cluster, Assumed: true,
			Message: "the class quick-start is assumed to be there, because the base holds no ClusterClass",
		},
		{
			Rule: "pin/headroom", Severity: model.Info, Object: cluster,
			Message:  "one more minor version fits before the pin of md-0 blocks the control plane",
			Position: model.Position{File: "clusters/team a/c1.yaml", Line: 23},
		},
		{
			Rule: "pin/max-minor-skew", Severity: model.Error, Object: cluster, Subject: "MachineDeployment/md-1",
			Message:    "md-1 trails by three minor versions",
			Position:   model.Position{File: "clusters/team a/c1.yaml", Line: 30, Column: 18},
			Suppressed: &model.Suppression{Reason: "moves on Friday", Until: "2026-12-31", By: "config"},
		},
		{
			Rule: "nodepool/paused", Severity: model.Warning,
			Object:     &model.ObjectRef{APIVersion: wellknown.HyperShiftV1Beta1, Kind: "NodePool", Namespace: "clusters", Name: "workers"},
			Message:    "the pool is paused",
			Suppressed: &model.Suppression{Reason: "maintenance", By: "annotation"},
		},
		{
			Rule: "future/unknown", Severity: model.Warning,
			Object:  &model.ObjectRef{APIVersion: "v1", Kind: "Secret", Namespace: "Not A Namespace", Name: Hostile},
			Subject: "Secret/" + Hostile, Field: "data[" + Hostile + "]", Message: "hostile " + Hostile,
			Position: model.Position{File: "-rf:weird,100%|`.yaml\x1b[0m", Line: 1, Column: 1},
			Fix:      &model.Fix{Description: Hostile},
			Related:  []model.Related{{Message: Hostile}},
		},
		{
			Rule: "config/suppression-unused", Severity: model.Warning, Subject: "ignore[0]",
			Message:  "the entry matched nothing",
			Position: model.Position{File: "/repo/.rollout-pin.yaml", Line: 4, Column: 3},
		},
	}
	d.Result.NotEvaluated = []model.NotEvaluated{
		{ID: "cluster-stability", Rules: []string{"pin/cluster-not-stable", "pin/ceiling"}, Because: "the base has no status", How: "compare with --base live", Object: cluster},
		{ID: "release-version", Rules: []string{"nodepool/downgrade-leftovers"}, Because: "the release image has a digest only: " + Hostile},
	}
	d.Seal()
	return d
}

// Object refers to an object of Cluster API.
func Object(kind, namespace, name string) *model.ObjectRef {
	return &model.ObjectRef{APIVersion: wellknown.ClusterAPIV1Beta2, Kind: kind, Namespace: namespace, Name: name}
}

// Fleet has n Clusters with the same finding and the same "not evaluated" note.
func Fleet(n int) *Report {
	d := &Report{Base: document.Base{Name: "check"}}
	for i := range n {
		ns, name := fmt.Sprintf("team-%d", i%3), fmt.Sprintf("c%05d", i)
		d.Add(model.Finding{
			Rule: "pin/ceiling", Severity: model.Warning, Object: Object("Cluster", ns, name), Subject: "MachineDeployment/md-0",
			Message: "md-0 of " + ns + "/" + name + " is pinned", Position: model.Position{File: "all.yaml", Line: i + 1},
			Fix: &model.Fix{Description: "edit " + name},
		})
		d.Result.NotEvaluated = append(d.Result.NotEvaluated, model.NotEvaluated{
			ID: "class", Because: "class " + ns + "/general is unknown", How: "add it", Object: Object("Cluster", ns, name),
		})
	}
	d.Add(model.Finding{Rule: "pin/ceiling", Severity: model.Error, Object: Object("Cluster", "z", "last"), Message: "the worst"})
	d.Seal()
	return d
}

func testRules() []model.Meta {
	meta := func(id string, severity model.Severity, title string) model.Meta {
		return model.Meta{ID: id, Severity: severity, Title: title, Why: "Why of " + id + ".", Fix: "Fix of " + id + ".", Source: "seed"}
	}
	return []model.Meta{
		meta("pin/ceiling", model.Error, "A pin is not above the topology version"),
		meta("pin/headroom", model.Info, "How far the control plane can go"),
		meta("pin/max-minor-skew", model.Warning, "A pin does not trail too far"),
		meta("pin/cluster-not-stable", model.Error, "Pins change in a stable cluster only"),
		meta("topology/class-missing", model.Error, "The class exists"),
		meta("pool/bootstrap-rolls", model.Error, "A new bootstrap token rolls no node"),
		meta("nodepool/paused", model.Warning, "The pool is paused"),
		meta("config/suppression-unused", model.Warning, "A suppression that suppresses nothing"),
	}
}

// Context describes the rules of Full.
func Context() document.Context {
	return document.Context{Rules: testRules(), Version: "v1.2.3", FailOn: "error", Dir: "/repo"}
}

// Render returns the output of a format.
func Render(t *testing.T, write func(io.Writer, document.Document, document.Context) error, d document.Document, c document.Context) []byte {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, write(&b, d, c))
	return b.Bytes()
}
