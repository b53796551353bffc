package kubelet

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Objections are the grounds on which Cluster API calls machines outdated. Since v1.14 it compares the
// version of a kubelet as text, so a healthy pool on EKS or k0s reports a rollout for ever:
//
//	spec:   {version: v1.35.3}
//	status:
//	  nodeInfo: {kubeletVersion: v1.35.3-eks-4f2a9c1}
//	  conditions: [{type: UpToDate, status: "False", reason: Updating}]
//
// Reasons and fields decide. A message only stands in for those that the input lacks, because releases reword it.
type Objections struct {
	// Spelling is a kubelet that Compare accepts, although its version differs as text.
	Spelling bool
	// WrongVersion is a kubelet that Compare does not accept.
	WrongVersion bool
	// Spec is a difference from the pool's spec, or an update in place. A rollout ends either.
	Spec bool
	// Unrecognized is a message in words that we do not know, which may mean any of the others.
	Unrecognized bool
}

// OnlySpelling reports whether the machines are up to date, although Cluster API says otherwise.
func (o Objections) OnlySpelling() bool { return o == Objections{Spelling: true} }

// MayBeOnlySpelling reports whether an unrecognized message leaves that open.
func (o Objections) MayBeOnlySpelling() bool { return o.Unrecognized && !o.needWork() }

// ConcernKubelet reports whether a machine counts as outdated only because of its kubelet's version.
func (o Objections) ConcernKubelet() bool { return o.Spelling || o.WrongVersion }

func (o Objections) needWork() bool { return o.Spec || o.WrongVersion }

func (o Objections) plus(other Objections) Objections {
	return Objections{
		Spelling:     o.Spelling || other.Spelling,
		WrongVersion: o.WrongVersion || other.WrongVersion,
		Spec:         o.Spec || other.Spec,
		Unrecognized: o.Unrecognized || other.Unrecognized,
	}
}

// updateInProgressAnnotation marks an update in place a moment before the condition Updating does.
const updateInProgressAnnotation = "in-place-updates.internal.cluster.x-k8s.io/update-in-progress"

// ObjectionsToMachine says why a Machine's condition UpToDate is False. They are zero if it is not.
func ObjectionsToMachine(machine *model.Object) Objections {
	all := conditions.Of(machine)
	upToDate := all.Get("UpToDate")
	if !upToDate.False() {
		return Objections{}
	}

	_, updateBegins := machine.Annotation(updateInProgressAnnotation)
	running, _ := OfMachine(machine)
	requested := machine.Find("spec", "version").Text()
	switch {
	case upToDate.Reason == "NotUpToDate", updateBegins, all.Get("Updating").True(), running != "" && running == requested:
		return Objections{Spec: true}
	case upToDate.Reason == "Updating" && running != "":
		// Cluster API gives this reason only to a Machine that has its pool's spec.
		return objectionToKubelet(running, requested)
	}
	return objectionsInMessage(upToDate.Message)
}

// ObjectionsToPool says why a pool or MachineSet reports outdated machines. They are zero if it reports none.
// machines are those of its Machines that the input has.
func ObjectionsToPool(pool *model.Object, machines []*model.Object) Objections {
	summary := conditions.Of(pool).Get("MachinesUpToDate", "RollingOut")
	if !conditions.IsAbnormal(summary) {
		return Objections{}
	}

	var ofMachines Objections
	for _, m := range machines {
		ofMachines = ofMachines.plus(ObjectionsToMachine(m))
	}
	counted, _ := pool.Find("status", "replicas").Int()
	machinesTellAll := len(machines) >= counted && ofMachines != Objections{} && !ofMachines.Unrecognized
	if machinesTellAll {
		return ofMachines
	}

	ofPool := objectionsInMessage(summary.Message)
	if ofPool.Unrecognized && versionsRuleOutSpelling(pool) {
		ofPool.Unrecognized, ofPool.Spec = false, true
	}
	ofMachines.Unrecognized = false // The pool's message covers those Machines too.
	return ofPool.plus(ofMachines)
}

// IsOutdatedSummary reports whether a condition of a pool only repeats that its Machines are outdated.
func IsOutdatedSummary(c conditions.Condition) bool {
	if c.Type == "RollingOut" {
		return c.True() && !slices.Contains([]string{"RolloutBlocked", "WaitingForRolloutDecision", "InternalError"}, c.Reason)
	}
	return c.Type == "MachinesUpToDate" && c.False()
}

func objectionToKubelet(running, requested string) Objections {
	if Compare(running, requested) == AsRequested {
		return Objections{Spelling: true}
	}
	return Objections{WrongVersion: true}
}

// versionsRuleOutSpelling reads the kubelets' versions in status.versions. Spelling cannot be the whole story if
// all of them equal the pool's version as text, or if one is really another version.
func versionsRuleOutSpelling(pool *model.Object) bool {
	requested := cmp.Or(pool.Find("spec", "template", "spec", "version").Text(), pool.Find("spec", "version").Text())
	entries := pool.Find("status", "versions").Items()
	differsAsText := func(entry model.Value) bool { return entry.Find("version").Text() != requested }
	isWrong := func(entry model.Value) bool { return Compare(entry.Find("version").Text(), requested) != AsRequested }
	return len(entries) > 0 && (!slices.ContainsFunc(entries, differsAsText) || slices.ContainsFunc(entries, isWrong))
}

// These are the lines of the conditions from Cluster API v1.9 to v1.15.1.
var (
	kubeletLine = regexp.MustCompile(`^\* (?:Node\.status\.nodeInfo\.kubeletVersion|Machine\.status\.version) (\S+), (\S+) required$`)
	specLine    = regexp.MustCompile(`\* ((Version|Failure domain|spec\.bootstrap\.dataSecretName) \S*, \S* required|\w+ is not up-to-date|` +
		`\w+ spec\.rolloutAfter expired|Certificates will expire soon|In-place update in progress)`)
	// A neutral line is a heading, or says why a rollout waits, but not why there is one.
	neutralLine = regexp.MustCompile(`^(Rolling out \d+ not up-to-date replicas?:?|\* Machines? [^:]+:|\* (Waiting for|Blocked because) .*)$`)
)

// objectionsInMessage reads a message such as:
//
//	Rolling out 2 not up-to-date replicas:
//	* Machine.status.version v1.35.3-eks-4f2a9c1, v1.35.3 required
func objectionsInMessage(message string) Objections {
	if message == "" {
		return Objections{Spec: true} // Every release that compares kubelets gives a message.
	}

	var found Objections
	for line := range strings.Lines(message) {
		line = strings.TrimSpace(line)
		switch versions := kubeletLine.FindStringSubmatch(line); {
		case versions != nil:
			found = found.plus(objectionToKubelet(versions[1], versions[2]))
		case specLine.MatchString(line):
			found.Spec = true
		case !neutralLine.MatchString(line):
			found.Unrecognized = true
		}
	}
	return cmp.Or(found, Objections{Unrecognized: true})
}
