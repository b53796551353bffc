package provider

import (
	_ "embed" // for links.yaml
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Link leads from a provider's object to the object behind it, such as the host of a machine. If
// neither Ref nor Owned is set, both objects have the same name.
type Link struct {
	// From is a kind, and To is KIND.GROUP.
	From string `json:"from"`
	To   string `json:"to"`
	// Ref is the field that names the object: a map with name and namespace, or NAMESPACE/NAME.
	Ref []string `json:"ref"`
	// Owned objects are found by their owner references.
	Owned bool `json:"owned"`
}

// Target is the group and kind that the link leads to.
func (l Link) Target() (group, kind string) {
	kind, group, _ = strings.Cut(l.To, ".")
	return group, kind
}

//go:embed links.yaml
var linksFile []byte

// Links lists the links of all providers. Callers must not modify it.
func Links() []Link { return statusFacts().Links }

// BareMetal reports whether the instance of an infrastructure machine, or of its template, is a physical host.
func BareMetal(kind string) bool {
	return slices.Contains(statusFacts().BareMetal, strings.TrimSuffix(kind, "Template"))
}

// IsProviderHook reports whether a deletion hook is one that a provider sets and removes itself.
func IsProviderHook(name string) bool { return slices.Contains(statusFacts().ProviderHooks, name) }

// IsRoutineError reports whether a condition type or errorType reports normal provisioning as an error.
func IsRoutineError(typ string) bool { return slices.Contains(statusFacts().RoutineErrors, typ) }

// IsRefusableActivity reports whether a condition type describes an activity, and is False with a
// message only if that activity could not start.
func IsRefusableActivity(typ string) bool {
	return slices.Contains(statusFacts().RefusableActivities, typ)
}

// IsInstanceFailure reports whether a provider gives this condition reason the severity Error.
func IsInstanceFailure(reason string) bool {
	return slices.Contains(statusFacts().InstanceFailures, reason)
}

// IsLostInstance reports whether a reason means that an instance was stopped or deleted at the provider.
func IsLostInstance(reason string) bool { return slices.Contains(statusFacts().LostInstances, reason) }

// IsTerminalReason reports whether the provider never retries an infrastructure machine with this
// condition reason.
func IsTerminalReason(kind, reason string) bool {
	return slices.Contains(statusFacts().TerminalReasons[strings.TrimSuffix(kind, "Template")], reason)
}

// IsPoolFailure reports whether a reason of a MachinePool is a failure, whatever its severity.
func IsPoolFailure(reason string) bool { return slices.Contains(statusFacts().PoolFailures, reason) }

// IsPrerequisiteCondition reports whether an object's other conditions wait for a condition of this type.
func IsPrerequisiteCondition(typ string) bool {
	return slices.Contains(statusFacts().FirstConditions, typ)
}

// IsBootCondition reports whether a condition type of an infrastructure machine is about the boot of its host.
func IsBootCondition(typ string) bool { return slices.Contains(statusFacts().BootConditions, typ) }

// BootLead returns how long an instance of a kind may have been running before it is reported as ready.
func BootLead(kind string) time.Duration {
	return time.Duration(statusFacts().BootLeadMinutes[kind]) * time.Minute
}

// DefaultDeployment returns NAMESPACE/NAME of the controller of a kind, or "" if that is not known.
func DefaultDeployment(kind string) string {
	for _, c := range statusFacts().DefaultDeployments {
		if matchesAny(c.Kinds, kind) {
			return c.Deployment
		}
	}
	return ""
}

type defaultDeployment struct {
	Kinds      []string `json:"kinds"`
	Deployment string   `json:"deployment"`
}

// StatusValue is a value of a field directly below status.
type StatusValue struct {
	Field string `json:"field"`
	Value string `json:"value"`
}

// UpdatingStates lists the values with which providers say that they update a pool. Callers must not modify it.
func UpdatingStates() []StatusValue { return statusFacts().UpdatingStates }

// UpdateCondition returns the type of the condition that changes when an update of a kind of machine pool begins
// or ends, or "" if there is none.
func UpdateCondition(kind string) string { return statusFacts().UpdateConditions[kind] }

// AwaitedControlPlaneCondition returns the type of the control plane's condition that shows an update during which
// the cloud refuses to update a kind of machine pool, or "" if it does not refuse.
func AwaitedControlPlaneCondition(kind string) string { return statusFacts().AwaitControlPlane[kind] }

// UpdateBehindError returns the type of the condition that is True during an update that can cause a control plane's
// error with this reason, or "" if there is none.
func UpdateBehindError(reason string) string { return statusFacts().ErrorsOfUpdates[reason] }

// BlocksDuringUpdate reports whether the controller of a kind of machine pool writes nothing until an update ends.
func BlocksDuringUpdate(kind string) bool {
	_, blocks := statusFacts().BlockDuringUpdates[kind]
	return blocks
}

// IsErrorOfBlockingUpdate reports whether the message of a machine pool's error is one that a running update causes.
func IsErrorOfBlockingUpdate(kind, message string) bool {
	return slices.ContainsFunc(statusFacts().BlockDuringUpdates[kind], func(p *regexp.Regexp) bool { return p.MatchString(message) })
}

// IsHarmlessCondition reports whether a provider's condition says nothing about health.
func IsHarmlessCondition(typ, reason string) bool {
	return anyPatternMatches(statusFacts().HarmlessConditions, typ, reason)
}

// IsHarmlessEvent reports whether the message of a Warning Event reports no problem.
func IsHarmlessEvent(message string) bool {
	return slices.Contains(statusFacts().HarmlessEvents, message)
}

// IsPastRecord reports whether an object with this status.phase only records something that is over.
func IsPastRecord(kind, phase string) bool {
	current, keepsRecords := statusFacts().CurrentPhases[kind]
	return keepsRecords && !slices.Contains(current, phase)
}

// AnnouncesAbsentMachines reports whether a kind of machine pool makes Cluster API count Machines that never exist.
func AnnouncesAbsentMachines(kind string) bool {
	return slices.Contains(statusFacts().AnnounceAbsentMachines, kind)
}

// conditionPattern without a Reason matches every condition of its type.
type conditionPattern struct {
	Type   string `json:"type"`
	Reason string `json:"reason"`
}

func (p conditionPattern) matches(typ, reason string) bool {
	return p.Type == typ && (p.Reason == "" || p.Reason == reason)
}

func anyPatternMatches(patterns []conditionPattern, typ, reason string) bool {
	return slices.ContainsFunc(patterns, func(p conditionPattern) bool { return p.matches(typ, reason) })
}

// statusFile is links.yaml, which says how to interpret the status of providers' objects.
type statusFile struct {
	Links               []Link                      `json:"links"`
	BareMetal           []string                    `json:"bareMetal"`
	ProviderHooks       []string                    `json:"providerHooks"`
	RoutineErrors       []string                    `json:"routineErrors"`
	RefusableActivities []string                    `json:"refusableActivities"`
	UpdatingStates      []StatusValue               `json:"updatingStates"`
	UpdateConditions    map[string]string           `json:"updateConditions"`
	AwaitControlPlane   map[string]string           `json:"awaitControlPlane"`
	ErrorsOfUpdates     map[string]string           `json:"errorsOfUpdates"`
	BlockDuringUpdates  map[string][]*regexp.Regexp `json:"blockDuringUpdates"`
	InstanceFailures    []string                    `json:"instanceFailures"`
	LostInstances       []string                    `json:"lostInstances"`
	TerminalReasons     map[string][]string         `json:"terminalReasons"`
	PoolFailures        []string                    `json:"poolFailures"`
	FirstConditions     []string                    `json:"firstConditions"`
	BootConditions      []string                    `json:"bootConditions"`
	BootLeadMinutes     map[string]int              `json:"bootLeadMinutes"`
	DefaultDeployments  []defaultDeployment         `json:"defaultDeployments"`
	HarmlessConditions  []conditionPattern          `json:"harmlessConditions"`
	HarmlessEvents      []string                    `json:"harmlessEvents"`
	CurrentPhases       map[string][]string         `json:"currentPhases"`
	Applies             applyFacts                  `json:"applies"`

	AnnounceAbsentMachines []string `json:"announceAbsentMachines"`
}

var statusFacts = sync.OnceValue(func() statusFile {
	var out statusFile
	if err := yaml.UnmarshalStrict(linksFile, &out); err != nil {
		panic(err) // the file is embedded, and the tests load it
	}
	return embedded.MustHaveEntries("links.yaml", out)
})
