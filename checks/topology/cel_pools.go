package topology

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// celPoolRecords returns the CEL source of the admission policy's variable "pools". It has a record for
// each worker pool that pins its version before or after the write:
//
//	id               "MachineDeployment/md-0"
//	set, text        whether the version field is set, and its text
//	pin, old         the new and the old pin, empty if absent or invalid
//	kept             whether the old Cluster has the pool
//	keeper           the defer or hold annotations of the pool, if any
//	above            whether the pin is above a version of the control plane
//	down             whether the pin is below the old pin
//	minor, oldMinor  celMinor of both pins, which is -1 for no pin
//	lowest           the lowest minor that the pool has during the change
func celPoolRecords(profile Profile) string {
	// Admission policies have no local variables, so a tuple p carries the intermediate values.
	const (
		entry       = "p[0]" // from celEntries
		oldPin      = "p[1]"
		minor       = "p[2]"
		oldMinor    = "p[3]"
		kept        = "p[4]"
		comparisons = "p[5]" // from celComparisons
	)
	pinText, oldPinText := "string("+entry+".pin)", "string("+oldPin+")"
	entryAndOldPin := celList("dyn(p)", "dyn(variables.persisted[?string(p.id)].orValue(''))")
	wholeTuple := celList(
		entry,
		oldPin,
		celDyn(celMinor(pinText)),
		celDyn(celMinor(oldPinText)),
		celDyn(entry+".id in variables.persisted"),
		celDyn(celComparisons(profile, pinText, oldPinText)),
	)

	// An existing pool without an old pin runs the old topology version.
	unpinnedMinor := kept + " && " + oldPin + " == '' ? variables.fromMinor : -1"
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
		"'kept': "+kept,
		"'down': "+celDyn(comparisons+"[0] == '<'"),
		"'above': "+celDyn(comparisons+".exists(i, o, i > 0 && o == '>')"),
		"'lowest': "+celDyn(minors+".filter(n, n >= 0 || "+noValidPin+").min()"),
	)
	return fmt.Sprintf("(variables.tooMany ? [] : variables.pinned).map(p, %s).map(p, %s).map(p, %s)", entryAndOldPin, wholeTuple, record)
}

// celComparisons lists how pin compares with oldPin, and then with each version of the control plane.
// For the latter, Cluster API's draft implementation of pins ignores pre-releases and builds.
func celComparisons(profile Profile, pin, oldPin string) string {
	other := "v"
	if profile == DraftImpl {
		trimUnlessFirst := func(v string) string { return "(i == 0 ? " + v + " : " + v + ".find('^v[0-9]+[.][0-9]+[.][0-9]+'))" }
		pin, other = trimUnlessFirst(pin), trimUnlessFirst(other)
	}
	return "([" + oldPin + "] + variables.ceilings).transformList(i, v, " + celCompare(pin, other) + ")"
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
	return "(variables.updates ? " + celMapPools("oldObject", idAndPin) + " : []).transformMapEntry(i, p, {p[0]: p[1]})"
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

func celList(items ...string) string { return "[" + strings.Join(items, ", ") + "]" }

func celMap(entries ...string) string { return "{" + strings.Join(entries, ", ") + "}" }

// celDyn hides the type of a value, because all items of a list or map literal must have one type.
func celDyn(value string) string { return "dyn(" + value + ")" }
