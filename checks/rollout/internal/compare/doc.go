// Package compare finds both sides of each pool of Cluster API, its verdict and the causes.
//
// Rules read the result through three types, and need nothing else of this package:
//
//   - Change (view.go) has the input and lists the pools. Its State finds the objects of one side.
//   - Pool (view_pool.go) has the verdict about one pool, and the objects that define it.
//   - MachineSpec (view_machine.go) is what a new machine is made from, before or after the change.
//
// The other files make the comparison. newAssessment in assessment.go lists its steps.
//
// Terms of this package:
//
//   - The input is the new state, and the base is the old one. These are the two sides.
//   - A standalone pool is written as an object. A generated pool comes from an entry of a
//     Cluster's spec.topology. An observed object is one that the base has for a generated pool.
//   - A representative is evaluated in place of its duplicates: pools or Clusters that differ
//     from it only in their names.
package compare
