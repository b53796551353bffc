package topology

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Profile selects the version of Cluster API's rules for pins, which are worker pools' own versions.
type Profile string

// The profiles. The proposal about worker pins is provisional: what it becomes is not certain.
const (
	// CAEP is the text of the proposal.
	CAEP Profile = "caep"
	// DraftImpl is the newest draft of the implementation.
	DraftImpl Profile = "draft-impl"
	// Released has no pins: only the rules in force today.
	Released Profile = "released"
)

// Profiles lists the profiles, the default first.
func Profiles() []string { return []string{string(CAEP), string(DraftImpl), string(Released)} }

// ParseProfile reads a profile by name.
func ParseProfile(s string) (Profile, error) {
	if !slices.Contains(Profiles(), s) {
		return "", fmt.Errorf("unknown profile %q: use one of %s", s, strings.Join(Profiles(), ", "))
	}
	return Profile(s), nil
}

// Feature gates that rules ask for.
const (
	PinningGate   = "ClusterTopologyWorkerVersionPinning"
	TopologyGate  = "ClusterTopology"
	PreflightGate = "MachineSetPreflightChecks"
)

// knownGates lists the gates of Cluster API up to v1.15, so that typos are noticed and a controller's whole flag
// can be passed.
var knownGates = []string{
	PinningGate, TopologyGate, PreflightGate,
	"AllAlpha", "AllBeta", "ClusterClassInlineTemplates", "ClusterResourceSet", "InPlaceUpdates", "KubeadmBootstrapFormatIgnition", "MachinePool",
	"MachineTaintPropagation", "MachineWaitForVolumeDetachConsiderVolumeAttachments", "PriorityQueue", "ReconcilerRateLimiting", "RuntimeSDK",
}

// Gates holds the feature gates that are known, by name.
type Gates map[string]bool

// ParseGates reads "Name=true,Other=false". It accepts a gate that a newer release may have, but no misspelling.
func ParseGates(s string) (Gates, error) {
	gates := Gates{}
	for pair := range strings.SplitSeq(s, ",") {
		if strings.TrimSpace(pair) == "" {
			continue
		}
		name, value, _ := strings.Cut(strings.TrimSpace(pair), "=")
		if err := checkGateName(name); err != nil {
			return nil, err
		}
		on, err := strconv.ParseBool(value)
		if err != nil {
			return nil, fmt.Errorf("feature gate %s=%q: use %[1]s=true or %[1]s=false", name, value)
		}
		gates[name] = on
	}
	return gates, nil
}

var gateNamePattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]*$`)

func checkGateName(name string) error {
	if slices.Contains(knownGates, name) {
		return nil
	}
	lowerCase := lists.Map(knownGates, strings.ToLower)
	if meant, misspelt := model.ClosestWord(strings.ToLower(name), lowerCase); misspelt {
		return fmt.Errorf("unknown feature gate %q: write %s if you meant that", name, knownGates[slices.Index(lowerCase, meant)])
	}
	if !gateNamePattern.MatchString(name) {
		return fmt.Errorf("unknown feature gate %q: Cluster API has %s", name, strings.Join(knownGates, ", "))
	}
	return nil
}

// Warnings has a sentence for each gate that is not known.
func (g Gates) Warnings() []string {
	return lists.FilterMap(slices.Sorted(maps.Keys(g)), func(name string) (string, bool) {
		warning := "the plugin does not know the feature gate " + name + ", and ignores it: check that it does not change which edits replace machines"
		return warning, !slices.Contains(knownGates, name)
	})
}

// state returns whether a gate is on, if that is known. PinningGate is alpha. TopologyGate is alpha up to
// v1.14 and beta from v1.15 on, so only AllAlpha and AllBeta together decide it.
func (g Gates) state(name string) (on, known bool) {
	if on, known = g[name]; known {
		return on, true
	}
	on, known = g["AllAlpha"]
	if name == TopologyGate {
		beta, betaKnown := g["AllBeta"]
		return on, known && betaKnown && on == beta
	}
	return on, known && name != PreflightGate
}

// isOff reports whether a gate is known to be off.
func (g Gates) isOff(name string) bool {
	on, known := g.state(name)
	return known && !on
}

// DecidesPins reports whether the gates name PinningGate, or switch it off. AllAlpha=true does not show that
// a build has that gate.
func (g Gates) DecidesPins() bool {
	_, named := g[PinningGate]
	return named || g.isOff(PinningGate)
}

// Settings are what the user decides.
type Settings struct {
	Profile Profile
	Gates   Gates
	// DoubtsPins is true if no pool may be taken to stay at its pin. The rules of the profile still run.
	DoubtsPins bool
	// MaxMinorSkew is an organisation's own limit of minors between a pin and the
	// topology version, nil for none.
	MaxMinorSkew *int
}
