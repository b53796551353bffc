package machinepool

// restrictedLabels has a key from each namespace that a filter may forget.
var restrictedLabels = []string{
	"node-role.kubernetes.io/worker", "node-restriction.kubernetes.io/pool", "example.k8s.io/pool", "kubernetes.io/role", "example.kubernetes.io/pool",
}

const restrictedValue = "restricted-value"
