// Package trial evaluates a module with concrete inputs and a simulated cloud, as an apply and a
// refresh would, without running Terraform. HCL and cty do the arithmetic. This package resolves
// references, and keeps unknown whatever only a provider could know. A known result or a failure is
// therefore what Terraform and OpenTofu give too, for a cluster whose exports (captf_cluster_outputs)
// are like the simulated ones.
//
// A run is one such evaluation. A member is an instance of the pool. A user variable is one that is not
// part of the contract.
//
// Four mechanisms keep results known, and runs cheap:
//
//   - A string keeps its known parts, with [UnknownMark] in place of the others (value.go).
//   - The cluster's exports take whatever shape the module reads them in (exports.go).
//   - Each declaration records what it read. A run that changes none of that reuses its result (reuse.go).
//   - A condition is undecided if it is unknown or users can change it. [SiteValue.Branches] evaluates a value
//     again for the outcomes of its undecided conditions (branches.go).
package trial
