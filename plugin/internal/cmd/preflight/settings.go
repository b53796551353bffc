package preflight

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// The repository's settings can at most tighten a Job, or a commit could switch off its own check. So `preflight init`
// copies the gate's limits and the permissions into the Job's flags, and names the settings that it does not copy.

// copiedSettings has the flag for each setting that the Job gets.
var copiedSettings = map[string]string{
	"gateScaleDown": "gate-scale-down",
	"maxMachines":   "max-machines",
	"maxMinorSkew":  "max-minor-skew",
	"profile":       "profile",
	"featureGates":  "feature-gates",
	"machineKinds":  "machine-kinds",
}

// optInSettings have a flag too, but the user must ask for it. A cluster causes warnings and notes that CI
// never sees, so failOn and requireComplete could block every sync. The others open the Job's network, exempt
// changes from it, or need a file.
var optInSettings = map[string]string{
	"failOn":          "fail-on",
	"requireComplete": "require-complete",
	"fetch":           "fetch",
	"fetchAllow":      "fetch-allow",
	"unrelated":       "unrelated",
	"baseline":        "baseline",
}

// needlessSettings make no difference to the Job. It always requires approvals, finds them itself, and gets the
// base, schemas and variables from the cluster. The last line is for other commands.
var needlessSettings = []string{
	"noRollout", "requireApproval", "approvalsDir", "base", "crds", "lookup", "set", "setFrom", "releases",
	"checks", "emit", "stamp", "prune", "renderPin",
}

const (
	mountAdvice      = "mount a settings file into the pod, and pass -- --config PATH to preflight init"
	regenerateAdvice = "repeat preflight init with --overwrite, and push the new Job and its role"
	permissionAdvice = "write permissions under ignore in your settings, from which preflight init copies them"
)

// settingsForJob returns the arguments that give the Job the limits and permissions of the settings, and a warning
// for each other setting that it will lack. job has the flags after --, which take precedence. mayDownload reports
// whether the Job could have anything to download.
func settingsForJob(loaded *config.Loaded, job *pflag.FlagSet, mayDownload func() bool) (args, warnings []string) {
	permissions := loaded.Permissions()
	for _, row := range loaded.Effective() {
		flag := cmp.Or(copiedSettings[row.Name], optInSettings[row.Name])
		switch {
		case row.Origin == "default", slices.Contains(needlessSettings, row.Name), job.Changed(flag):
		case (row.Name == "fetch" || row.Name == "fetchAllow") && !mayDownload():
		case row.Name == "featureGates":
			args = append(args, "--"+flag+"="+loaded.Gates())
		case row.Name == "machineKinds":
			args = append(args, "--"+flag+"="+strings.Join(loaded.MachineKinds, ","))
		case copiedSettings[row.Name] != "":
			args = append(args, strings.TrimSuffix(fmt.Sprintf("--%s=%v", flag, row.Value), "=true"))
		case row.Value == false: // That is the Job's default.
		case job.Changed("config"): // The Job has a settings file of its own.
		case row.Name == "ignore" && len(permissions) == len(loaded.Ignore):
		case row.Name == "ignore" && len(permissions) > 0:
			warnings = append(warnings, "Warning: the Job does not get the setting ignore, except for its entries with actions. To use the others there, "+mountAdvice+".")
		case job.Lookup(flag) != nil:
			warnings = append(warnings, fmt.Sprintf("Warning: the Job does not get the setting %s. To use it there, add --%s after --.", row.Name, flag))
		default:
			warnings = append(warnings, fmt.Sprintf("Warning: the Job does not get the setting %s. To use it there, %s.", row.Name, mountAdvice))
		}
	}
	for _, permission := range permissions {
		args = append(args, config.PermissionFlag+config.FormatPermission(permission))
	}
	return args, warnings
}

// missingKindNotes names the machineKinds of a revision that the Job lacks, and that its role may not read.
func missingKindNotes(ofRevision, ofJob []string) []model.NotEvaluated {
	return lists.FilterMap(ofRevision, func(kind string) (model.NotEvaluated, bool) {
		because := "the Job lacks " + kind + " of the setting machineKinds"
		return model.NotEvaluated{ID: evidence.PreflightSettings, Because: because, How: regenerateAdvice}, !slices.Contains(ofJob, kind)
	})
}

// customKindNotes is for a Job that cannot see the revision's settings, whose machineKinds may list these kinds.
func customKindNotes(customKinds []string) []model.NotEvaluated {
	if len(customKinds) == 0 {
		return nil
	}
	const maxListed = 5
	return []model.NotEvaluated{{
		ID:      evidence.CustomKinds,
		Because: "the Job lacks the setting machineKinds, so it does not know whether machines are created from " + lists.JoinAtMost(customKinds, maxListed),
		How:     "if your settings list such a kind, " + regenerateAdvice,
	}}
}

// parseMachineKinds accepts only the full names of custom resources, because the Job's role must read them. It may
// read no built-in kind, and no kind such as ManifestWork, which may embed Secrets.
func parseMachineKinds(names []string) ([]model.GroupKind, error) {
	var parsed []model.GroupKind
	for _, name := range names {
		kind := kinds.ParseKind(name)
		gk := model.GroupKind{Group: kind.Group, Kind: kind.Kind}
		if len(validation.IsDNS1035Label(strings.ToLower(gk.Kind))) > 0 || !isCustomGroup(gk.Group) || manifest.IsWrapper(gk) {
			return nil, fmt.Errorf("machineKinds %q: name a custom resource of your own as Kind.group, or give the Job other kinds with -- --machine-kinds", name)
		}
		parsed = append(parsed, gk)
	}
	return parsed, nil
}
