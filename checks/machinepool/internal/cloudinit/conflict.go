package cloudinit

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
)

// payloadKeys are the lists with which a payload joins a node.
var payloadKeys = []string{"write_files", "runcmd"}

// Conflict is a list that the payload and a part of the module both have, and that
// cloud-init keeps of only one of them.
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

// checkMerge merges each part with the payload.
func (a *analysis) checkMerge(parts []Part, payload int) {
	if lines := parts[payload].visible(); len(lines) > 1 && slices.ContainsFunc(lines[1:], func(l line) bool { return startsUnknown(l.chars) }) {
		a.MergeUnknown = true // more parts may be inserted here
	}
	if parts[payload].isPayload() {
		// Of two equal keys in one document, the later counts.
		appended := Part{body: parts[payload].visible()[1:]}
		a.record(appended.keys(), Conflict{PayloadLost: true, Remedy: MoveToOwnPart}, true)
	}
	for n, own := range parts {
		format := own.format()
		switch {
		case n == payload, format == otherFormat, own.isPayload():
		case format == patchFormat:
			if n > payload {
				a.record(own.patched(), Conflict{PayloadLost: true, Later: own, Remedy: AppendInPatch}, parts[payload].isPayload())
			}
		default:
			a.compare(parts, n, payload)
		}
	}
}

func (a *analysis) compare(parts []Part, own, payload int) {
	later := parts[max(own, payload)]
	mergers := later.mergers()
	if later.includes() {
		mergers = nil // those of the included text count
	}
	outcome := mergeLists(mergers)
	if outcome == bothKept {
		return
	}
	c := Conflict{Later: later, PayloadLost: outcome == unknownOutcome || (own > payload) == (outcome == earlierLost)}
	switch {
	case len(mergers) > 0:
		c.Remedy = ChangeMergeType
	case later.compressed() || later.archived:
		c.Remedy = MergeInContent
	}
	certain := outcome != unknownOutcome && parts[own].format() != unknownFormat && parts[payload].isPayload()
	a.record(parts[own].keys(), c, certain)
}

// record adds the conflict for each key that the payload has too.
func (a *analysis) record(keys []key, c Conflict, certain bool) {
	for _, k := range keys {
		c.Key, c.At = k.name, k.at
		known := slices.IndexFunc(a.Conflicts, func(old Conflict) bool { return old.At == c.At && old.Key == c.Key })
		switch {
		case k.name != unknownMark && !slices.Contains(payloadKeys, k.name):
		case k.name == unknownMark || !certain:
			a.MergeUnknown = a.MergeUnknown || c.PayloadLost
		case known < 0:
			a.Conflicts = append(a.Conflicts, c)
		case c.PayloadLost && !a.Conflicts[known].PayloadLost:
			a.Conflicts[known] = c
		}
	}
}
