package provider

import (
	_ "embed" // for links.yaml
	"slices"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/yaml"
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

// OwnHook reports whether a deletion hook is one that a provider sets and removes itself.
func OwnHook(name string) bool { return slices.Contains(statusFacts().ProviderHooks, name) }

// RoutineError reports whether a condition type or errorType reports normal provisioning as an error.
func RoutineError(typ string) bool { return slices.Contains(statusFacts().RoutineErrors, typ) }

// RefusableActivity reports whether a condition type is False with a message only if its activity could not start.
func RefusableActivity(typ string) bool {
	return slices.Contains(statusFacts().RefusableActivities, typ)
}

// IsInstanceFailure reports whether a provider gives this condition reason the severity Error.
func InstanceFailure(reason string) bool {
	return slices.Contains(statusFacts().InstanceFailures, reason)
}

// LostInstance reports whether a reason means that an instance was stopped or deleted at the provider.
func LostInstance(reason string) bool { return slices.Contains(statusFacts().LostInstances, reason) }

// IsTerminalReason reports whether the provider never retries an infrastructure machine with this
// condition reason.
func TerminalReason(kind, reason string) bool {
	return slices.Contains(statusFacts().TerminalReasons[strings.TrimSuffix(kind, "Template")], reason)
}

// PoolFailure reports whether a reason of a MachinePool is a failure, whatever its severity.
func PoolFailure(reason string) bool { return slices.Contains(statusFacts().PoolFailures, reason) }

// FirstCondition reports whether the other conditions of an object only wait for one of this type.
func FirstCondition(typ string) bool { return slices.Contains(statusFacts().FirstConditions, typ) }

// BootCondition reports whether a condition type of an infrastructure machine is about the boot of its host.
func BootCondition(typ string) bool { return slices.Contains(statusFacts().BootConditions, typ) }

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

// HarmlessCondition reports whether a provider's condition says nothing about health.
func HarmlessCondition(typ, reason string) bool {
	return slices.ContainsFunc(statusFacts().HarmlessConditions, func(c harmlessCondition) bool {
		return c.Type == typ && (c.Reason == "" || c.Reason == reason)
	})
}

type harmlessCondition struct {
	Type   string `json:"type"`
	Reason string `json:"reason"`
}

// statusFile is links.yaml, which says how to interpret the status of providers' objects.
type statusFile struct {
	Links               []Link              `json:"links"`
	BareMetal           []string            `json:"bareMetal"`
	ProviderHooks       []string            `json:"providerHooks"`
	RoutineErrors       []string            `json:"routineErrors"`
	RefusableActivities []string            `json:"refusableActivities"`
	UpdatingStates      []StatusValue       `json:"updatingStates"`
	InstanceFailures    []string            `json:"instanceFailures"`
	LostInstances       []string            `json:"lostInstances"`
	TerminalReasons     map[string][]string `json:"terminalReasons"`
	PoolFailures        []string            `json:"poolFailures"`
	FirstConditions     []string            `json:"firstConditions"`
	BootConditions      []string            `json:"bootConditions"`
	BootLeadMinutes     map[string]int      `json:"bootLeadMinutes"`
	DefaultDeployments  []defaultDeployment `json:"defaultDeployments"`
	HarmlessConditions  []harmlessCondition `json:"harmlessConditions"`
}

var statusFacts = sync.OnceValue(func() statusFile {
	var out statusFile
	if err := yaml.UnmarshalStrict(linksFile, &out); err != nil {
		panic(err) // the file is embedded, and the tests load it
	}
	return out
})
