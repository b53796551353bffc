package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// These are other variables of the admission policy, which cel.go defines.
const (
	varIsUpdate             = "variables.updates"   // whether there is an old Cluster with a topology
	varOldPins              = "variables.persisted" // the result of celOldPins
	varPinnedEntries        = "variables.pinned"    // those of celEntries that have a new or an old pin
	varTooManyPins          = "variables.tooMany"   // whether those are more than MostPinned
	varOldTopologyMinor     = "variables.fromMinor"
	varControlPlaneVersions = "variables.ceilings" // the new, the old and the running ones
)

// celPoolRecords returns the CEL source of the admission policy's variable "pools". It has a record for
// each worker pool that pins its version before or after the write:
//
//	id               "MachineDeployment/md-0"
//	set, text        whether the version field is set, and its text
//	pin, old         the new and the old pin, empty if absent or invalid
//	kept             whether the pool existed in the old Cluster
//	keeper           the annotations that defer or hold the pool's upgrade, if any
//	above            whether the pin is above a version of the control plane
//	down             whether the pin is below the old pin
//	minor, oldMinor  celMinor of both pins, which is -1 for no pin
//	lowest           the lowest minor that the pool has during the change
func celPoolRecords(profile Profile) string {
	// Admission policies have no local variables. So the list goes through three calls of map(), and its
	// item p is a tuple that carries the intermediate values:
	const (
		entry       = "p[0]"
		oldPin      = "p[1]"
		minor       = "p[2]"
		oldMinor    = "p[3]"
		existed     = "p[4]"
		comparisons = "p[5]"
	)
	entries := "(" + varTooManyPins + " ? [] : " + varPinnedEntries + ")"

	// Step 1 turns each entry into [entry, oldPin].
	pairs := celMapItems(entries, celList(celDyn("p"), celDyn(varOldPins+"[?string(p.id)].orValue('')")))

	// Step 2 extends that to [entry, oldPin, minor, oldMinor, existed, comparisons].
	pinText, oldPinText := "string("+entry+".pin)", "string("+oldPin+")"
	tuples := celMapItems(pairs, celList(
		entry,
		oldPin,
		celDyn(celMinor(pinText)),
		celDyn(celMinor(oldPinText)),
		celDyn(entry+".id in "+varOldPins),
		celDyn(celComparisons(profile, pinText, oldPinText)),
	))

	// Step 3 makes the record. An existing pool without an old pin runs the old topology version.
	unpinnedMinor := existed + " && " + oldPin + " == '' ? " + varOldTopologyMinor + " : -1"
	minors := celList("int("+minor+")", "int("+oldMinor+")", unpinnedMinor)
	noValidPin := "(" + minor + " == -1 && " + oldMinor + " == -1)" // then -1 stays, because min needs an item
	record := celMap(
		"'id': "+entry+".id",
		"'set': "+entry+".set",
		"'text': "+entry+".text",
		"'keeper': "+entry+".keeper",
		"'pin': "+entry+".pin",
		"'old': "+oldPin,
		"'minor': "+minor,
		"'oldMinor': "+oldMinor,
		"'kept': "+existed,
		"'down': "+celDyn(comparisons+"[0] == '<'"),
		"'above': "+celDyn(comparisons+".exists(i, o, i > 0 && o == '>')"),
		"'lowest': "+celDyn(minors+".filter(n, n >= 0 || "+noValidPin+").min()"),
	)
	return celMapItems(tuples, record)
}

// celComparisons lists how pin compares with oldPin, and then with each version of the control plane.
// Each result is a sign such as '<' or '>'.
func celComparisons(profile Profile, pin, oldPin string) string {
	forEachOther := "([" + oldPin + "] + " + varControlPlaneVersions + ").transformList(i, v, "
	other, otherIsOldPin := "v", "i == 0"
	if profile == DraftImpl {
		// Cluster API's draft implementation ignores pre-releases and builds, except between two pins.
		comparedPart := func(version string) string {
			return "(" + otherIsOldPin + " ? " + version + " : " + version + ".find('^v[0-9]+[.][0-9]+[.][0-9]+'))"
		}
		pin, other = comparedPart(pin), comparedPart(other)
	}
	return forEachOther + celCompare(pin, other) + ")"
}

// celEntries lists the worker entries of the new Cluster, with the fields that do not depend on the old one.
func celEntries() string {
	const text = "string(p.?version.orValue(''))"
	return celMapPools("object", celMap(
		"'id': "+celDyn(celPoolID),
		"'set': "+celDyn("has(p.version)"),
		"'text': "+celDyn(text),
		"'pin': "+celDyn(celVersion(text)),
		"'keeper': "+celDyn(celHoldingAnnotations),
	))
}

// celOldPins maps the id of each pool of the old Cluster to its pin, which may be empty.
func celOldPins() string {
	idAndPin := celList(celPoolID, "has(p.version) ? "+celVersion("string(p.version)")+" : ''")
	return "(" + varIsUpdate + " ? " + celMapPools("oldObject", idAndPin) + " : []).transformMapEntry(i, p, {p[0]: p[1]})"
}

const (
	kindPlaceholder = "<kind>"
	celPoolID       = "'" + kindPlaceholder + "' + '/' + string(p.name)"
)

// celMapPools evaluates an expression for each worker entry p of a Cluster. It replaces kindPlaceholder
// by MachineDeployment or MachinePool.
func celMapPools(cluster, expression string) string {
	var lists []string
	for _, kind := range workerKinds {
		forKind := strings.ReplaceAll(expression, kindPlaceholder, kind.String())
		lists = append(lists, fmt.Sprintf("%s.?spec.?topology.?workers.?%s.orValue([]).map(p, %s)", cluster, kind.listField, forKind))
	}
	return "(" + strings.Join(lists, " + ") + ")"
}

const celHoldingAnnotations = "['" + wellknown.DeferUpgradeAnnotation + "', '" + wellknown.HoldUpgradeSequenceAnnotation + "'].filter(a, a in p.?metadata.?annotations.orValue({})).join(' and ')"

// celMapItems evaluates an expression for each item p of a list.
func celMapItems(list, expression string) string { return list + ".map(p, " + expression + ")" }

func celList(items ...string) string { return "[" + strings.Join(items, ", ") + "]" }

func celMap(entries ...string) string { return "{" + strings.Join(entries, ", ") + "}" }

// celDyn hides the type of a value, because all items of a list or map literal must have one type.
func celDyn(value string) string { return "dyn(" + value + ")" }
