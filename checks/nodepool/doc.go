// Package nodepool explains HyperShift NodePools: which of the operator's
// rollout states a pool is in, which payload the operator maintains Secrets
// for, what the next reconcile would write and what becomes of every Secret.
//
// Start with states.go, which has the state machine of the operator's document "NodePool
// Rollout State Machine". Its other parts are:
//
//	the inputs and annotations     World (world.go)
//	deployedDiffers and the like   signals.go
//	isOutdated                     world.go
//	cleanupOutdated                signals.go, verdict.go
//	the secret janitor             janitor.go, retention.go
//	propagation to the workload    gate.go
//	completion                     rollout.go
//
// The operator computes some inputs that no object records, such as its current hash. So
// Pool.Explain runs the state machine for every value that they can have:
//
//  1. It reads the Evidence, in which each Fact is known or not (evidence.go).
//  2. It lists the Worlds: the ways to fill in what is not known (enumerate.go).
//  3. It drops those that conditions or Secrets rule out (constraints.go, narrow.go).
//  4. It decides in each of the rest. What all agree on is certain (explain.go).
//  5. Package health finds blockers and stalls, and package hazards adds the findings.
//
// That document describes generation C of the operator. B is an earlier form of it, and A, which
// every known release has, lacks the rollout hash (generation.go).
//
// A pass is one reconcile. The workload is the pool's MachineDeployment, or the MachineSet of an InPlace pool.
//
// This package is kept for compatibility. New programs should use package plugin.
package nodepool
