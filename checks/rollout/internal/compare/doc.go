// Package compare finds both sides of each pool of Cluster API, its verdict and the causes.
//
// Rules read the result through three types, and need nothing else of this package:
//
//   - Change (view.go) has the input and lists the pools. Its State finds the objects of one side.
//   - Pool (view_pool.go) has the verdict about one pool, and the objects that define it.
//   - MachineSpec (view_machine.go) is what a new machine is made from, before or after the change.
//
// The other files make the comparison. newAssessment in assessment.go lists its steps.
package compare
