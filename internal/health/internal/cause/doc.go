// Package cause turns the unmet steps of a pool (work that its controllers have not finished) into
// its health, the cause of that, and the other failures.
//
// Diagnose first decides the health. For a failing pool it then blames one overdue step, usually the
// earliest in a machine's life. A failure outside the machines, such as a controller that is down, goes
// before that step's own cause if it explains the step. Last, if the cause names no error, the
// surrounding objects are searched for clues.
//
// Workers that wait for a Stuck control plane become Stuck with its cause.
//
// A provider cannot create or delete an instance without the cluster's infrastructure object. If that
// object is being deleted, or the input proves that it is gone, it is the cause. If it is merely
// missing from the input while the provider is silent, it is named among the other failures.
package cause
