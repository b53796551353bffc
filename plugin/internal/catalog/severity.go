package catalog

// The sentences that several rules share.
const (
	warningIfPreexisting = "It is a warning if the base revision has the same fault, and the change does not reach the object."
	infoIfUpgradable     = "It is an info while one more minor upgrade is possible."
)

// OtherSeverities maps a rule's id to a sentence for the docs, which says when its findings differ from
// its default severity. A test compares it with the findings of the examples and test cases.
var OtherSeverities = map[string]string{
	"admission/generated-refused":   warningIfPreexisting,
	"admission/refused":             warningIfPreexisting,
	"admission/unknown-kind":        warningIfPreexisting,
	"input/type":                    "It is a warning if the type is missing or unreadable, and an info if it is `any`.",
	"machinepool/drift-interval":    "It is an info if the pool inherits an interval of 0 from its cluster.",
	"machinepool/failure-domains":   "It is a warning if a domain is only listed twice.",
	"machinepool/size":              "It is an error if the size exceeds the limit of providerIDList.",
	"nodepool/bearer-stale":         "It is a warning while the token is the previous one, which works until the next rotation.",
	"nodepool/blocked":              "It is a warning if no condition says so, and it follows only from what the input lacks.",
	"nodepool/expired-lingering":    "It is a warning once the token has outlived a rotation period.",
	"nodepool/paused":               "It is an error if a change is pending and the operator removes the deployed Secrets meanwhile.",
	"output/null-literal":           "It is an info if the contract allows that output to be null.",
	"output/provider-id-format":     "It is a warning if the IDs have no scheme at all.",
	"output/provider-id-list-shape": "It is an error if the output is missing, and an info if the list is sorted in a value that the output references.",
	"pin/headroom":                  infoIfUpgradable,
	"pin/nodepool-headroom":         infoIfUpgradable,
	"pool/bootstrap-replaced":       "It is an info if the payload is kept, and only your own part is lost.",
	"pool/members-filtered":         "It is a warning if the filter is in the output's expression, not in a data source.",
	"pool/unexpected-roll":          "It is an info for inputs that rarely change: all but the replicas, the tags and the autoscaling bounds.",
	"rollout/cannot-join":           "It is a warning unless the fault is certain and the change is known to introduce it.",
	"rollout/cannot-scale":          "It is an info if the change adds no replicas, and only the autoscaler is held back.",
	"rollout/controller-advisory":   "It is an info if the advisory rolls none of your pools, and an error in explain --upgrade.",
	"rollout/controller-changed":    "It is an info if only a released version changes, or if a planned upgrade concerns none of the pools.",
	"rollout/controller-too-old":    "It is a warning if the controller's version is assumed, or if the change does not cause the fault.",
	"rollout/defined-twice":         "It is a warning if the base revision has the duplicate too.",
	"rollout/kubernetes-too-old":    "It is a warning if the controller's version is assumed, or if the change does not cause the fault.",
	"rollout/missing-secret":        "It is a warning unless the change is known to cause it: if the base has the fault too, or if the deletion or the loss of the key is not certain.",
	"rollout/missing-template":      "It is an error if the change is certain to delete the template, or if the cluster is known to lack it.",
	"rollout/no-image-for-version":  "It is a warning unless the change is known to introduce the conflict.",
	"rollout/plain-skew":            "It is a warning if the change does not cause the skew or an upgrade channel may resolve it, and an info if a managed pool only has to wait for its control plane.",
	"rollout/refused-value":         "It is a warning unless the change is known to introduce the conflict.",
	"rollout/removed-flag":          "It is a warning unless the change is known to introduce the conflict.",
	"topology/added-to-existing":    "It is a warning if the Cluster has the annotation that skips the check.",
	"topology/class-missing":        "It is a warning for a new Cluster, which waits for its class.",
}
