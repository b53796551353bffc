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

// trials are the situations of one module with their results.
type trials struct {
	sample
	evaluator *trial.Evaluator
	// base has the usual inputs, from which each situation departs.
	base *trial.Run
	// standIns is base with stand-ins, once a situation has needed them.
	standIns *trial.Run
	outputs  map[string]valueSchema
	all      []*situation
	usual    *situation
	// accepted are those in which the apply succeeds, as far as is known.
	accepted []*situation
	// breaches are the results of firstBreach.
	breaches map[*[]resultCheck]*breach

	// stores hold objects that instances may fetch.
	stores  []*flow.Node
	decoded map[string]*decodedText
	sites   func() []*trial.Site
}

func (in *Input) trials() *trials {
	if in.tried != nil {
		return in.tried
	}

	t := &trials{sample: in.sample(), outputs: outputSchemas(in.Contract), decoded: map[string]*decodedText{}}
	t.breaches = map[*[]resultCheck]*breach{}
	t.evaluator = trial.New(in.Module, in.Contract)
	t.base = t.evaluator.Try(t.usualInputs(in.Module), trial.Cloud{})
	t.stores = lists.Filter(in.resources(), func(n *flow.Node) bool { return n.Kind() == provider.Store })
	t.ownZones = in.ownZones(t)
	t.all = t.situations()
	t.usual = t.all[0]
	for _, s := range t.all {
		t.start(s)
	}
	t.sites = sync.OnceValue(t.usual.Sites)
	t.accepted = lists.Filter(t.all, t.accepts)

	in.tried = t
	return t
}

func (t *trials) start(s *situation) {
	t.complete(s)
	s.Run = t.base.With(s.changes, inZones(*s.cloud, t.ownZones))
}

// inZones moves members out of any other zones. Without zones, they stay.
func inZones(cloud trial.Cloud, zones []string) trial.Cloud {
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

func texts(list cty.Value) []string {
	items, _ := trial.List(list)
	return lists.Map(items, trial.Sketch)
}

// about selects situations by their topics.
func about(list []*situation, topics ...topic) []*situation {
	return lists.Filter(list, func(s *situation) bool { return slices.Contains(topics, s.topic) })
}

// failsAnyway reports a failure that the usual pool has too. It is then due to a made-up name,
// or to a variable that users must set.
func (t *trials) failsAnyway(f trial.Failure) bool {
	return slices.ContainsFunc(t.usual.Failures(), func(usual trial.Failure) bool { return usual.At == f.At && usual.Cause == f.Cause })
}

// failures lists those of one cause that are due to the situation.
func (t *trials) failures(s *situation, cause trial.Cause) []trial.Failure {
	return lists.Filter(s.Failures(), func(f trial.Failure) bool { return f.Cause == cause && t.dueTo(s, f) })
}

func (t *trials) dueTo(s *situation, f trial.Failure) bool {
	if !t.failsAnyway(f) {
		return !s.MadeUp(f)
	}
	if s.topic != noDomains || s.MadeUp(f) {
		return false
	}

	// The module may need another number of zones than the usual pool has.
	return slices.ContainsFunc(about(t.all, otherDomains), func(other *situation) bool { return !other.failsAt(f.At) })
}

// madeUpNames are inputs that a module may restrict, without that saying anything about a situation.
var madeUpNames = []string{"machinepool_name", "captf_cluster", "captf_object", contract.Tags}

func (t *trials) accepts(s *situation) bool { return t.obstacle(s) == nil }

// obstacle is the failure that ends the apply in a situation, or nil.
func (t *trials) obstacle(s *situation) *trial.Failure {
	for _, f := range s.Failures() {
		switch {
		case f.Cause == trial.Undecided, s.DependsOnlyOn(f, madeUpNames...):
		case !t.failsAnyway(f):
			return &f
		case f.Configurable(), s.ReadsExports(f):
		case f.Cause == trial.Rejected:
			return &f
		}
	}
	return nil
}

// rejects reports an obstacle that the usual pool does not have.
func (t *trials) rejects(s *situation) bool {
	for _, f := range s.Failures() {
		if f.Cause != trial.Undecided && !s.DependsOnlyOn(f, madeUpNames...) && !t.failsAnyway(f) {
			return true
		}
	}
	return false
}

// mayReject reports a condition on an input whose outcome is unknown.
func (s *situation) mayReject(input string) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool { return f.Cause == trial.Undecided && s.DependsOn(f, input) })
}

