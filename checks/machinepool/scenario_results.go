package machinepool

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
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
	// standInRun is baseRun with one instance assumed for each block of unknown count. It is created on
	// first use.
	standInRun    *trial.Run
	outputSchemas map[string]valueSchema
	all           []*scenario
	typicalPool   *scenario
	// succeeding are the scenarios in which the apply is not known to fail.
	succeeding     []*scenario
	violationCache map[*[]scenarioCheck]*violation

	// stores are the resources that hold objects which instances may fetch.
	stores  []*flow.Node
	decoded map[string]*decodedText
	sites   func() []*trial.Site
}

func (in *Input) scenarios() *scenarioSet {
	if in.cachedScenarios != nil {
		return in.cachedScenarios
	}

	set := &scenarioSet{sampleValues: in.chooseSampleValues(), outputSchemas: outputSchemas(in.Contract), decoded: map[string]*decodedText{}}
	set.violationCache = map[*[]scenarioCheck]*violation{}
	set.evaluator = trial.New(in.Module, in.Contract)
	set.baseRun = set.evaluator.Start(set.typicalInputs(in.Module), trial.Cloud{})
	set.stores = lists.Filter(in.managedResources(), func(n *flow.Node) bool { return n.Kind() == provider.Store })
	set.hardcodedZones = in.hardcodedZones(set)
	set.all = set.newScenarios()
	set.typicalPool = set.all[0]
	for _, s := range set.all {
		set.start(s)
	}
	set.sites = sync.OnceValue(set.typicalPool.Sites)
	set.succeeding = lists.Filter(set.all, set.applySucceeds)

	in.cachedScenarios = set
	return set
}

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

// alsoFailsForTypicalPool reports whether f also occurs for the typical pool. Its cause is then a
// sample name, or a variable that users must set.
func (set *scenarioSet) alsoFailsForTypicalPool(f trial.Failure) bool {
	return slices.ContainsFunc(set.typicalPool.Failures(), func(usual trial.Failure) bool { return usual.At == f.At && usual.Cause == f.Cause })
}

func (set *scenarioSet) failuresCausedBy(s *scenario, cause trial.Cause) []trial.Failure {
	return lists.Filter(s.Failures(), func(f trial.Failure) bool { return f.Cause == cause && set.isCausedBy(s, f) })
}

func (set *scenarioSet) isCausedBy(s *scenario, f trial.Failure) bool {
	if !set.alsoFailsForTypicalPool(f) {
		return !s.MayBeDueToClusterOutputs(f)
	}
	if s.topic != noDomainsTopic || s.MayBeDueToClusterOutputs(f) {
		return false
	}

	// The typical pool may fail only because the module needs another number of zones than it has.
	return slices.ContainsFunc(scenariosWithTopic(set.all, otherDomainsTopic), func(other *scenario) bool { return !other.failsAt(f.At) })
}

// sampleNameInputs have arbitrary sample values. A module may reject those, which says nothing about a
// scenario.
var sampleNameInputs = []string{"machinepool_name", "captf_cluster", "captf_object", contract.Tags}

func (set *scenarioSet) applySucceeds(s *scenario) bool { return set.blockingFailure(s) == nil }

// blockingFailure returns the failure that ends the apply in a scenario, or nil.
func (set *scenarioSet) blockingFailure(s *scenario) *trial.Failure {
	for _, f := range s.Failures() {
		switch {
		case f.Cause == trial.ConditionUnknown, s.DependsOnlyOn(f, sampleNameInputs...):
			// It may not fail with real inputs.
		case !set.alsoFailsForTypicalPool(f):
			return &f
		case f.DependsOnUserVariables(), s.ReadsClusterOutputs(f):
			// The user's settings or the real cluster may avoid it.
		case f.Cause == trial.ConditionFalse:
			return &f
		}
	}
	return nil
}

// rejectsScenario reports whether the scenario has a failure that the typical pool does not have.
func (set *scenarioSet) rejectsScenario(s *scenario) bool {
	for _, f := range s.Failures() {
		if f.Cause != trial.ConditionUnknown && !s.DependsOnlyOn(f, sampleNameInputs...) && !set.alsoFailsForTypicalPool(f) {
			return true
		}
	}
	return false
}

// mayReject reports whether a condition on the input has an unknown value in the scenario. The
// evaluation records only which whole variables a condition read, so the static analysis must confirm
// that the input reaches the attributes that it reads.
func (in *Input) mayReject(s *scenario, input string) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool {
		return f.Cause == trial.ConditionUnknown && s.DependsOn(f, input) && in.allInputsFlow().ConditionMayRead(f.At, input)
	})
}

