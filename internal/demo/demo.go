// Package demo holds the sample that `explain --demo` reads.
package demo

import (
	_ "embed"
	"path"
	"slices"
	"strings"
)

// NodePools is a dump of HyperShift NodePools in every state, under every generation of the operator.
//
//go:embed nodepools.yaml
var NodePools []byte

// Clusters is a dump of Cluster API clusters and their pools.
//
//go:embed clusters.yaml
var Clusters []byte

// Time is the current time while the sample is explained.
const Time = "2026-09-20T10:30:00Z"

// Assumptions returns the --assume values for the sample. They give hashes that no object records, and
// without which some states cannot be determined.
func Assumptions() []string {
	return []string{
		"clusters/batch:hash=a15a9d19",
		"clusters/web:hash=0b2a1f2c",
		"clusters/frozen:hash=53ccdcca",
		"clusters/frozen:rolloutHash=76b339ad",
		"clusters/frozen:rolloutHashWithoutVersion=c828aec8",
		"clusters/migrated:hash=021774d6",
		"clusters/rollback:hash=89ed14f1",
		"clusters/rollback:rolloutHash=fd4c781c",
		"clusters/drained:hash=1fae70fb",
		"clusters/kiosk:hash=b21941d6",
		"clusters/kiosk:rolloutHash=6943edf5",
		"clusters/kiosk:rolloutHashWithoutVersion=be7d0e9f",
		"clusters/signage:hash=c551c046",
		"clusters/signage:rolloutHash=c03fb390",
		"clusters/signage:rolloutHashWithoutVersion=ae788a62",
		"labs/canary:hash=45775aa6",
	}
}

// HasAssumptionFor reports whether an assumption names any of the pools, given as by kubectl -o name.
func HasAssumptionFor(pools []string) bool {
	for _, text := range Assumptions() {
		pool, _, _ := strings.Cut(text, ":")
		if slices.Contains(pools, "nodepool.hypershift.openshift.io/"+path.Base(pool)) {
			return true
		}
	}
	return false
}
