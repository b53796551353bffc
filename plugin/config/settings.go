// Package config holds the settings of a project: one schema for
// .rollout-pin.yaml and for the functionConfig of the KRM function, decoded
// strictly and with the position of every value.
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
// over settings. The comments of the fields are also the rows of docs/settings.md.
type Settings struct {
	// Checks lists the groups of checks that the KRM function runs: `topology`, `machinepool`, `nodepool`,
	// `render`, `explain` or `lint`. If you set `modules`, the default also includes `lint`.
	Checks []string `json:"checks,omitempty"`
	// Base gives the state of your objects before the change, either as `{files: [PATH]}` or as `{objects:
	// [MANIFEST]}`.
	Base *Base `json:"base,omitempty"`
	// Profile selects the rules for worker version pins: those of the
	// Cluster API proposal (`caep`), of its draft implementation (`draft-impl`), or of released versions of
	// Cluster API (`released`). A gate relies on a pin only if you set this key.
	Profile string `json:"profile,omitempty"`
	// FeatureGates says which feature gates of your Cluster API controllers are on (`true`) or off (`false`).
	FeatureGates map[string]bool `json:"featureGates,omitempty"`
	// MaxMinorSkew limits how many Kubernetes minor versions a pinned or deferred worker pool may be behind the
	// `spec.topology.version` of its Cluster.
	MaxMinorSkew *int `json:"maxMinorSkew,omitempty"`
	// NoRollout makes `check` fail if a change may replace or delete machines, unless the change has an
	// approval or the pool has the annotation `rollout-pin.dev/allow-rollout`.
	NoRollout *bool `json:"noRollout,omitempty"`
	// MaxMachines limits how many machines one change may replace or delete, even with an approval.
	MaxMachines *int `json:"maxMachines,omitempty"`
	// RequireApproval makes `check` fail if a change may replace or delete machines and has no approval. The
	// annotation `rollout-pin.dev/allow-rollout` does not count as an approval.
	RequireApproval *bool `json:"requireApproval,omitempty"`
	// GateScaleDown makes a change that gets the warning `rollout/scale-down`, such as `replicas: 0`, count as
	// a deletion of machines for `noRollout`, `requireApproval` and `maxMachines`. With `false`, such a change passes.
	GateScaleDown *bool `json:"gateScaleDown,omitempty"`
	// ApprovalsDir names the folder that holds the files which the `approve` command writes.
	ApprovalsDir string `json:"approvalsDir,omitempty"`
	// Fetch lets the plugin download remote Helm charts, OCI artifacts, files and git repositories.
	Fetch *bool `json:"fetch,omitempty"`
	// FetchAllow lists the hosts that the plugin may download from, such as `*.example.org`, in addition to the
	// hosts that your repository already uses.
	FetchAllow []string `json:"fetchAllow,omitempty"`
	// MachineKinds lists your own custom resources from which a controller creates machines, so that `check`
	// does not ignore edits of them. Write each kind as `Kind.group`.
	MachineKinds []string `json:"machineKinds,omitempty"`
	// Lookup lists files of objects that you saved from the cluster. When a Helm chart calls `lookup`, the
	// plugin answers with these objects.
	Lookup []string `json:"lookup,omitempty"`
	// CRDs lists the files or folders that hold the CRDs of your management cluster, against which `check`
	// validates your manifests.
	CRDs []string `json:"crds,omitempty"`
	// Releases lists the Helm releases that you install by hand or with a script, so that `check` can render
	// them.
	Releases []Release `json:"releases,omitempty"`
	// Unrelated lists the charts, HelmReleases, Kustomizations and Applications that create no machines, as
	// globs. If `check` cannot render one of them, a change to it passes unchecked.
	Unrelated []string `json:"unrelated,omitempty"`
	// Set gives values to the variables in your manifests, such as `${NAME}`.
	Set map[string]string `json:"set,omitempty"`
	// SetFrom lists files that give values to the variables in your manifests, such as `${NAME}`.
	SetFrom []string `json:"setFrom,omitempty"`
	// FailOn sets the lowest severity of a finding that makes a command exit with code 1: `error`, `warning`,
	// `info` or `never`.
	FailOn string `json:"failOn,omitempty"`
	// RequireComplete makes a command exit with code 3 if a check could not run because its input was missing.
	RequireComplete *bool `json:"requireComplete,omitempty"`
	// StuckAfter gives slow pools more time before they are reported as Stuck or Degraded.
	// Any shorter time limit is raised to this duration, such as `45m`.
	StuckAfter string `json:"stuckAfter,omitempty"`
	// Emit says whether the KRM function returns the objects that it received (`items`) or no objects (`none`).
	Emit string `json:"emit,omitempty"`
	// Stamp makes the KRM function add the annotation `rollout-pin.dev/checked` to the objects that it checked.
	Stamp *bool `json:"stamp,omitempty"`
	// Prune makes the KRM function count an object as deleted if the object is in `base` but not in the build.
	// With `false`, the object is assumed to stay. If you set neither value, a missing pool fails the gate.
	Prune *bool `json:"prune,omitempty"`
	// Modules lists the folders of the Terraform modules that the KRM function and `check --checks lint`
	// examine.
	Modules []string `json:"modules,omitempty"`
	// RenderPin gives the KRM function a RenderPin, the record with which `render-version` detects a missing
	// version bump. Write the RenderPin itself, or the name of its file.
	RenderPin *yaml.Node `json:"renderPin,omitempty"`
	// Baseline names a file of existing findings that you accept, so that only new findings fail a run.
	Baseline string `json:"baseline,omitempty"`
	// IgnorePaths lists the files to skip, as globs. A matching file is still read if a chart, kustomization,
	// HelmRelease or Application needs it.
	IgnorePaths []string `json:"ignorePaths,omitempty"`
	// Ignore lists the findings that you suppress, each with its rule and your reason. An entry with `actions`
	// is a standing permission, such as for one pool to scale down.
	Ignore []suppress.Ignore `json:"ignore,omitempty"`
}

// Base is the state that a change is compared with: inline objects, or files relative to the settings.
type Base struct {
	Objects []*yaml.Node `json:"objects,omitempty"`
	Files   []string     `json:"files,omitempty"`
}

// GatesScaleDown returns GateScaleDown, whose default is true.
func (s *Settings) GatesScaleDown() bool { return s.GateScaleDown == nil || *s.GateScaleDown }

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
