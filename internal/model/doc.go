// Package model has the types that all rules share: objects with their positions, immutable snapshots
// of objects, rules, findings and results.
//
// It does no I/O and reads no clock.
package model