// faults lists what keeps a module from working in a situation that it has to support. A condition
// that users can meet through a variable of the module is none, and excuses what fails behind it.
func (t *trials) faults(s *situation) []trial.Failure {
	rejected := t.failures(s, trial.Rejected)
	if len(rejected) == 0 {
		return t.failures(s, trial.Broken)
	}
	if !slices.Contains(mandatory, s.topic) {
		return nil
	}
	if s.topic == refreshed {
		return rejected // no variable keeps instances from starting and stopping
	}
	return lists.Filter(rejected, s.Unavoidable)
}

// mandatory are the topics that a module may not reject.
var mandatory = []topic{zeroReplicas, noDomains, nullVersion, suffixedVersion, refreshed}

// finding shows the input and the result.
func (s *situation) finding(at hcl.Range, subject, format string, args ...any) model.Finding {
	return found(at, subject, "with %s, %s", s.with, fmt.Sprintf(format, args...))
}

func (s *situation) failed(f trial.Failure) model.Finding {
	place := fmt.Sprintf("%s:%d", path.Base(f.At.Filename), f.At.Start.Line)
	if f.Cause == trial.Rejected {
		return s.finding(f.At, f.Subject, "%s fails: the condition is false", place)
	}
	return s.finding(f.At, f.Subject, "%s fails: %s", place, f.Reason)
}

// instancesOf lists the evaluated instances of some resources.
func (s *situation) instancesOf(nodes ...*flow.Node) []*trial.Resource {
	var out []*trial.Resource
	for _, r := range s.Resources() {
		if slices.ContainsFunc(nodes, func(n *flow.Node) bool { return n.Address() == r.Address }) {
			out = append(out, r)
		}
	}
	return out
}

// breach is a result that the contract forbids.
type breach struct {
	at      hcl.Range
	subject string
	// result is the message after the input.
	result string
	// with names the input, where the name of the situation would not help.
	with   string
	advice string
	// suspected makes the finding a warning, where its rule's is an error.
	suspected bool
}

func (b *breach) advising(format string, args ...any) *breach {
	b.advice = fmt.Sprintf(format, args...)
	return b
}

func (b *breach) suspectedIf(doubt bool) *breach {
	b.suspected = doubt
	return b
}

func breachAt(at hcl.Range, subject, format string, args ...any) *breach {
	return &breach{at: at, subject: subject, result: fmt.Sprintf(format, args...)}
}

func (in *Input) outputBreach(name, format string, args ...any) *breach {
	return breachAt(in.Module.Output(name).Value.Expr.Range(), "output."+name, format, args...)
}

// resultCheck tests the results of one situation. It returns nil for those that are right or unknown.
type resultCheck func(in *Input, s *situation) *breach

// firstBreach makes a rule body that reports one situation, since one mistake shows in many. It remembers
// the result, because rules run again to find the findings that a cause holds back.
func firstBreach(list ...resultCheck) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		t := in.trials()
		b, searched := t.breaches[&list]
		if !searched {
			b = in.findBreach(list)
			t.breaches[&list] = b
		}

		switch {
		case b == nil:
		case b.suspected:
			out.Report(rated(b.finding(), model.Warning))
		default:
			out.Report(b.finding())
		}
	}
}

// findBreach prefers a proven breach to one that is suspected.
func (in *Input) findBreach(list []resultCheck) *breach {
	var suspicion *breach
	for _, s := range in.trials().accepted {
		for _, check := range list {
			b := check(in, s)
			if b == nil {
				continue
			}
			b.with = cmp.Or(b.with, s.with)
			if !b.suspected {
				return b
			}
			suspicion = cmp.Or(suspicion, b)
		}
	}
	return suspicion
}

func (b *breach) finding() model.Finding {
	return cure(found(b.at, b.subject, "with %s, %s", b.with, b.result), b.advice, nil)
}

// shown quotes a text of an output, which the controller publishes anyway.
func shown(text string) string {
	return fmt.Sprintf("%.200q", strings.ReplaceAll(text, trial.Gap, "..."))
}

// written is the text of some arguments in all instances of a resource.
func (s *situation) written(address string, paths ...string) string {
	var values []string
	for _, r := range s.Resources() {
		if r.Address == address {
			values = append(values, lists.Map(r.Find(paths...), func(a trial.Argument) string { return trial.Sketch(a.Value) })...)
		}
	}
	return strings.Join(values, "\n")
}
