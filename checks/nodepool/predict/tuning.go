package predict

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// tuning is the part of spec.tuningConfig that the Node Tuning Operator turns into a
// MachineConfig. TuneD applies the rest to running nodes. The strings are only compared with those of
// another tuning, so their format does not matter.
type tuning struct {
	// bootSettings has kernel arguments and PerformanceProfiles.
	bootSettings []string
	// selectionRules holds what decides which kernel arguments apply: includes, variables and
	// recommendations.
	selectionRules []string
	// usesUnknownProfile is true if a profile that the input lacks may add kernel arguments.
	usesUnknownProfile bool
}

// profilesWithoutKernelArguments ship with the operator and set no kernel arguments.
var profilesWithoutKernelArguments = []string{"openshift", "openshift-node", "openshift-control-plane"}

// tuningConfigsRoll returns whether the change of spec.tuningConfig rolls the nodes. A new line in a
// profile's [bootloader] section does, and one in [sysctl] does not. If only the choice of profiles changes,
// other kernel arguments may apply, which cannot be decided without TuneD.
func (p *pool) tuningConfigsRoll() nodepool.Answer {
	before := readTuning(p.stateBefore())
	now := readTuning(p.stateAfter())
	mayHaveUnseenArguments := before.usesUnknownProfile || now.usesUnknownProfile
	switch {
	case !slices.Equal(before.bootSettings, now.bootSettings):
		return nodepool.Yes
	case slices.Equal(before.selectionRules, now.selectionRules):
		return nodepool.No
	case len(now.bootSettings) > 0 || mayHaveUnseenArguments:
		return nodepool.Unknown
	}
	return nodepool.No
}

func readTuning(s poolState) tuning {
	docs, complete := s.documents(tuningConfigs)
	t := tuning{usesUnknownProfile: !complete}
	definedProfiles := slices.Clone(profilesWithoutKernelArguments)
	usedProfiles := []string(nil)
	for _, d := range docs {
		spec := d.section("spec")
		switch d.kind() {
		case "PerformanceProfile":
			delete(spec, "machineConfigPoolSelector")
			t.bootSettings = append(t.bootSettings, d.text("metadata", "name")+model.PlainJSON(spec))
			t.selectionRules = append(t.selectionRules, model.PlainJSON(d.section("metadata", "annotations")))
		case "Tuned":
			for _, profile := range listEntries(spec["profile"]) {
				definedProfiles = append(definedProfiles, profile.text("name"))
				usedProfiles = append(usedProfiles, t.readProfile(profile.text("name"), profile.text("data"))...)
			}
			for _, r := range listEntries(spec["recommend"]) {
				usedProfiles = append(usedProfiles, r.text("profile"))
				t.selectionRules = append(t.selectionRules, model.PlainJSON(r.data))
			}
		default:
			t.selectionRules = append(t.selectionRules, d.raw) // any edit of it may matter
		}
	}

	t.usesUnknownProfile = t.usesUnknownProfile || slices.ContainsFunc(usedProfiles, func(name string) bool { return !slices.Contains(definedProfiles, strings.TrimSpace(name)) })
	slices.Sort(t.bootSettings)
	slices.Sort(t.selectionRules)
	return t
}

func listEntries(list any) []document {
	items, _ := list.([]any)
	return lists.Map(items, func(item any) document {
		data, _ := item.(map[string]any)
		return document{data: data}
	})
}

// readProfile adds the boot settings in the INI text of a TuneD profile to t, and returns the profiles
// that it includes.
func (t *tuning) readProfile(name, text string) (includes []string) {
	sections, includes := parseTunedProfile(text)
	for section, lines := range sections {
		if section == "bootloader" || slices.Contains(lines, "type=bootloader") {
			t.bootSettings = append(t.bootSettings, strings.Join(lines, "\n"))
			t.selectionRules = append(t.selectionRules, name+model.PlainJSON(lines)) // arguments may move to another profile
		}
	}

	t.selectionRules = append(t.selectionRules, name+model.PlainJSON(includes)+model.PlainJSON(sections["variables"]))
	return includes
}

// parseTunedProfile returns the "key=value" lines of each INI section, and the included profiles:
//
//	[main]
//	include=openshift-node
//	[bootloader]
//	cmdline=hugepages=50
func parseTunedProfile(text string) (sections map[string][]string, includes []string) {
	sections = map[string][]string{}
	current := ""
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		isComment := strings.HasPrefix(line, "#") || strings.HasPrefix(line, ";")
		switch key, value, _ := strings.Cut(line, "="); {
		case line == "" || isComment:
		case line[0] == '[':
			current, _, _ = strings.Cut(line[1:], "]")
		case current == "main" && strings.TrimSpace(key) == "include":
			includes = append(includes, strings.Split(value, ",")...)
		default:
			sections[current] = append(sections[current], strings.TrimSpace(key)+"="+strings.TrimSpace(value))
		}
	}
	return sections, includes
}
