package machinepool

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// inputs are values of variables by name.
type inputs = map[string]cty.Value

// topic is what a situation tests. It decides which rule reports a failure.
type topic int

const (
	usualPool topic = iota
	zeroReplicas
	otherSize
	autoscaled
	noDomains
	otherDomains
	nullVersion
	suffixedVersion
	otherVersion
	someLabels
	restrictedLabel
	gzipPayload
	ignitionPayload
	// refreshed is a cloud that is not as the last apply left it.
	refreshed
)

// ordinary reports a topic that any pool meets sooner or later.
func (t topic) ordinary() bool {
	return !slices.Contains([]topic{nullVersion, suffixedVersion, restrictedLabel, gzipPayload, ignitionPayload}, t)
}

// situation is a set of inputs that the contract allows, with what the cloud has meanwhile.
type situation struct {
	topic topic
	// with follows that word in a finding.
	with string
	// changes are the inputs that differ from the usual ones.
	changes inputs
	// cloud is nil for a group that has all its replicas running, until complete has filled it and size in.
	cloud *trial.Cloud
	size  *poolSize
	// standIns is true for a result of withStandIns.
	standIns bool

	*trial.Run
	// userData remembers what many checks ask for.
	userData map[*flow.Node]*userData
}

const usualReplicas = 3

// sample has the made-up names that must suit a module.
type sample struct {
	// zones are those of the cluster. The pool usually has the first two.
	zones        []string
	region       string
	minor, patch int
	// ownZones are set for a module that keeps its group in some zones, whatever failure_domains says.
	ownZones []string
}

var sampleZones = map[string][]string{
	"aws":    {"ap-south-1a", "ap-south-1b", "ap-south-1c"},
	"google": {"asia-south1-a", "asia-south1-b", "asia-south1-c"},
}

var sampleRegions = map[string]string{"aws": "ap-south-1", "google": "asia-south1"}

// namedVersion matches a release that a module looks up or compares with.
var namedVersion = regexp.MustCompile(`"v?1\.([2-9]\d)\.(\d\d?)"`)

func (in *Input) sample() sample {
	s := sample{zones: []string{"1", "2", "3"}, minor: 31, patch: 4}
	for _, sink := range in.sinks() {
		if zones := sampleZones[sink.File().Provider]; zones != nil {
			s.zones = zones
			s.region = sampleRegions[sink.File().Provider]
		}
	}

	// A table of images says more about a version that it has.
	for _, f := range in.Module.Files {
		if match := namedVersion.FindSubmatch(f.Source); match != nil {
			s.minor, _ = strconv.Atoi(string(match[1])) // the pattern has only digits
			s.patch, _ = strconv.Atoi(string(match[2]))
		}
	}
	return s
}

func (s sample) usualInputs(m *module.Module) inputs {
	name := cty.StringVal(samplePool)
	namespace := cty.StringVal("sample-ns")
	return inputs{
		"captf_contract":         cty.StringVal("v1alpha1"),
		"captf_cluster":          cty.ObjectVal(inputs{"name": cty.StringVal(sampleCluster), "namespace": namespace}),
		"captf_object":           cty.ObjectVal(inputs{"kind": cty.StringVal("TerraformMachinePool"), "name": name, "namespace": namespace}),
		"machinepool_name":       name,
		contract.ClusterOutputs:  trial.Exports(m, s.region, s.zones),
		contract.Tags:            tagValues("a"),
		contract.Replicas:        number(usualReplicas),
		contract.Autoscaling:     autoscaling(false, cty.Zero, cty.Zero),
		contract.BootstrapData:   samplePayload(),
		contract.BootstrapFormat: cty.StringVal("cloud-config"),
		contract.Version:         cty.StringVal(fmt.Sprintf("v1.%d.%d", s.minor, s.patch)),
		contract.NodeLabels:      cty.MapValEmpty(cty.String),
		failureDomains:           trial.Strings(s.zones[:2]...),
		clusterFailureDomains:    trial.Strings(s.zones...),
	}
}

