// Package model holds what every rule group shares: objects with their
// positions, immutable snapshots of them, rules, findings and results.
//
// It is pure, like the rules: no I/O, no clock, no command line, no Kubernetes client.
// Package checks publishes its released names.
package model
