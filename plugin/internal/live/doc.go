// Package live decides what is read from a cluster: the current state (base) for a change, pools with
// their machines, the causes of their state, and what charts look up. Package source does the reading.
//
// A read that RBAC forbids is usually no error. It is recorded as a problem of the snapshot, and the report
// then says what it could not evaluate. Only a source.Resource that is Primary must be readable.
package live
