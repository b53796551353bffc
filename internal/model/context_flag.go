package model

import "github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"

// MarkContextAsNamed records that the user chose the kubeconfig context of live objects with a flag.
func MarkContextAsNamed(objects []*Object) {
	for _, o := range objects {
		o.Origin.contextIsNamed = o.Origin.Context != ""
	}
}

// ContextFlag ends a suggested command that must reach the cluster from which an object was read, such as
// " --context mgmt". It is "" for a file, and for the kubeconfig's current context.
func ContextFlag(o *Object) string {
	if o == nil || !o.Origin.contextIsNamed {
		return ""
	}
	return shell.Suffix([]string{"--context", o.Origin.Context})
}
