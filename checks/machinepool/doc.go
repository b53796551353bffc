// Package machinepool holds the lint rules for Terraform modules that implement a
// Cluster API MachinePool: what they declare, what they report, how they are put
// together, and what a change of each input does to the pool's instances.
//
// The rules use two analyses. Package flow determines statically what a change of an
// input replaces. Package trial evaluates the module in scenarios: sample inputs with
// a simulated cloud. A pool resource is a scaling group, or a machine whose count
// follows var.replicas. The payload is the bootstrap data.
//
// The analyses find different faults. Flow sees that max_size = 10 does not depend on var.autoscaling,
// whatever the inputs are. Only a scenario shows that var.autoscaling.max + 1, which does depend on it,
// is the wrong number. The first scenario is the typical pool, of which each other one changes a few
// inputs or instances. Its topic says which.
//
// A rule's file is named after its ID: pool/zero-replicas is in pool_zero_replicas.go. The other files hold
// what rules share:
//
//	input.go, output.go, pool.go, module.go     the lists of rules
//	data_flow.go, assumptions.go                the views of package flow, and the inputs that they assume
//	sources.go, input_changes.go                the changes that they follow
//	resource_types.go                           the built-in facts about resource types
//	pool_resources.go, rolls*.go, delivery.go   the groups, what rolls them, and what new instances get
//	bounds.go, input_usage.go                   the limits of their size, and which inputs are used
//	scenarios.go, scenario_*.go                 the scenarios and their results
//	accepted_inputs.go                          the format and release from which they start
//	members.go, user_data.go                    the instances and their user data in a scenario
//	stand_ins.go                                the same for groups and instances that are unknown
//	machine_count.go, stored_payload.go         the number of single machines, and payloads in buckets
//	bootstrap_data_message.go                   how cloud-init handles the user data
//	shapes.go                                   the literals in outputs
//	undecided.go, blind_spots*.go               what flow and trial cannot decide
package machinepool
