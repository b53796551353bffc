// Package topology holds the rules about changes of managed Cluster API
// clusters: what today's webhooks refuse, what worker version pins add to that,
// and what a change makes roll.
//
// A Change joins one Cluster as it is persisted and as it shall become with what
// else is known of it: control plane, worker objects, Machines, Nodes, class and
// CRD. Rules look at the Change alone. Evidence that is missing is never taken
// for good news: a rule then says so, and what it concludes nevertheless is
// marked as assumed.
//
// To see why a pin is refused, begin with Rules, which lists the webhook's rules in the
// terms of the proposal. Pool.pinEdit says which step of its workflow a change takes,
// and draft.go where the draft implementation decides otherwise.
// The proposal's other terms are:
//
//	the proposal as a profile   CAEP (settings.go)
//	MD/MP.version               Pool.pin; its persisted value is Pool.oldPin
//	currentVersion              Change.running
//	spec.topology.version       Change.From (persisted) and Change.To (requested)
//	stable                      also "settled": Change.whyNotStable (stability.go)
//
// Refused makes the decision from the findings. refusal.go is only about the topology version.
//
// This package is kept for compatibility. New programs should use package plugin.
package topology
