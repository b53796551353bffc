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
	if lines := parts[payloadIndex].contentLines(); len(lines) > 1 && slices.ContainsFunc(lines[1:], func(l line) bool { return startsUnknown(l.chars) }) {
		a.MergeUnknown = true // more parts may be inserted here
	}
	if parts[payloadIndex].isPayload() {
		// If the module appends keys to the payload's own document, they override the payload's.
		appended := Part{body: parts[payloadIndex].contentLines()[1:]}
		const certain = true
		a.recordConflicts(appended.keys(), Conflict{PayloadLost: true, Remedy: MoveToOwnPart}, certain)
	}
	for n, part := range parts {
		format := part.format()
		switch {
		case n == payloadIndex, format == otherFormat, part.isPayload():
			continue
		case format == patchFormat:
			if n > payloadIndex {
				a.recordConflicts(part.patchedKeys(), Conflict{PayloadLost: true, Later: part, Remedy: AppendInPatch}, parts[payloadIndex].isPayload())
			}
		default:
			a.checkPair(parts, n, payloadIndex)
		}
	}
}

func (a *analysis) checkPair(parts []Part, modulePart, payloadIndex int) {
	later := parts[max(modulePart, payloadIndex)]
	mergers := later.mergers()
	if later.isInclude() {
		mergers = nil // The merge type of the included text applies instead.
	}
	outcome := mergeLists(mergers)
	if outcome == bothKept {
		return
	}
	c := Conflict{Later: later, PayloadLost: losesPayload(outcome, payloadIndex < modulePart), Remedy: AddMergeType}
	switch {
	case len(mergers) > 0:
		c.Remedy = ChangeMergeType
	case later.compressed() || later.inArchive:
		c.Remedy = MergeInContent
	}
	certain := outcome != unknownOutcome && parts[modulePart].format() != unknownFormat && parts[payloadIndex].isPayload()
	a.recordConflicts(parts[modulePart].keys(), c, certain)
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
		c.Key, c.At = k.name, k.at
		existing := slices.IndexFunc(a.Conflicts, func(old Conflict) bool { return old.At == c.At && old.Key == c.Key })
		switch {
		case k.name != unknownMark && !slices.Contains(payloadKeys, k.name):
			continue
		case k.name == unknownMark || !certain:
			a.MergeUnknown = a.MergeUnknown || c.PayloadLost
		case existing < 0:
			a.Conflicts = append(a.Conflicts, c)
		case c.PayloadLost && !a.Conflicts[existing].PayloadLost: // Of several branches, keep the worst.
			a.Conflicts[existing] = c
		}
	}
}