const (
	samplePool     = "sample-pool"
	sampleCluster  = "sample-cluster"
	sampleToken    = "aaaaaa.0000000000000000"
	ignitionSample = `{"ignition":{"version":"3.0.0"},"systemd":{"units":[{"name":"kubeadm.service"}]}}`
	// gzipSample is "#cloud-config\n", compressed and in base64.
	gzipSample = "H4sIAAAAAAAAA1NOzskvTdFNzs9Ly0znAgAFVrO4DgAAAA=="
)

var samplePayload = sync.OnceValue(func() cty.Value { return payload(sampleToken) })

// sampleLabels are keys and values that a kubelet accepts.
var sampleLabels = []string{"costCenter", "Blue_7", "example.com/tier", "gold-1.2", "preferred", "", "squad", "otters"}

// tables has the situations for each sample, which most modules of a cloud have in common.
var tables sync.Map

// situations are those that every module is tried with, not yet started. The usual pool comes first.
func (s sample) situations() []*situation {
	key := fmt.Sprint(s.zones, s.minor, s.patch)
	shared, _ := tables.LoadOrStore(key, sync.OnceValue(s.table))

	var out []*situation
	for _, row := range shared.(func() []*situation)() {
		own := *row
		out = append(out, &own)
	}
	return out
}

func (s sample) table() []*situation {
	labels := stringMap(sampleLabels...)
	compressed := cty.StringVal(gzipSample)
	ignition := cty.StringVal(base64.StdEncoding.EncodeToString([]byte(ignitionSample)))
	format := cty.StringVal(ignitionFormat)
	scaling := autoscaling(true, number(scaledMin), number(scaledMax))
	null := cty.NullVal(cty.String)

	table := []*situation{
		withReplicas(usualPool, usualReplicas),
		withReplicas(zeroReplicas, 0),
		withReplicas(otherSize, 1),
		withReplicas(otherSize, 12),

		withAutoscaling(scaledMin, scaledMax, usualReplicas),
		withAutoscaling(0, 500, usualReplicas),
		withAutoscaling(usualReplicas, usualReplicas, usualReplicas),
		withAutoscaling(0, scaledMax, 0),
		withAutoscaling(0, 0, 0),

		{topic: noDomains, with: "failure_domains = []", changes: inputs{failureDomains: trial.Strings()}},
		{topic: otherDomains, with: "one failure domain", changes: inputs{failureDomains: trial.Strings(s.zones[1])}},
		{topic: otherDomains, with: "three failure domains", changes: inputs{failureDomains: trial.Strings(s.zones...)}},

		{topic: nullVersion, with: "kubernetes_version = null", changes: inputs{contract.Version: null}},
		withVersion(suffixedVersion, s.minor, s.patch, "+rke2r1"),
		withVersion(suffixedVersion, s.minor, s.patch, "+rke2r12"),
		withVersion(suffixedVersion, s.minor, s.patch, "+k3s1"),
		withVersion(otherVersion, s.minor, s.patch+10, ""),
		withVersion(otherVersion, s.minor+1, s.patch, ""),

		{topic: gzipPayload, with: "a gzipped payload", changes: inputs{contract.BootstrapData: compressed}},
		{topic: ignitionPayload, with: "an Ignition payload", changes: inputs{contract.BootstrapFormat: format, contract.BootstrapData: ignition}},

		{topic: someLabels, with: "four node_labels", changes: inputs{contract.NodeLabels: labels}},
		{topic: someLabels, with: "one entry in node_labels", changes: inputs{contract.NodeLabels: stringMap(sampleLabels[:2]...)}},
		{topic: autoscaled, with: "node_labels and autoscaling", changes: inputs{contract.NodeLabels: labels, contract.Autoscaling: scaling}},
		{
			topic: ignitionPayload, with: "node_labels and an Ignition payload",
			changes: inputs{contract.NodeLabels: labels, contract.BootstrapFormat: format, contract.BootstrapData: ignition},
		},
		{topic: gzipPayload, with: "node_labels and a gzipped payload", changes: inputs{contract.NodeLabels: labels, contract.BootstrapData: compressed}},

		s.withMembers("no instance yet", 0),
		s.withMembers("2 of 3 instances", 2),
		s.withMembers("5 live instances and 3 desired", 5),
		s.withMember("a starting instance", trial.Member{State: trial.Starting}),
		s.withMember("a stopping instance", trial.Member{State: trial.Stopping}),
		s.withMember("a stopped instance", trial.Member{State: trial.Stopped}),
		s.withMember("a terminated instance", trial.Member{State: trial.Terminated}),
		s.withMember("an instance of an earlier launch configuration", trial.Member{Outdated: true}),
		s.withMember("an instance in a zone that failure_domains no longer lists", trial.Member{Zone: s.zones[2]}),
		{topic: refreshed, with: "replicas = 0 and 2 instances still live", changes: inputs{contract.Replicas: cty.Zero}, cloud: running(0, 2, s.zones[:2])},
		{topic: refreshed, with: "a group that was autoscaled from 3 to 5", changes: inputs{contract.Autoscaling: scaling}, cloud: running(5, 5, s.zones[:2])},
		{topic: refreshed, with: "a desired capacity of 9 and autoscaling.max = 7", changes: inputs{contract.Autoscaling: scaling}, cloud: running(9, 9, s.zones[:2])},
		{topic: refreshed, with: "a desired capacity of 0 and autoscaling.min = 2", changes: inputs{contract.Autoscaling: scaling}, cloud: running(0, 0, nil)},
	}
	for _, key := range restrictedLabels {
		table = append(table, &situation{topic: restrictedLabel, with: "the label " + key, changes: inputs{contract.NodeLabels: stringMap(key, restrictedValue)}})
	}
	for _, row := range table {
		s.complete(row)
	}
	return table
}

