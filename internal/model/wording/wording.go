// Package wording has the names and phrases that rules write and reports rely on.
package wording

import "strings"

// OperatorUpgrade replaces the field path in the cause of a rollout, if the HyperShift operator and not an edit
// rolls a NodePool.
const OperatorUpgrade = "upgrade of the operator"

// Pool returns the short name of a pool in a Cluster's topology, such as "shop/web" or
// "shop/control-plane", which approve accepts too.
func Pool(cluster, label string) string {
	return cluster + "/" + strings.ReplaceAll(label, " ", "-")
}

// SecretFate words the JSON value for what the HyperShift operator does with a Secret. Some values
// predict an action, and must not read as if it were done.
func SecretFate(value string, exists bool) string {
	switch {
	case value == "deleted" && exists:
		return "will be deleted"
	case value == "created" && !exists:
		return "will be created"
	}
	return value
}
