package predict

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// tuning is the part of spec.tuningConfig that the Node Tuning Operator turns into a
// MachineConfig. TuneD applies the rest to running nodes.
type tuning struct {
	// boot holds kernel arguments and PerformanceProfiles.
	boot []string
	// selection holds what decides which kernel arguments apply: includes, variables and
	// recommendations.
	selection []string
	// external is true when a profile that is not at hand may bring kernel arguments.
	external bool
}

// plainProfiles ship with the operator and set no kernel arguments.
var plainProfiles = []string{"openshift", "openshift-node", "openshift-control-plane"}

// tuningVerdict compares the tuning of both sides.
func (p *pool) tuningVerdict() nodepool.Answer {
	before := readTuning(p.previous())
	now := readTuning(p.desired())
	external := before.external || now.external
	switch {
	case !slices.Equal(before.boot, now.boot):
		return nodepool.Yes
	case slices.Equal(before.selection, now.selection):
		return nodepool.No
	case len(now.boot) > 0 || external:
		return nodepool.Unknown
	}
	return nodepool.No
}

func readTuning(s state) tuning {
	docs, complete := s.documents(tuningConfigs)
	t := tuning{external: !complete}
	defined := slices.Clone(plainProfiles)
	used := []string(nil)
	for _, d := range docs {
		spec := d.section("spec")
		switch d.kind() {
		case "PerformanceProfile":
			delete(spec, "machineConfigPoolSelector")
			t.boot = append(t.boot, d.text("metadata", "name")+canonical(spec))
			t.selection = append(t.selection, canonical(d.section("metadata", "annotations")))
		case "Tuned":
			for _, profile := range entries(spec["profile"]) {
				defined = append(defined, profile.text("name"))
				used = append(used, t.readProfile(profile.text("name"), profile.text("data"))...)
			}
			for _, r := range entries(spec["recommend"]) {
				used = append(used, r.text("profile"))
				t.selection = append(t.selection, canonical(r.data))
			}
		default:
			t.selection = append(t.selection, d.raw)
		}
	}

	t.external = t.external || slices.ContainsFunc(used, func(name string) bool { return !slices.Contains(defined, strings.TrimSpace(name)) })
	slices.Sort(t.boot)
	slices.Sort(t.selection)
	return t
}

func entries(list any) []document {
	items, _ := list.([]any)
	return lists.Map(items, func(item any) document {
		data, _ := item.(map[string]any)
		return document{data: data}
	})
}

// readProfile goes through the INI text of a TuneD profile and returns its includes.
func (t *tuning) readProfile(name, text string) (includes []string) {
	sections := map[string][]string{}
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

	for section, lines := range sections {
		if section == "bootloader" || slices.Contains(lines, "type=bootloader") {
			t.boot = append(t.boot, strings.Join(lines, "\n"))
			t.selection = append(t.selection, name+canonical(lines))
		}
	}

	t.selection = append(t.selection, name+canonical(includes)+canonical(sections["variables"]))
	return includes
}
