package catalog

// The sentences that several rules share.
const (
	warningIfPreexisting    = "The finding is a warning if the same problem existed before your change, and your change does not affect the object."
	warningIfStanding       = "The finding is a warning if the problem existed before your change, and your change does not make it worse."
	warningIfClusterFollows = " It is also a warning if the HostedCluster is being upgraded to the NodePool's release, by your change or an earlier one."
	infoIfUpgradable        = "The severity is info as long as the cluster can still be upgraded by one more minor version."
	warningUnlessIntroduced = "The finding is only a warning unless your change is known to introduce the problem."
	warningIfVersionAssumed = "The finding is only a warning if the plugin had to assume which release of Cluster API's kubeadm providers you run, or if your change does not cause the problem."
)

// OtherSeverities maps a rule's id to a sentence for the docs, which says when its findings differ from
// its default severity. A test compares it with the findings of the examples and test cases.
var OtherSeverities = map[string]string{
	"admission/generated-refused":           warningIfStanding,
	"admission/refused":                     warningIfPreexisting,
	"admission/unknown-kind":                warningIfPreexisting,
	"input/type":                            "The finding is a warning if the variable's type is missing or cannot be read. The severity is info if the type is `any`.",
	"machinepool/autoscaling-annotations":   warningIfStanding,
	"machinepool/drift-interval":            "The severity is info if the pool inherits a drift interval of 0 from its cluster.",
	"machinepool/failure-domains":           "The finding is a warning if the only problem is that a failure domain is listed twice.",
	"machinepool/replicas-with-autoscaling": warningIfStanding,
	"machinepool/size":                      "The finding is an error if the pool has more machines than the MachinePool's providerIDList can hold.",
	"module/remote-source":                  "The finding is an error if lint finds no pool outside remote modules.",
	"nodepool/bearer-stale":                 "The finding is a warning if the user data has the previous token, which the ignition server accepts until it next rotates the token.",
	"nodepool/blocked":                      "The finding is a warning if no status condition reports the problem, and the problem is only inferred from an object that is missing from the input.",
	"nodepool/expired-lingering":            "The finding is a warning if the token expired more than twelve hours ago.",
	"nodepool/paused":                       "The finding is an error if the paused pool has a pending change, and the HyperShift operator will meanwhile remove the Secrets that new machines boot from.",
	"pool/bootstrap-rolls":                  "The finding is a warning if the Terraform provider's source does not confirm the effect, as for an Azure flexible scale set with rolling upgrades.",
	"output/null-literal":                   "The severity is info if the module contract of the Cluster API Terraform provider allows that output to be null.",
	"output/provider-id-format":             "The finding is a warning if the provider IDs have no scheme, such as `aws://`, at all.",
	"output/provider-id-list-shape":         "The finding is an error if the output is missing. The severity is info if the list is sorted elsewhere, for example in a local value that the output references.",
	"pin/headroom":                          infoIfUpgradable,
	"pin/nodepool-above-cluster":            warningIfStanding + warningIfClusterFollows,
	"pin/nodepool-headroom":                 infoIfUpgradable,
	"pin/nodepool-release-refused":          warningIfStanding + warningIfClusterFollows,
	"pin/nodepool-rolling-update":           "The finding is a warning if both values are 0, or if `maxSurge` is missing. It is also a warning if the problem existed before your change, and your change does not roll the pool.",
	"pin/nodepool-skew":                     warningIfStanding,
	"pool/bootstrap-replaced":               "The severity is info if cloud-init keeps the bootstrap data from Cluster API, and drops only the files or commands that your module adds.",
	"pool/members-filtered":                 "The finding is a warning if the instances are filtered in the output's own expression, and not in a data source.",
	"pool/unexpected-roll":                  "The severity is info for variables that rarely change, which are all variables except the replicas, the tags and the autoscaling limits.",
	"render/files-unpinned":                 "The finding is a warning for a first line, or if an earlier revision shows the files. It is an info if only the words next to the secrets in a file are not covered.",
	"rollout/cannot-join":                   "The finding is an error only if the setting always fails and your change is known to introduce it. Otherwise, the finding is a warning.",
	"rollout/cannot-scale":                  "The severity is info if your change adds no replicas, and only prevents the autoscaler from adding machines.",
	"rollout/controller-advisory":           "The severity is info if none of your pools is affected. With `explain --upgrade`, a finding that affects or may affect a pool is an error.",
	"rollout/controller-changed":            "The severity is info if `explain --upgrade` names the version that the controller already runs, or a controller that manages none of the selected pools.",
	"rollout/controller-too-old":            warningIfVersionAssumed,
	"rollout/defined-twice":                 "The finding is a warning if the object was already defined twice before your change.",
	"rollout/kubernetes-too-old":            warningIfVersionAssumed,
	"rollout/missing-secret":                "The finding is only a warning unless your change is known to cause the problem. For example, it is a warning if the Secret or key was already missing before your change, or if it is not certain that your change removes the Secret or key.",
	"rollout/missing-template":              "The finding is an error if your change is certain to delete the template, if the template is known to be missing from the cluster, or if a gate compares git revisions and the base revision had the template that the reference named before.",
	"rollout/no-image-for-version":          warningUnlessIntroduced,
	"rollout/only-in-base":                  "The finding is a warning with `--prune=false`, with `prune: false` in the KRM function, or if the pool in the base has a status, as in a shortened dump.",
	"rollout/plain-skew":                    "The finding is only a warning if your change leaves the pool's own version as it is, or if AKS may already have upgraded the control plane automatically.",
	"rollout/raised-together":               "The severity is info for a pool of a managed Kubernetes service, which only reports errors until the control plane is upgraded.",
	"rollout/refused-value":                 warningUnlessIntroduced,
	"rollout/removed-flag":                  warningUnlessIntroduced,
	"topology/added-to-existing":            "The finding is a warning if the Cluster has the annotation that makes Cluster API skip this validation.",
	"topology/class-missing":                "The finding is a warning for a new Cluster, because a new Cluster waits until its ClusterClass is created.",
}
