package cloudinit

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
)

// payloadKeys are the cloud-config lists with which the bootstrap payload joins a node to the cluster.
var payloadKeys = []string{"write_files", "runcmd"}

// Conflict is a list that both the payload and one of the module's MIME parts define, and of which
// cloud-init keeps only one.
//
// By default, a later part replaces the lists of an earlier one. So a part with its own runcmd after
// the payload drops the command that joins the node.
type Conflict struct {
	Key string
	// At is the key in the module's part.
	At hcl.Range
	// PayloadLost is false if it is the module's list that is lost.
	PayloadLost bool
	// Later is the later of the two parts, whose merge type decides.
	Later  Part
	Remedy Remedy
}

// Remedy is what makes cloud-init keep both lists.
type Remedy int

// The remedies.
const (
	AddMergeType Remedy = iota
	ChangeMergeType
	// MergeInContent is for a part that has no headers of its own, or loses them.
	MergeInContent
	AppendInPatch
	// MoveToOwnPart is for a key that follows the payload in the same part.
	MoveToOwnPart
)

// checkMerge records the conflicts between the payload's part and every other part.
func (a *analysis) checkMerge(parts []Part, payloadIndex int) {
	payload := parts[payloadIndex]
	a.checkLinesAfterPayload(payload)
	for n, part := range parts {
		format := part.format()
		switch {
		case n == payloadIndex, format == otherFormat, part.isCertainlyPayload():
			continue
		case format == patchFormat:
			if n > payloadIndex { // A JSON patch changes only what earlier parts have defined.
				conflict := Conflict{PayloadLost: true, Later: part, Remedy: AppendInPatch}
				a.recordConflicts(part.patchedKeys(), conflict, payload.isCertainlyPayload())
			}
		default:
			a.checkPair(parts, n, payloadIndex)
		}
	}
}

// checkLinesAfterPayload checks what the module appends to the payload's own YAML document, where a
// repeated key overrides the payload's. The payload is a placeholder on the first line.
func (a *analysis) checkLinesAfterPayload(payload Part) {
	lines := payload.contentLines()
	if len(lines) == 0 {
		return
	}
	appended := lines[1:]
	if slices.ContainsFunc(appended, func(l line) bool { return startsUnknown(l.chars) }) {
		a.MergeUnknown = true // The unknown text may hold more parts.
	}
	if payload.isCertainlyPayload() {
		const certain = true
		a.recordConflicts(Part{body: appended}.keys(), Conflict{PayloadLost: true, Remedy: MoveToOwnPart}, certain)
	}
}

// checkPair records the lists that are lost when cloud-init merges one of the module's parts with the
// payload's. It does so by the mergers, such as list(append), that the later part asks for.
func (a *analysis) checkPair(parts []Part, moduleIndex, payloadIndex int) {
	later := parts[max(moduleIndex, payloadIndex)]
	mergers := later.mergers()
	if later.isInclude() {
		mergers = nil // The merge type of the included text applies instead.
	}
	outcome := mergeLists(mergers)
	if outcome == bothKept {
		return
	}
	c := Conflict{Later: later, PayloadLost: losesPayload(outcome, payloadIndex < moduleIndex), Remedy: AddMergeType}
	switch {
	case len(mergers) > 0:
		c.Remedy = ChangeMergeType
	case later.compressed() || later.inArchive:
		c.Remedy = MergeInContent
	}
	certain := outcome != unknownOutcome && parts[moduleIndex].format() != unknownFormat && parts[payloadIndex].isCertainlyPayload()
	a.recordConflicts(parts[moduleIndex].keys(), c, certain)
}

// losesPayload reports whether a merge drops the payload's list. An unknown outcome counts as that, the
// worse case.
func losesPayload(outcome mergeOutcome, payloadIsEarlier bool) bool {
	switch outcome {
	case earlierLost:
		return payloadIsEarlier
	case laterLost:
		return !payloadIsEarlier
	default:
		return outcome == unknownOutcome
	}
}

// recordConflicts records c for each of keys that is in payloadKeys. If the key or the conflict is
// uncertain, it sets MergeUnknown instead.
func (a *analysis) recordConflicts(keys []key, c Conflict, certain bool) {
	for _, k := range keys {
		isPayloadKey := slices.Contains(payloadKeys, k.name)
		switch {
		case isPayloadKey && certain:
			c.Key, c.At = k.name, k.at
			a.addConflict(c)
		case isPayloadKey, k.name == unknownMark:
			// Only the possible loss of the payload's list is worth a note.
			a.MergeUnknown = a.MergeUnknown || c.PayloadLost
		}
	}
}

// addConflict keeps one conflict for each key in the source: the worst of all conditional branches.
func (a *analysis) addConflict(c Conflict) {
	existing := slices.IndexFunc(a.Conflicts, func(old Conflict) bool { return old.At == c.At && old.Key == c.Key })
	if existing < 0 {
		a.Conflicts = append(a.Conflicts, c)
	} else if c.PayloadLost && !a.Conflicts[existing].PayloadLost {
		a.Conflicts[existing] = c
	}
}
