// Package steps finds the unmet steps of a pool, and compares each with its time limit. A step is
// work that a controller must finish, such as creating an instance or draining a Node.
//
// Pool-level objects are the pool, its MachineSets and, if it has one, the provider's object or
// MachineDeployment behind it. A summary is a condition, such as Ready, that repeats others.
//
// # How steps are found
//
// findUnmet calls one detector after the other, from the Machines up to the pool. Each returns
// observations: an Unmet, whose type explains its fields, with a time limit. As each is added,
// applyLimit compares it with the clock and sets its State.
//
// One failed instance shows on its Machine, its MachineSet and its pool, so a detector gets the steps
// found before it as earlier, and leaves out what those already explain. The Causes of a step are a
// cause chain, which package chain describes.
//
// # When a step is done
//
// A step is done when its result exists, whatever a summary says. For example, Metal3 reports Ready
// while its host is still being imaged, so an instance also needs a provider ID.
//
// README.md lists the rules for particular kinds of pools, conditions and providers.
package steps
