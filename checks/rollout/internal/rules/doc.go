// Package rules has the rules that the check command applies to a change of Cluster API objects, one in
// each file. A rule reads a compare.Change: the input (the new state), the base (the old state), and for
// each pool whether it rolls (its machines are replaced). It reports findings, and alters none of that.
// With "--base live", the base is read from a cluster.
//
// Each rule's Why says what it reports. README.md describes the limits of some rules.
package rules