// failuresForbiddenByContract returns the false validations and conditions of a scenario or, if there
// are none, its evaluation errors. A false condition is allowed if the module may reject the topic, or
// if users can meet it by setting a variable.
func (set *scenarioSet) failuresForbiddenByContract(s *scenario) []trial.Failure {
	rejected := set.failuresCausedBy(s, trial.ConditionFalse)
	if len(rejected) == 0 {
		return set.failuresCausedBy(s, trial.EvaluationError)
	}
	if !slices.Contains(mandatoryTopics, s.topic) {
		return nil
	}
	if s.topic == cloudChangedTopic {
		return rejected // no variable keeps instances from starting and stopping
	}
	return lists.Filter(rejected, s.FailsForAnyUserVariables)
}

// mandatoryTopics are those that a module may not reject.
var mandatoryTopics = []topic{zeroReplicasTopic, noDomainsTopic, nullVersionTopic, suffixedVersionTopic, cloudChangedTopic}

// scenarioMessage is the format of a message that names a scenario, and then what goes wrong in it.
const scenarioMessage = "in a simulated pool with %s, %s"

func (s *scenario) newFinding(at hcl.Range, subject, format string, args ...any) model.Finding {
	return newFinding(at, subject, scenarioMessage, s.description, fmt.Sprintf(format, args...))
}

func (s *scenario) failureFinding(f trial.Failure) model.Finding {
	place := fmt.Sprintf("%s:%d", path.Base(f.At.Filename), f.At.Start.Line)
	if f.Cause == trial.ConditionFalse {
		return s.newFinding(f.At, f.Subject, "the validation or condition at %s is false, so Terraform stops with an error", place)
	}
	return s.newFinding(f.At, f.Subject, "the expression at %s fails (%s), so Terraform stops with an error", place, f.Reason)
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

// violation is a result of a scenario that the contract forbids.
type violation struct {
	at      hcl.Range
	subject string
	// result is the part of the message that follows the inputs.
	result string
	// inputDescription replaces the scenario's description, if it is set.
	inputDescription string
	advice           string
	// uncertain lowers the finding to a warning.
	uncertain bool
}

func (v *violation) withAdvice(format string, args ...any) *violation {
	v.advice = fmt.Sprintf(format, args...)
	return v
}

func (v *violation) asWarningIf(uncertain bool) *violation {
	v.uncertain = uncertain
	return v
}

func newViolation(at hcl.Range, subject, format string, args ...any) *violation {
	return &violation{at: at, subject: subject, result: fmt.Sprintf(format, args...)}
}

func (in *Input) outputViolation(name, format string, args ...any) *violation {
	return newViolation(in.Module.Output(name).Value.Expr.Range(), "output."+name, format, args...)
}

// scenarioCheck checks the results of one scenario. It returns nil if they are right or unknown.
type scenarioCheck func(in *Input, s *scenario) *violation

// reportFirstViolation returns a rule's Check function that reports one violation, since one mistake
// shows in many scenarios. It caches the result, because lint runs the rules a second time to list the
// findings that it had hidden as symptoms of others.
func reportFirstViolation(checks ...scenarioCheck) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		scenarios := in.scenarios()
		v, searched := scenarios.violationCache[&checks]
		if !searched {
			v = in.findViolation(checks)
			scenarios.violationCache[&checks] = v
		}

		switch {
		case v == nil:
			return
		case v.uncertain:
			out.Report(withSeverity(v.finding(), model.Warning))
		default:
			out.Report(v.finding())
		}
	}
}

// findViolation runs the checks in each succeeding scenario. It prefers a certain violation to an
// uncertain one.
func (in *Input) findViolation(checks []scenarioCheck) *violation {
	var firstUncertain *violation
	for _, s := range in.scenarios().succeeding {
		for _, check := range checks {
			v := check(in, s)
			if v == nil {
				continue
			}
			v.inputDescription = cmp.Or(v.inputDescription, s.description)
			if !v.uncertain {
				return v
			}
			firstUncertain = cmp.Or(firstUncertain, v)
		}
	}
	return firstUncertain
}

func (v *violation) finding() model.Finding {
	return withAdvice(newFinding(v.at, v.subject, scenarioMessage, v.inputDescription, v.result), v.advice)
}

// quoteOutputValue quotes a value for a message. Outputs are not secret, as the controller publishes
// them.
func quoteOutputValue(text string) string {
	return fmt.Sprintf("%.200q", strings.ReplaceAll(text, trial.UnknownMark, "..."))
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
