// Package nodepool explains HyperShift NodePools: which of the operator's
// rollout states a pool is in, which payload the operator maintains Secrets
// for, what the next reconcile would write and what becomes of every Secret.
//
// Start with states.go, which has the state machine of the operator's document "NodePool
// Rollout State Machine". Its inputs are in world.go and inputs.go, and its comparisons in signals.go.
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
// That document describes generation C of the operator, which HyperShift has from v0.1.87. Earlier
// releases are of generation A, which lacks the rollout hash (generation.go).
//
// # Terms
//
// The payload is the ignition configuration that nodes boot with. Each payload has a token Secret and a
// user-data Secret, named after its full hash. The rollout hash covers only the part that users request;
// the rest is management-side content. A payload is current if the operator would generate it now, deployed
// if the workload references it, completed once all nodes have it, and effective if the operator maintains
// its Secrets. The workload is the pool's MachineDeployment, or the MachineSet of an InPlace pool.
// The janitor is the operator's controller that removes unused Secrets. A pass is one reconcile.
//
// An edit of spec.config moves a pool from payload P to payload Q like this:
//
//	                             current  deployed  completed  effective
//	before the edit              P        P         P          P
//	after the edit               Q        P         P          Q
//	while machines are replaced  Q        Q         P          Q
//	after the rollout            Q        Q         Q          Q
//
// If only management-side content changes, generation C stays in the second row, and P stays
// effective. The baseline is the rollout hash, without the version, of the last completed rollout.
//
// README.md describes what saved Secrets show.
package nodepool
