// Package compat tests that what was released keeps working: the Go entry points, commands,
// flags, rule ids, JSON fields and stored files. testdata has one folder per release,
// recorded from that release's binary.
package compat
