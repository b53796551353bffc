package machinepool

import (
	"cmp"
	"fmt"
	"strings"
	"sync"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// scenarioTableCache holds the scenarios for each sampleValues, which most modules of a cloud share.
var scenarioTableCache sync.Map

// newScenarios returns fresh copies of all scenarios, not yet started. The typical pool comes first.
func (s sampleValues) newScenarios() []*scenario {
	key := fmt.Sprint(s.zones, s.poolZones(), s.release, s.release.isListed)
	shared, _ := scenarioTableCache.LoadOrStore(key, sync.OnceValue(s.buildScenarioTable))

	var out []*scenario
	for _, row := range shared.(func() []*scenario)() {
		clone := *row
		out = append(out, &clone)
	}
	return out
}

// buildScenarioTable lists the situations in which lint evaluates a Terraform module. The first is the
// typical pool: three running instances in two of three zones, without labels or autoscaling. Each other
// row states only how its inputs or its simulated instances differ from that. Rules select rows by
// topic, and rely on their order within a topic.
func (s sampleValues) buildScenarioTable() []*scenario {
	labels := stringMap(sampleLabels...)
	compressed := cty.StringVal(gzipSample)
	ignition := ignitionPayload()
	format := cty.StringVal(ignitionFormat)
	scaling := autoscalingValue(true, numberValue(sampleMinSize), numberValue(sampleMaxSize))
	null := cty.NullVal(cty.String)

	table := []*scenario{
		replicasScenario(typicalPoolTopic, typicalReplicas),
		replicasScenario(zeroReplicasTopic, 0),
		replicasScenario(otherSizeTopic, 1),
		replicasScenario(otherSizeTopic, 12),

		autoscalingScenario(sampleMinSize, sampleMaxSize, typicalReplicas),
		autoscalingScenario(0, 500, typicalReplicas),
		autoscalingScenario(typicalReplicas, typicalReplicas, typicalReplicas),
		autoscalingScenario(0, sampleMaxSize, 0),
		autoscalingScenario(0, 0, 0),

		{topic: noDomainsTopic, description: "failure_domains = []", changes: inputs{failureDomains: trial.StringList()}},
		{topic: otherDomainsTopic, description: "one failure domain", changes: inputs{failureDomains: trial.StringList(s.zones[1])}},
		{topic: otherDomainsTopic, description: "three failure domains", changes: inputs{failureDomains: trial.StringList(s.zones...)}},

		{topic: nullVersionTopic, description: "kubernetes_version = null", changes: inputs{contract.Version: null}},
	}
	table = append(table, s.versionScenarios()...)
	table = append(table, []*scenario{
		{topic: gzipPayloadTopic, description: "gzipped bootstrap data", changes: inputs{contract.BootstrapData: compressed}},
		{topic: ignitionPayloadTopic, description: "bootstrap data in Ignition format", changes: inputs{contract.BootstrapFormat: format, contract.BootstrapData: ignition}},

		{topic: someLabelsTopic, description: "four entries in node_labels", changes: inputs{contract.NodeLabels: labels}},
		{topic: someLabelsTopic, description: "one entry in node_labels", changes: inputs{contract.NodeLabels: stringMap(sampleLabels[:2]...)}},
		{topic: autoscaledTopic, description: "node_labels and autoscaling", changes: inputs{contract.NodeLabels: labels, contract.Autoscaling: scaling}},
		{
			topic: ignitionPayloadTopic, description: "node_labels and bootstrap data in Ignition format",
			changes: inputs{contract.NodeLabels: labels, contract.BootstrapFormat: format, contract.BootstrapData: ignition},
		},
		{topic: gzipPayloadTopic, description: "node_labels and gzipped bootstrap data", changes: inputs{contract.NodeLabels: labels, contract.BootstrapData: compressed}},

		s.instanceCountScenario("no instance yet", 0),
		s.instanceCountScenario("2 of its 3 desired instances", 2),
		s.instanceCountScenario("5 instances and a desired capacity of 3", 5),
		s.oneInstanceScenario("a starting instance", trial.Member{State: trial.Starting}),
		s.oneInstanceScenario("a stopping instance", trial.Member{State: trial.Stopping}),
		s.oneInstanceScenario("a stopped instance", trial.Member{State: trial.Stopped}),
		s.oneInstanceScenario("a terminated instance", trial.Member{State: trial.Terminated}),
		s.oneInstanceScenario("an instance from an earlier launch template", trial.Member{Outdated: true}),
		s.oneInstanceScenario("an instance in a zone that failure_domains no longer lists", trial.Member{Zone: s.zones[2]}),
		{topic: cloudChangedTopic, description: "replicas = 0 and 2 instances " +
			"that are still running", changes: inputs{contract.Replicas: cty.Zero}, cloud: runningCloud(0, 2, s.poolZones())},
		{topic: cloudChangedTopic, description: "a scaling group that was autoscaled " +
			"from 3 to 5 instances", changes: inputs{contract.Autoscaling: scaling}, cloud: runningCloud(5, 5, s.poolZones())},
		{topic: cloudChangedTopic, description: "a desired capacity of 9 and autoscaling.max = 7", changes: inputs{contract.Autoscaling: scaling}, cloud: runningCloud(9, 9, s.poolZones())},
		{topic: cloudChangedTopic, description: "a desired capacity of 0 and autoscaling.min = 2", changes: inputs{contract.Autoscaling: scaling}, cloud: runningCloud(0, 0, nil)},
	}...)
	for _, key := range restrictedLabels {
		table = append(table, &scenario{topic: restrictedLabelTopic, description: "the label " + key, changes: inputs{contract.NodeLabels: stringMap(key, restrictedValue)}})
	}
	for _, row := range table {
		s.fillDefaults(row)
	}
	return table
}

func numberValue(n int) cty.Value { return cty.NumberIntVal(int64(n)) }

func replicasScenario(t topic, n int) *scenario {
	return &scenario{topic: t, description: fmt.Sprintf("replicas = %d", n), changes: inputs{contract.Replicas: numberValue(n)}}
}

func autoscalingScenario(low, high, replicas int) *scenario {
	return &scenario{
		topic: autoscaledTopic, description: fmt.Sprintf("an autoscaling range of %d to %d and replicas = %d", low, high, replicas),
		changes: inputs{contract.Autoscaling: autoscalingValue(true, numberValue(low), numberValue(high)), contract.Replicas: numberValue(replicas)},
	}
}

// versionScenarios vary the suffix of the typical pool's release, then its patch, and then its minor.
func (s sampleValues) versionScenarios() []*scenario {
	suffixes := []string{"+rke2r1", "+rke2r12", "+k3s1"}
	if s.release.isListed {
		suffixes = []string{s.release.suffix} // The module may reject the builds that it does not list.
	}

	var out []*scenario
	for _, suffix := range suffixes {
		// The typical pool has a suffix only if the module is for that distribution alone.
		if strings.HasPrefix(suffix, s.release.suffix) {
			suffixed := s.release
			suffixed.suffix = suffix
			out = append(out, versionScenario(suffixedVersionTopic, suffixed))
		}
	}

	laterPatch := s.release
	laterPatch.patch += 10
	nextMinor := s.release
	nextMinor.minor++
	return append(out, versionScenario(otherVersionTopic, laterPatch), versionScenario(otherVersionTopic, nextMinor))
}

func versionScenario(t topic, r release) *scenario {
	version := r.String()
	return &scenario{topic: t, description: fmt.Sprintf("kubernetes_version = %q", version), changes: inputs{contract.Version: cty.StringVal(version)}}
}

func (s sampleValues) instanceCountScenario(description string, n int) *scenario {
	return &scenario{topic: cloudChangedTopic, description: description, cloud: runningCloud(typicalReplicas, n, s.poolZones())}
}

// oneInstanceScenario replaces the middle instance by m, so that a module which reads only the first or
// last misses it.
func (s sampleValues) oneInstanceScenario(description string, m trial.Member) *scenario {
	out := s.instanceCountScenario(description, typicalReplicas)
	m.Number = 1
	m.Zone = cmp.Or(m.Zone, s.poolZones()[min(1, s.poolZoneCount-1)])
	out.cloud.Members[1] = m
	return out
}

// fillDefaults derives the size and, if it is not set, a cloud in which all replicas run.
func (s sampleValues) fillDefaults(row *scenario) {
	if row.size == nil {
		row.size = requestedSize(row.changes)
	}
	if row.cloud != nil {
		return
	}

	zones := s.poolZones()
	if changed, found := row.changes[failureDomains]; found {
		zones = knownStrings(changed)
	}
	if len(zones) == 0 {
		zones = s.zones[:1]
	}
	row.cloud = runningCloud(row.replicas(), row.replicas(), zones)
}

// runningCloud spreads running instances over zones. It starts with the second zone, as no cloud
// promises to start with the first.
func runningCloud(desired, members int, zones []string) *trial.Cloud {
	cloud := &trial.Cloud{Desired: desired}
	for n := range members {
		cloud.Members = append(cloud.Members, trial.Member{Number: n, Zone: zones[(n+1)%len(zones)]})
	}
	return cloud
}
