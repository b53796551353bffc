package machinepool

import (
	"maps"
	"slices"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// inputs are values of variables by name.
type inputs = map[string]cty.Value

// topic is what a scenario tests. It decides which rule reports a failure.
type topic int

const (
	typicalPoolTopic topic = iota
	zeroReplicasTopic
	otherSizeTopic
	autoscaledTopic
	noDomainsTopic
	otherDomainsTopic
	nullVersionTopic
	suffixedVersionTopic
	otherVersionTopic
	someLabelsTopic
	restrictedLabelTopic
	gzipPayloadTopic
	ignitionPayloadTopic
	// cloudChangedTopic means that instances started, stopped or were scaled since the last apply.
	cloudChangedTopic
)

// occursInEveryCluster is false for inputs that only some clusters pass.
func (t topic) occursInEveryCluster() bool {
	return !slices.Contains([]topic{nullVersionTopic, suffixedVersionTopic, restrictedLabelTopic, gzipPayloadTopic, ignitionPayloadTopic}, t)
}

// scenario is a set of sample inputs that the contract allows, with a simulated cloud. The module is
// evaluated in each scenario.
//
// The typical pool has three running instances in two zones, no labels and no autoscaling. Every other
// scenario changes little, such as replicas = 0 or one stopped instance, so that a different result can
// be put down to that change.
type scenario struct {
	topic topic
	// description follows "in a simulated pool with" in a finding.
	description string
	// changes are the inputs that differ from those of the typical pool.
	changes inputs
	// cloud and size are derived from changes by fillDefaults, unless they are set.
	cloud *trial.Cloud
	size  *poolSize
	// assumesUnknownBlocksExist is true if each block of unknown count was given one instance.
	assumesUnknownBlocksExist bool

	// Run is the evaluation of the module. It is nil until scenarioSet.start is called.
	*trial.Run
	// userData caches the user data of each pool resource.
	userData map[*flow.Node]*userData
}

const (
	typicalReplicas  = 3
	typicalZoneCount = 2
)

// sampleValues are the zones, the bootstrap format and the Kubernetes release that suit a module.
type sampleValues struct {
	bootstrapChoice
	// zones are those of the cluster. The typical pool has the first poolZoneCount of them.
	zones         []string
	poolZoneCount int
	region        string
	// hardcodedZones are set for a module that ignores failure_domains and uses fixed zones.
	hardcodedZones []string
}

func (s sampleValues) poolZones() []string { return s.zones[:s.poolZoneCount] }

var sampleZones = map[string][]string{
	"aws":    {"ap-south-1a", "ap-south-1b", "ap-south-1c"},
	"google": {"asia-south1-a", "asia-south1-b", "asia-south1-c"},
}

var sampleRegions = map[string]string{"aws": "ap-south-1", "google": "asia-south1"}

// numberedZones are for the clouds that sampleZones lacks.
var numberedZones = []string{"1", "2", "3"}

func (in *Input) chooseSampleValues() sampleValues {
	s := sampleValues{bootstrapChoice: in.acceptedChoice(), zones: numberedZones, poolZoneCount: typicalZoneCount}
	for _, pool := range in.poolResources() {
		if zones := sampleZones[terraformProviderOf(pool)]; zones != nil {
			s.zones = zones
			s.region = sampleRegions[terraformProviderOf(pool)]
		}
	}
	return s
}

func (s sampleValues) typicalInputs(m *module.Module) inputs {
	name := cty.StringVal(samplePool)
	namespace := cty.StringVal("sample-ns")
	values := inputs{
		"captf_contract":        cty.StringVal("v1alpha1"),
		"captf_cluster":         cty.ObjectVal(inputs{"name": cty.StringVal(sampleCluster), "namespace": namespace}),
		"captf_object":          cty.ObjectVal(inputs{"kind": cty.StringVal("TerraformMachinePool"), "name": name, "namespace": namespace}),
		"machinepool_name":      name,
		contract.ClusterOutputs: trial.Exports(m, s.region, s.zones),
		contract.Tags:           tagValues("a"),
		contract.Replicas:       numberValue(typicalReplicas),
		contract.Autoscaling:    autoscalingValue(false, cty.Zero, cty.Zero),
		contract.NodeLabels:     cty.MapValEmpty(cty.String),
		failureDomains:          trial.StringList(s.poolZones()...),
		clusterFailureDomains:   trial.StringList(s.zones...),
	}
	maps.Copy(values, s.inputs())
	return values
}

const (
	samplePool     = "sample-pool"
	sampleCluster  = "sample-cluster"
	sampleToken    = "aaaaaa.0000000000000000"
	ignitionSample = `{"ignition":{"version":"3.0.0"},"systemd":{"units":[{"name":"kubeadm.service"}]}}`
	// gzipSample is "#cloud-config\n", compressed and in base64.
	gzipSample = "H4sIAAAAAAAAA1NOzskvTdFNzs9Ly0znAgAFVrO4DgAAAA=="
)

var samplePayload = sync.OnceValue(func() cty.Value { return payloadWithToken(sampleToken) })

// sampleLabels are keys and values that a kubelet accepts.
var sampleLabels = []string{sampleLabelKey, sampleLabelValue, "example.com/tier", "gold-1.2", "preferred", "", "squad", "otters"}

const (
	sampleLabelKey   = "costCenter"
	sampleLabelValue = "Blue_7"
)
