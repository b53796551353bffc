// Package merge makes one report of several.
package merge

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/plantable"
)

// Merged combines the findings, notes and answers about Secrets of several reports.
type Merged struct {
	document.Base
	// Sources are the reports, in the order given.
	Sources []Source

	// Plan has the rows of the reports that have a plan.
	Plan []poolplan.Row

	// secrets are the answers of `explain secret/NAME`, which are not findings.
	secrets []secretstate.Judgement
}

// Source is a report that was merged.
type Source struct {
	File    string `json:"file"`
	Kind    string `json:"kind"`
	Command string `json:"command,omitempty"`
}

// input is the part of a report that Merge decodes.
type input struct {
	APIVersion   string           `json:"apiVersion"`
	Kind         string           `json:"kind"`
	Command      string           `json:"command"`
	Plan         []poolplan.Row   `json:"plan"`
	Findings     []document.Entry `json:"findings"`
	NotEvaluated []document.Note  `json:"notEvaluated"`
	Items        []struct {
		NodePool     model.ObjectRef      `json:"nodePool"`
		Findings     []model.Finding      `json:"findings"`
		NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
	} `json:"items"`
	Pools   []shardPool             `json:"pools"`
	Secrets []secretstate.Judgement `json:"secrets"`
	Summary struct {
		Objects int              `json:"objects"`
		Pools   int              `json:"pools"`
		Read    *model.ReadStats `json:"read"`
	} `json:"summary"`
}

// Merge adds a report that was written with -o json or -o yaml. The name is that of its file.
func (m *Merged) Merge(data []byte, name string) error {
	in, err := decodeInput(data)
	if err != nil {
		return fmt.Errorf("%s: not a report in JSON or YAML", name)
	}
	if in.APIVersion != document.APIVersion || (in.Kind != "Report" && in.Kind != "ExplainReport") {
		return fmt.Errorf("%s: kind %q, apiVersion %q: expected a Report or an ExplainReport of %s", name, in.Kind, in.APIVersion, document.APIVersion)
	}
	m.Sources = append(m.Sources, Source{name, in.Kind, in.Command})
	m.Result.Findings = append(m.Result.Findings, lists.FlatMap(in.Findings, document.Entry.Expand)...)
	m.Result.NotEvaluated = append(m.Result.NotEvaluated, lists.FlatMap(in.NotEvaluated, document.Note.Expand)...)
	for _, item := range in.Items {
		m.Result.Findings = append(m.Result.Findings, item.Findings...)
		m.Result.NotEvaluated = append(m.Result.NotEvaluated, withDefaultObject(item.NodePool, item.NotEvaluated)...)
	}
	for _, pool := range in.Pools {
		m.Result.Findings = append(m.Result.Findings, pool.Findings...)
		m.Result.NotEvaluated = append(m.Result.NotEvaluated, pool.NotEvaluated...)
	}
	m.Plan = append(m.Plan, lists.Filter(in.Plan, func(row poolplan.Row) bool { return len(row.Effects) > 0 })...)
	m.addSecrets(in.Secrets)
	m.Summary.Objects += in.Summary.Objects + in.Summary.Pools
	m.addRead(in.Summary.Read)
	return nil
}

// decodeInput tries JSON first, because the YAML parser refuses some valid JSON, such as an escaped
// surrogate pair.
func decodeInput(data []byte) (input, error) {
	var fromJSON input
	if json.Unmarshal(data, &fromJSON) == nil {
		return fromJSON, nil
	}

	var fromYAML input
	err := yaml.Unmarshal(data, &fromYAML)
	return fromYAML, err
}

// addSecrets skips only answers that are equal in every field, since Secrets in different clusters may
// have the same name.
func (m *Merged) addSecrets(secrets []secretstate.Judgement) {
	for _, secret := range secrets {
		isEqual := func(other secretstate.Judgement) bool { return reflect.DeepEqual(other, secret) }
		if !slices.ContainsFunc(m.secrets, isEqual) {
			m.secrets = append(m.secrets, secret)
		}
	}
}

// withDefaultObject makes the notes that have no object refer to a NodePool.
func withDefaultObject(pool model.ObjectRef, list []model.NotEvaluated) []model.NotEvaluated {
	for i := range list {
		if list[i].Object == nil {
			list[i].Object = &model.ObjectRef{APIVersion: wellknown.HyperShiftV1Beta1, Kind: "NodePool", Namespace: pool.Namespace, Name: pool.Name}
		}
	}
	return list
}

func (m *Merged) addRead(read *model.ReadStats) {
	if read == nil {
		return
	}
	if m.Summary.Read == nil {
		m.Summary.Read = &model.ReadStats{}
	}
	m.Summary.Read.Add(*read)
}

// Seal sorts the findings by severity and object. It removes only findings that are equal in every
// field but the advice, since reports from different clusters may have the same rule and object.
func (m *Merged) Seal() {
	findings := m.Result.Findings
	slices.SortStableFunc(findings, func(a, b model.Finding) int {
		return cmp.Or(cmp.Compare(a.Severity.Rank(), b.Severity.Rank()), cmp.Compare(document.About(a.Object, ""), document.About(b.Object, "")))
	})
	seen := map[string]bool{}
	out := slices.DeleteFunc(findings, func(f model.Finding) bool {
		f.Fix = nil // Whether a warning has advice depends on the --fail-on of its run.
		key, err := json.Marshal(f)
		isDuplicate := err == nil && seen[string(key)]
		seen[string(key)] = true
		return isDuplicate
	})
	m.Result = model.Result{Findings: out, NotEvaluated: model.JoinNotEvaluated(m.Result.NotEvaluated)}
	m.Recount()
	m.Plan = distinctRows(m.Plan)
	poolplan.Sort(m.Plan)
}

// distinctRows removes only rows that are equal in every field, as Seal does with findings.
func distinctRows(plan []poolplan.Row) []poolplan.Row {
	seen := map[string]bool{}
	return slices.DeleteFunc(plan, func(row poolplan.Row) bool {
		key, err := json.Marshal(row)
		isDuplicate := err == nil && seen[string(key)]
		seen[string(key)] = true
		return isDuplicate
	})
}

// Text returns the plan, the answers about Secrets, the findings and the notes as text.
func (m *Merged) Text(style display.Style) string {
	findings := m.FindingsText(style)
	plan := &display.Page{Style: style}
	for _, line := range plantable.Lines(m.Plan, style.Limit) {
		plan.Line(plan.Wrap(display.Clean(line.String()), "", "  "))
	}
	secrets := ""
	if len(m.secrets) > 0 {
		secrets = (&explain.Explain{Secrets: m.secrets}).Text(style)
	}
	return display.JoinNonEmpty("\n", plan.String(), secrets, findings)
}

// Names lists the objects with findings.
func (m *Merged) Names() []string {
	unsuppressed := lists.Filter(m.Findings(), func(f *model.Finding) bool { return f.Object != nil && f.Suppressed == nil })
	return lists.SortedUnique(lists.Map(unsuppressed, func(f *model.Finding) string { return document.ObjectName(f.Object) }))
}

// MarshalJSON writes the report.
func (m *Merged) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	err := enc.Encode(struct {
		document.Head
		Sources []Source                `json:"sources"`
		Plan    []poolplan.Row          `json:"plan,omitempty"`
		Secrets []secretstate.Judgement `json:"secrets,omitempty"`
		document.Tail
	}{m.Head(), lists.NonNil(m.Sources), m.Plan, m.secrets, m.Tail()})
	return b.Bytes(), err
}
