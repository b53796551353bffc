// Package config holds the settings of a project: one schema for
// .rollout-pin.yaml and for the functionConfig of the KRM function, decoded
// strictly and with the position of every value.
//
// This package is kept for compatibility. New programs should use package plugin.
package config

import (
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
)

// APIVersion and Kind identify settings that are written as a Kubernetes object.
const (
	APIVersion = "rollout-pin.dev/v1alpha1"
	Kind       = "RolloutPin"
)

// FileName is the file that is looked for when --config is not given.
const FileName = ".rollout-pin.yaml"

// Settings are the choices of a project. A zero field was not set; flags win
// over settings. The comments of the fields are also the rows of docs/setting-keys.md.
type Settings struct {
	// Checks are the groups that the KRM function evaluates: topology, machinepool, nodepool,
	// render, explain or lint. The default includes lint if there are modules.
	Checks []string `json:"checks,omitempty"`
	// Base is what a change is compared with: `{files: [PATH]}`, or `{objects: [MANIFEST]}`.
	Base *Base `json:"base,omitempty"`
	// Profile selects the rules for worker version pins: caep, draft-impl or released.
	Profile string `json:"profile,omitempty"`
	// FeatureGates are the feature gates of Cluster API's controllers, each true or false.
	FeatureGates map[string]bool `json:"featureGates,omitempty"`
	// MaxMinorSkew is how many minor versions a pin may trail the topology version.
	MaxMinorSkew *int `json:"maxMinorSkew,omitempty"`
	// NoRollout fails a change that may replace or delete machines, unless it is approved or
	// annotated with allow-rollout.
	NoRollout *bool `json:"noRollout,omitempty"`
	// MaxMachines is how many machines a change may replace or delete.
	MaxMachines *int `json:"maxMachines,omitempty"`
	// RequireApproval is like noRollout, but accepts only approvals.
	RequireApproval *bool `json:"requireApproval,omitempty"`
	// ApprovalsDir is the folder of approvals, relative to the settings.
	ApprovalsDir string `json:"approvalsDir,omitempty"`
	// Fetch allows downloads of remote charts, artifacts, files and git sources.
	Fetch *bool `json:"fetch,omitempty"`
	// FetchAllow are further hosts that downloads may contact, such as *.example.org.
	FetchAllow []string `json:"fetchAllow,omitempty"`
	// MachineKinds are in-house kinds, as Kind.group, that a controller turns into machines.
	MachineKinds []string `json:"machineKinds,omitempty"`
	// Lookup are files with the objects that answer Helm's lookup, relative to the settings.
	Lookup []string `json:"lookup,omitempty"`
	// CRDs are files or folders with the CRDs of the management cluster, relative to the settings.
	CRDs []string `json:"crds,omitempty"`
	// Releases are the Helm releases that are installed by hand or by a script.
	Releases []Release `json:"releases,omitempty"`
	// Unrelated are globs of units and charts that make no machines. Their changes pass unchecked.
	Unrelated []string `json:"unrelated,omitempty"`
	// Set are the values of placeholders such as ${NAME}, by name.
	Set map[string]string `json:"set,omitempty"`
	// SetFrom are files with values of placeholders, relative to the settings.
	SetFrom []string `json:"setFrom,omitempty"`
	// FailOn is the lowest severity that gives exit code 1: error, warning, info or never.
	FailOn string `json:"failOn,omitempty"`
	// RequireComplete gives exit code 3 if something could not be evaluated.
	RequireComplete *bool `json:"requireComplete,omitempty"`
	// StuckAfter is the least time, such as 45m, that each step may take before a pool is Stuck or Degraded.
	StuckAfter string `json:"stuckAfter,omitempty"`
	// Emit is what the KRM function returns: items or none.
	Emit string `json:"emit,omitempty"`
	// Stamp makes the KRM function annotate the objects that it checked.
	Stamp *bool `json:"stamp,omitempty"`
	// Prune makes the KRM function treat what only the base has as deleted.
	Prune *bool `json:"prune,omitempty"`
	// Modules are the folders to lint, in the KRM function and with --checks lint.
	Modules []string `json:"modules,omitempty"`
	// RenderPin is a RenderPin for the KRM function, or the name of the file that holds one.
	RenderPin *yaml.Node `json:"renderPin,omitempty"`
	// Baseline is the file of accepted findings, relative to the settings.
	Baseline string `json:"baseline,omitempty"`
	// IgnorePaths are globs of files to skip, unless a unit reads them.
	IgnorePaths []string `json:"ignorePaths,omitempty"`
	// Ignore lists the findings that are suppressed.
	Ignore []suppress.Ignore `json:"ignore,omitempty"`
}

// Base is the state that a change is compared with: inline objects, or files relative to the settings.
type Base struct {
	Objects []*yaml.Node `json:"objects,omitempty"`
	Files   []string     `json:"files,omitempty"`
}

// defaultChecks returns the groups that the KRM function evaluates if Checks is empty.
func (s *Settings) defaultChecks() []string {
	groups := []string{"topology", "machinepool", "nodepool", "render"}
	if len(s.Modules) > 0 {
		groups = append(groups, "lint")
	}
	return groups
}

// Evaluates reports whether the KRM function evaluates a group of checks.
func (s *Settings) Evaluates(group string) bool {
	if len(s.Checks) == 0 {
		return slices.Contains(s.defaultChecks(), group)
	}
	return slices.Contains(s.Checks, group)
}

var allowedValues = map[string][]string{
	"checks":  {"topology", "machinepool", "nodepool", "render", "explain", "lint"},
	"profile": {"caep", "draft-impl", "released"},
	"failOn":  {"error", "warning", "info", "never"},
	"emit":    {"items", "none"},
}
