package config

import (
	"bytes"
	"cmp"
	"fmt"

	"go.yaml.in/yaml/v3"
	sigsyaml "sigs.k8s.io/yaml"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Row is the effective value of one setting.
type Row struct {
	Name  string `json:"name"`
	Value any    `json:"value"`
	// Origin is "default", or the place in the settings file.
	Origin string `json:"origin"`
}

// Effective returns every setting with its value and origin, in the order of the documentation.
func (l *Loaded) Effective() []Row {
	return []Row{
		l.row("checks", len(l.Checks) > 0, l.Checks, l.defaultChecks()),
		l.row("base", l.Base != nil, l.describeBase(), nil),
		l.row("profile", l.Profile != "", l.Profile, "caep"),
		l.row("featureGates", len(l.FeatureGates) > 0, l.FeatureGates, map[string]bool{}),
		l.row("maxMinorSkew", l.MaxMinorSkew != nil, ptr.Deref(l.MaxMinorSkew, 0), nil),
		l.row("noRollout", l.NoRollout != nil, ptr.Deref(l.NoRollout, false), false),
		l.row("requireApproval", l.RequireApproval != nil, ptr.Deref(l.RequireApproval, false), false),
		l.row("gateScaleDown", l.GateScaleDown != nil, ptr.Deref(l.GateScaleDown, false), true),
		l.row("approvalsDir", l.ApprovalsDir != "", l.ApprovalsDir, "rollout-approvals"),
		l.row("fetch", l.Fetch != nil, ptr.Deref(l.Fetch, false), false),
		l.row("fetchAllow", len(l.FetchAllow) > 0, l.FetchAllow, []string{}),
		l.row("machineKinds", len(l.MachineKinds) > 0, l.MachineKinds, []string{}),
		l.row("lookup", len(l.Lookup) > 0, l.Lookup, []string{}),
		l.row("crds", len(l.CRDs) > 0, l.CRDs, []string{}),
		l.row("releases", len(l.Releases) > 0, l.maskedReleases(), []string{}),
		l.row("unrelated", len(l.Unrelated) > 0, l.Unrelated, []string{}),
		l.row("maxMachines", l.MaxMachines != nil, ptr.Deref(l.MaxMachines, 0), nil),
		l.row("set", len(l.Set) > 0, l.Set, map[string]string{}),
		l.row("setFrom", len(l.SetFrom) > 0, l.SetFrom, []string{}),
		l.row("failOn", l.FailOn != "", l.FailOn, "error"),
		l.row("requireComplete", l.RequireComplete != nil, ptr.Deref(l.RequireComplete, false), false),
		l.row("stuckAfter", l.StuckAfter != "", l.StuckAfter, nil),
		l.row("emit", l.Emit != "", l.Emit, "items"),
		l.row("stamp", l.Stamp != nil, ptr.Deref(l.Stamp, false), false),
		l.row("prune", l.Prune != nil, ptr.Deref(l.Prune, false), nil),
		l.row("modules", len(l.Modules) > 0, l.Modules, []string{}),
		l.row("renderPin", l.RenderPin != nil, describeRenderPin(l.RenderPin), nil),
		l.row("baseline", l.Baseline != "", l.Path(l.Baseline), nil),
		l.row("ignorePaths", len(l.IgnorePaths) > 0, l.IgnorePaths, []string{}),
		l.row("ignore", len(l.Ignore) > 0, l.Ignore, []string{}),
	}
}

// row returns value with its position in the settings file if isSet, and otherwise defaultValue.
func (l *Loaded) row(name string, isSet bool, value, defaultValue any) Row {
	if !isSet {
		return Row{name, defaultValue, "default"}
	}
	at := l.Positions[name]
	return Row{name, value, fmt.Sprintf("%s:%d:%d", cmp.Or(at.File, l.File), at.Line, at.Column)}
}

// describeBase lists the files of the base, relative to the working directory, and the kind and name of
// its inline objects.
func (l *Loaded) describeBase() map[string][]string {
	if l.Base == nil {
		return nil
	}
	out := map[string][]string{}
	for _, f := range l.Base.Files {
		out["files"] = append(out["files"], l.Path(f))
	}
	for _, n := range l.Base.Objects {
		v := model.NewValue(n)
		out["objects"] = append(out["objects"], v.Get("kind").Text()+"/"+v.Get("metadata", "name").Text())
	}
	return out
}

// describeRenderPin returns the file name, or "(object)" for an inline RenderPin.
func describeRenderPin(n *yaml.Node) any {
	switch {
	case n == nil:
		return nil
	case n.Kind == yaml.ScalarNode:
		return n.Value
	}
	return "(object)"
}

// YAML renders rows as a document, each with its origin in a comment.
func YAML(rows []Row) ([]byte, error) {
	var b bytes.Buffer
	for _, r := range rows {
		if r.Value == nil {
			fmt.Fprintf(&b, "# %s: not set\n", r.Name)
			continue
		}
		data, err := sigsyaml.Marshal(map[string]any{r.Name: r.Value})
		if err != nil {
			return nil, fmt.Errorf("encode settings: %w", err)
		}
		fmt.Fprintf(&b, "# %s\n%s", r.Origin, data)
	}
	return b.Bytes(), nil
}
