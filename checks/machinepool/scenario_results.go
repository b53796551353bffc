package machinepool

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// scenarioSet holds a module's scenarios (sample inputs with a simulated cloud) and their results.
type scenarioSet struct {
	sampleValues
	evaluator *trial.Evaluator
	// baseRun has the inputs of the typical pool, of which each scenario changes some.
	baseRun *trial.Run
	// runWithAssumedBlocks is baseRun with one instance assumed for each block of unknown count. It is
	// created on first use.
	runWithAssumedBlocks *trial.Run
	outputSchemas        map[string]valueSchema
	all                  []*scenario
	// typicalPool has three running instances, no labels and no autoscaling.
	typicalPool *scenario
	// succeeding are the scenarios in which the apply is not known to fail.
	succeeding []*scenario
	// violationCache holds the result of each rule, by its list of checks.
	violationCache map[*[]scenarioCheck]*violation

	// stores are the resources that hold objects which instances may fetch.
	stores []*flow.Node
	// decoded caches user data by its text before base64 is decoded.
	decoded map[string]*decodedText
	// userDataExpressions returns the locals, outputs and arguments whose value may be user data.
	userDataExpressions func() []*trial.Site
}

// scenarios evaluates the module for every scenario, such as replicas = 0 or a stopped instance, on
// first use. All rules share the results.
func (in *Input) scenarios() *scenarioSet {
	if in.cachedScenarios != nil {
		return in.cachedScenarios
	}

	set := &scenarioSet{sampleValues: in.chooseSampleValues(), outputSchemas: outputSchemas(in.Contract), decoded: map[string]*decodedText{}}
	set.violationCache = map[*[]scenarioCheck]*violation{}
	set.evaluator = trial.New(in.Module, in.Contract)
	set.baseRun = set.evaluator.Start(set.typicalInputs(in.Module), trial.Cloud{})
	if count := set.acceptedZoneCount(); count != set.poolZoneCount {
		set.poolZoneCount = count
		set.baseRun = set.evaluator.Start(set.typicalInputs(in.Module), trial.Cloud{})
	}
	set.stores = lists.Filter(in.managedResources(), func(n *flow.Node) bool { return n.Kind() == provider.Store })
	set.hardcodedZones = in.hardcodedZones(set)
	set.all = set.newScenarios()
	set.typicalPool = set.all[0]
	for _, s := range set.all {
		set.start(s)
	}
	set.userDataExpressions = sync.OnceValue(set.typicalPool.Sites)
	set.succeeding = lists.Filter(set.all, set.applySucceeds)

	in.cachedScenarios = set
	return set
}

// start attaches an evaluation to s, from which its outputs, resources and failures can be read. If the
// module uses fixed zones, the simulated instances are placed there.
func (set *scenarioSet) start(s *scenario) {
	set.fillDefaults(s)
	s.Run = set.baseRun.With(s.changes, moveToZones(*s.cloud, set.hardcodedZones))
}

// moveToZones moves the instances that are in other zones into these. An empty list changes nothing.
func moveToZones(cloud trial.Cloud, zones []string) trial.Cloud {
	if len(zones) == 0 {
		return cloud
	}

	cloud.Members = slices.Clone(cloud.Members)
	for n, m := range cloud.Members {
		if !slices.Contains(zones, m.Zone) {
			cloud.Members[n].Zone = zones[n%len(zones)]
		}
	}
	return cloud
}

func knownStrings(list cty.Value) []string {
	items, _ := trial.AsList(list)
	return lists.Map(items, trial.KnownText)
}

func scenariosWithTopic(list []*scenario, topics ...topic) []*scenario {
	return lists.Filter(list, func(s *scenario) bool { return slices.Contains(topics, s.topic) })
}

// scenarioMessage is the format of a message that names a scenario, and then what goes wrong in it.
const scenarioMessage = "in a simulated pool with %s, %s"

func (s *scenario) newFinding(at hcl.Range, subject, format string, args ...any) model.Finding {
	return newFinding(at, subject, scenarioMessage, s.description, fmt.Sprintf(format, args...))
}

func (s *scenario) instancesOf(nodes ...*flow.Node) []*trial.Resource {
	var out []*trial.Resource
	for _, r := range s.Resources() {
		if slices.ContainsFunc(nodes, func(n *flow.Node) bool { return n.Address() == r.Address }) {
			out = append(out, r)
		}
	}
	return out
}

// argumentText joins the values of some arguments in all instances of a resource.
func (s *scenario) argumentText(address string, paths ...string) string {
	var values []string
	for _, r := range s.Resources() {
		if r.Address == address {
			values = append(values, lists.Map(r.Find(paths...), func(a trial.Argument) string { return trial.KnownText(a.Value) })...)
		}
	}
	return strings.Join(values, "\n")
}
