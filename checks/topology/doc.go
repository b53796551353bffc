// Package topology checks changes to Clusters with a managed topology: what the webhooks refuse,
// what worker version pins add to that, and which pools roll.
//
// A Change holds the old and the new Cluster with everything else that is known about it: control
// plane, workers, Machines, Nodes, class and CRD. Rules read only the Change. If input is missing,
// a rule adds a note, and marks its findings as assumed.
//
// The base is the state before the change: either manifests, or objects read from a cluster. The
// input is the state after it.
//
// A pin is a worker pool's own version. A pool is held if a pin or the annotation defer-upgrade
// or hold-upgrade-sequence keeps it from the topology version:
//
//	topology:
//	  version: v1.32.1      # Change.To
//	  workers:
//	    machineDeployments: # Pool.Lane
//	    - name: md-0        # an Entry; a Pool pairs it with the old Entry and the existing Worker
//	      version: v1.31.4  # the pin, which holds md-0
//
// To see why a pin is refused, begin with Rules, which lists the webhook's rules in the terms of
// the pinning proposal. Pool.pinEdit says which step of its workflow a change takes, and draft.go
// says where the draft implementation differs. The proposal's other terms are:
//
//	the proposal as a profile   CAEP (settings.go)
//	MD/MP.version               Pool.pin; its old value is Pool.oldPin
//	currentVersion              Change.runningVersion
//	spec.topology.version       Change.From (old) and Change.To (new)
//	stable                      also "settled": Change.whyNotStable (stability.go)
//
// Refused makes the decision from the findings. refusal.go is only about the topology version.
//
// A rule's file is named after its ID: pin/max-minor-skew is in max_minor_skew.go. The other files
// hold what rules share:
//
//	rules.go, examples.go, settings.go                the list of rules, their examples, and the profiles
//	change*.go, new_change.go, inventory.go           a Change, and how it is built from the input
//	cluster.go, class.go, controlplane.go, worker.go  the objects that it reads
//	entry.go, pool.go, match_pools.go, held.go        the worker entries, old and new
//	keys.go, version_field.go                         the kinds, annotations and version fields
//	crd.go, pin_support.go                            whether the management cluster supports pins
//	stability.go, upgrade_signs.go                    whether an earlier upgrade is still running
//	planning.go, plan_errors.go, owners.go            the steps of an upgrade, and the pools that they roll
//	preflight.go, manual_replacement.go               what keeps machines from being replaced
//	evaluate*.go, duplicates.go, equality.go          running the rules, once for equal Clusters
//	findings.go, notes.go, precedence.go              the findings, and which of them are redundant
//	summary.go, next_edits.go                         the pools that stay behind, and the edits to make next
//	cel*.go                                           the rules as CEL, for admission policies
package topology
