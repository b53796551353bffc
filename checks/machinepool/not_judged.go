package machinepool

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// aspect is a part of the contract that only a trial can judge.
type aspect string

const (
	theMembers aspect = "the members"
	theIDs     aspect = "the provider IDs"
	theSize    aspect = "the size"
	theLabels  aspect = "the labels"
	thePayload aspect = "the payload"
)

var aspects = []aspect{theMembers, theIDs, theSize, theLabels, thePayload}

// blindSpot says why a trial shows nothing of an aspect.
type blindSpot struct{ cause, how string }

// judging adds to the body of a rule that it says when its aspect cannot be judged. Aspects that have the
// same cause share one note.
func judging(a aspect, check func(*Input, *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		check(in, out)

		spots := in.blindSpots()
		spot := spots[a]
		if spot.cause == "" {
			return
		}
		hidden := lists.Pick(aspects, func(other aspect) (string, bool) { return string(other), spots[other] == spot })
		out.Skip(model.NotEvaluated{ID: "unknown-value", Because: spot.cause + ", so " + enumerate(hidden) + " cannot be judged", How: spot.how})
	}
}

// enumerate joins words as in "a, b and c".
func enumerate(words []string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], ", ") + " and " + words[last]
}

func (in *Input) blindSpots() map[aspect]blindSpot {
	if in.blind == nil {
		in.blind = in.findBlindSpots()
	}
	return in.blind
}

func (in *Input) findBlindSpots() map[aspect]blindSpot {
	spots := map[aspect]blindSpot{}
	t := in.trials()
	if len(in.sinks()) == 0 || t.evaluator.Exhausted() {
		return spots // other rules say that
	}

	var forAll blindSpot
	if f := t.obstacle(t.usual); f != nil {
		forAll = blindSpot{"the condition at " + placeOf(f.At) + " rejects the pool that lint tries", tryByHand}
	} else if sink := in.uncountedSink(t.usual); sink != nil {
		forAll = t.usual.uncounted(sink)
	}
	if forAll.cause != "" {
		for _, a := range aspects {
			spots[a] = forAll
		}
		return spots
	}

	spots[theMembers] = in.membersBlindSpot()
	spots[theIDs] = in.idsBlindSpot()
	spots[theSize] = in.sizeBlindSpot()
	spots[theLabels] = in.userDataBlindSpot(about(t.all, someLabels)[0], contract.NodeLabels)
	spots[thePayload] = in.userDataBlindSpot(t.usual, contract.BootstrapData)
	return spots
}

const tryByHand = "check it with terraform test, or on a running pool"

func placeOf(at hcl.Range) string { return fmt.Sprintf("%s:%d", at.Filename, at.Start.Line) }

// hiddenBy names what keeps an expression of the resource at address unknown.
func (s *situation) hiddenBy(address string, expr hclsyntax.Expression) blindSpot {
	unknown := s.Hiding(address, expr)
	return blindSpot{unknown.Text + " at " + placeOf(unknown.At) + " is unknown", tryByHand}
}

func (s *situation) uncounted(n *flow.Node) blindSpot {
	r := n.Resource()
	if expr := cmp.Or(r.Count, r.ForEach, r.Enabled); expr != nil {
		return s.hiddenBy(n.Address(), expr)
	}
	return blindSpot{"the instances of " + n.Address() + " at " + placeOf(r.Block.DefRange()) + " are unknown", tryByHand}
}

func (in *Input) membersBlindSpot() blindSpot {
	t := in.trials()
	list, declared := in.output(contract.ProviderIDList)
	if !declared {
		return blindSpot{}
	}
	if spot := in.listBlindSpot(list.Expr); spot.cause != "" {
		return spot
	}

	for _, s := range about(t.accepted, refreshed) {
		if !s.Output(contract.ProviderIDList).IsKnown() {
			return s.hiddenBy("", list.Expr)
		}
	}
	if query := in.memberQuery(list); query != nil && t.usual.GuessesMembers(contract.ProviderIDList) {
		return blindSpot{
			"it is unknown which instances the filters of " + query.Address() + " at " + placeOf(query.Resource().Block.DefRange()) + " select",
			"select them by the tag aws:autoscaling:groupName",
		}
	}
	return blindSpot{}
}

// listBlindSpot is for a list of provider IDs that cannot be compared with the members at all.
func (in *Input) listBlindSpot(list hclsyntax.Expression) blindSpot {
	s := in.trials().usual
	if _, known := in.nodes(s); !known {
		sink := in.sinks()[0]
		if table.PlatformOf(sink.Resource().Type) == nil {
			return blindSpot{"lint cannot make up the instances of " + sink.Resource().Type, tryByHand}
		}
		return blindSpot{"it is unknown how the instances are divided among the groups such as " + sink.Address(), tryByHand}
	}
	if !s.Output(contract.ProviderIDList).IsKnown() {
		return s.hiddenBy("", list)
	}
	return blindSpot{}
}

func (in *Input) idsBlindSpot() blindSpot {
	list, declared := in.output(contract.ProviderIDList)
	if !declared {
		return blindSpot{}
	}
	if spot := in.listBlindSpot(list.Expr); spot.cause != "" {
		return spot
	}

	s := in.trials().usual
	nodes, _ := in.nodes(s)
	for _, id := range texts(s.Output(contract.ProviderIDList)) {
		identified := slices.ContainsFunc(nodes, func(n trial.Node) bool { return strings.HasSuffix(id, in.endingOf(s, n)) })
		if strings.HasPrefix(id, trial.Gap) || strings.Contains(id, trial.Gap) && !identified {
			return s.hiddenBy("", list.Expr)
		}
	}
	return blindSpot{}
}

func (in *Input) sizeBlindSpot() blindSpot {
	t := in.trials()
	scaled := about(t.accepted, autoscaled)
	for _, s := range append([]*situation{t.usual}, scaled[:min(1, len(scaled))]...) {
		for _, group := range lists.Filter(in.sinks(), hasDesiredCount) {
			for _, r := range in.limitHolders(s, group) {
				for _, a := range r.Find(desiredArgument(r.Row), minArgument(r.Row), maxArgument(r.Row)) {
					if !a.Value.IsKnown() {
						return s.hiddenBy(r.Address, a.Expr)
					}
				}
			}
		}
	}
	return blindSpot{}
}

// userDataBlindSpot is for an input that reaches the instances, but not in a part of the user data that is known.
func (in *Input) userDataBlindSpot(s *situation, input string) blindSpot {
	t := in.trials()
	if in.Module.Variable(input) == nil || !t.accepts(s) {
		return blindSpot{}
	}

	for _, sink := range in.sinks() {
		data := t.userData(s, sink)
		if inService(sink) || len(s.instancesOf(sink)) == 0 || data.shows(s, input) {
			continue
		}
		if lost, open := in.lacks(sink, input); lost != nil || open {
			continue // pool/bootstrap-stale and pool/labels-not-rendered say that
		}

		for _, a := range data.arguments {
			if strings.Contains(t.decode(trial.Sketch(a.Value)).text, trial.Gap) {
				return s.hiddenBy(a.address, a.Expr)
			}
		}
		for _, store := range t.stores {
			if s.Uncounted(store.Address()) {
				return s.uncounted(store)
			}
		}
	}
	return blindSpot{}
}
