package preflight

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evidence"
)

// The repository's settings can at most tighten a Job, or a commit could switch off its own check. So `preflight init`
// copies the gate's limits into the Job's flags, and names the settings that it does not copy.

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

const mountAdvice = "mount a settings file into the pod, and pass -- --config PATH to preflight init"

// settingsForJob returns the arguments that give the Job the limits of the settings, and a warning for each
// other setting that it will lack. job has the flags after --, which take precedence. mayDownload reports
// whether the Job could have anything to download.
func settingsForJob(loaded *config.Loaded, job *pflag.FlagSet, mayDownload func() bool) (args, warnings []string) {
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
		case job.Lookup(flag) != nil:
			warnings = append(warnings, fmt.Sprintf("Warning: the Job does not get the setting %s. To use it there, add --%s after --.", row.Name, flag))
		default:
			warnings = append(warnings, fmt.Sprintf("Warning: the Job does not get the setting %s. To use it there, %s.", row.Name, mountAdvice))
		}
	}
	return args, warnings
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
		How:     "if your settings list such a kind, repeat preflight init with --overwrite, and push the new Job and its role",
	}}
}

// groupsOfMachineKinds returns the API groups that the Job must read to compare the objects of these kinds. It leaves
// out those without a dot, which are built in.
func groupsOfMachineKinds(names []string) []string {
	return lists.FilterMap(names, func(name string) (string, bool) {
		group := kinds.ParseKind(name).Group
		return group, strings.Contains(group, ".") && !kinds.IsMachineAPIGroup(group)
	})
}