func number(n int) cty.Value { return cty.NumberIntVal(int64(n)) }

func withReplicas(t topic, n int) *situation {
	return &situation{topic: t, with: fmt.Sprintf("replicas = %d", n), changes: inputs{contract.Replicas: number(n)}}
}

func withAutoscaling(low, high, replicas int) *situation {
	return &situation{
		topic: autoscaled, with: fmt.Sprintf("autoscaling from %d to %d and replicas = %d", low, high, replicas),
		changes: inputs{contract.Autoscaling: autoscaling(true, number(low), number(high)), contract.Replicas: number(replicas)},
	}
}

func withVersion(t topic, minor, patch int, suffix string) *situation {
	version := fmt.Sprintf("v1.%d.%d%s", minor, patch, suffix)
	return &situation{topic: t, with: fmt.Sprintf("kubernetes_version = %q", version), changes: inputs{contract.Version: cty.StringVal(version)}}
}

func (s sample) withMembers(with string, n int) *situation {
	return &situation{topic: refreshed, with: with, cloud: running(usualReplicas, n, s.zones[:2])}
}

// withMember changes the member in the middle, which neither the first nor the last stands for.
func (s sample) withMember(with string, m trial.Member) *situation {
	out := s.withMembers(with, usualReplicas)
	m.Number = 1
	m.Zone = cmp.Or(m.Zone, s.zones[1])
	out.cloud.Members[1] = m
	return out
}

// complete works out what follows from the changes of a situation.
func (s sample) complete(row *situation) {
	if row.size == nil {
		row.size = sizeWith(row.changes)
	}
	if row.cloud != nil {
		return
	}

	zones := s.zones[:2]
	if changed, found := row.changes[failureDomains]; found {
		zones = texts(changed)
	}
	if len(zones) == 0 {
		zones = s.zones[:1]
	}
	row.cloud = running(row.replicas(), row.replicas(), zones)
}

// running spreads members over zones. No cloud promises to begin with the first.
func running(desired, members int, zones []string) *trial.Cloud {
	cloud := &trial.Cloud{Desired: desired}
	for n := range members {
		cloud.Members = append(cloud.Members, trial.Member{Number: n, Zone: zones[(n+1)%len(zones)]})
	}
	return cloud
}
