package machinepool

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// contractAspect is a part of the contract that is checked by evaluating the module in scenarios: sets
// of sample inputs with a simulated cloud.
type contractAspect string

const (
	membersAspect     contractAspect = "the list of instances"
	providerIDsAspect contractAspect = "the provider IDs"
	sizeAspect        contractAspect = "the pool's size"
	labelsAspect      contractAspect = "the node labels"
	payloadAspect     contractAspect = "the bootstrap data"
)

var aspects = []contractAspect{membersAspect, providerIDsAspect, sizeAspect, labelsAspect, payloadAspect}

// blindSpot says why an aspect cannot be checked, and what the user can do. For example, if a module
// builds its provider IDs from var.captf_cluster_outputs.zone, only a real cluster shows whether they
// are right. The rule then finds no fault, and lint must say that it did not check them.
type blindSpot struct{ cause, remedy string }

// checkable is the result for an aspect that needs no note.
var checkable blindSpot

// noResourceAddress is the address for an expression that belongs to no resource, such as an output.
const noResourceAddress = ""

// withNoteIfUncheckable wraps a rule's Check function, and adds a not-evaluated note if its aspect
// cannot be checked. Aspects with the same cause share one note.
func withNoteIfUncheckable(a contractAspect, check func(*Input, *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		check(in, out)

		spots := in.blindSpots()
		spot := spots[a]
		if spot == checkable {
			return
		}
		hidden := lists.FilterMap(aspects, func(other contractAspect) (string, bool) { return string(other), spots[other] == spot })
		out.Skip(model.NotEvaluated{ID: "unknown-value", Because: spot.cause + ", so lint cannot check " + lists.JoinWithAnd(hidden), How: spot.remedy})
	}
}

func (in *Input) blindSpots() map[contractAspect]blindSpot {
	if in.cachedBlindSpots == nil {
		in.cachedBlindSpots = in.findBlindSpots()
	}
	return in.cachedBlindSpots
}

func (in *Input) findBlindSpots() map[contractAspect]blindSpot {
	spots := map[contractAspect]blindSpot{}
	scenarios := in.scenarios()
	if len(in.poolResources()) == 0 || scenarios.evaluator.Exhausted() {
		return spots // Other rules add the notes for these cases.
	}

	if forAll := in.typicalPoolBlindSpot(); forAll != checkable {
		for _, a := range aspects {
			spots[a] = forAll
		}
		return spots
	}

	spots[membersAspect] = in.membersBlindSpot()
	spots[providerIDsAspect] = in.idsBlindSpot()
	spots[sizeAspect] = in.sizeBlindSpot()
	withLabels := scenariosWithTopic(scenarios.all, someLabelsTopic)[0]
	spots[labelsAspect] = in.userDataBlindSpot(withLabels, contract.NodeLabels)
	spots[payloadAspect] = in.userDataBlindSpot(scenarios.typicalPool, contract.BootstrapData)
	return spots
}

// typicalPoolBlindSpot explains why not even the basic scenario can be evaluated, which hides every
// aspect.
func (in *Input) typicalPoolBlindSpot() blindSpot {
	scenarios := in.scenarios()
	if f := scenarios.blockingFailure(scenarios.typicalPool); f != nil {
		return blindSpot{"the condition at " + fileAndLine(f.At) + " rejects the sample inputs with which lint evaluates the module", testManuallyAdvice}
	}
	if pool := in.poolWithUnknownCount(scenarios.typicalPool); pool != nil {
		return scenarios.typicalPool.unknownCountBlindSpot(pool)
	}
	return checkable
}

const testManuallyAdvice = "check this part of the module yourself, with terraform test or on a running pool"

func fileAndLine(at hcl.Range) string { return fmt.Sprintf("%s:%d", at.Filename, at.Start.Line) }

// unknownValueBlindSpot names the reference because of which expr, in the resource at address, is
// unknown.
func (s *scenario) unknownValueBlindSpot(address string, expr hclsyntax.Expression) blindSpot {
	unknown := s.CauseOfUnknown(address, expr)
	return blindSpot{"the value of " + unknown.Text + " at " + fileAndLine(unknown.At) + " is unknown", testManuallyAdvice}
}

func (s *scenario) unknownCountBlindSpot(n *flow.Node) blindSpot {
	r := n.Resource()
	if expr := cmp.Or(r.Count, r.ForEach, r.Enabled); expr != nil {
		return s.unknownValueBlindSpot(n.Address(), expr)
	}
	return blindSpot{"the number of instances of " + n.Address() + " at " + fileAndLine(r.Block.DefRange()) + " is unknown", testManuallyAdvice}
}

// sizeBlindSpot explains why the pool's size cannot be computed: its machines have an unknown count, they are
// divided among several resources, or an argument such as max_size is unknown. Autoscaling may change the
// last two, so an autoscaled scenario is examined as well.
func (in *Input) sizeBlindSpot() blindSpot {
	scenarios := in.scenarios()
	for _, machine := range in.nodeMachines() {
		if scenarios.typicalPool.HasUnknownCount(machine.Address()) {
			return scenarios.typicalPool.unknownCountBlindSpot(machine)
		}
	}

	examined := []*scenario{scenarios.typicalPool}
	if autoscaled := scenariosWithTopic(scenarios.succeeding, autoscaledTopic); len(autoscaled) > 0 {
		examined = append(examined, autoscaled[0])
	}
	for _, s := range examined {
		if spot := in.dividedPoolBlindSpot(s); spot != checkable {
			return spot
		}
		if spot := in.sizeArgumentBlindSpot(s); spot != checkable {
			return spot
		}
	}
	return checkable
}

// sizeArgumentBlindSpot finds a desired count, minimum or maximum whose value is unknown.
func (in *Input) sizeArgumentBlindSpot(s *scenario) blindSpot {
	for _, group := range lists.Filter(in.poolResources(), hasDesiredCount) {
		for _, r := range in.groupAndEnabledScalers(s, group) {
			for _, a := range r.Find(desiredArgument(r.TypeFacts), minArgument(r.TypeFacts), maxArgument(r.TypeFacts)) {
				if !a.Value.IsKnown() {
					return s.unknownValueBlindSpot(r.Address, a.Expr)
				}
			}
		}
	}
	return checkable
}

// userDataBlindSpot handles an input that reaches the instances according to the module's references, but
// whose sample value is not in the evaluated user data. It names the unknown part that may contain it.
func (in *Input) userDataBlindSpot(s *scenario, input string) blindSpot {
	scenarios := in.scenarios()
	if in.Module.Variable(input) == nil || !scenarios.applySucceeds(s) {
		return checkable
	}

	for _, pool := range in.poolResources() {
		data := scenarios.userData(s, pool)
		hasUserDataToCheck := !isManagedNodePool(pool) && len(s.instancesOf(pool)) > 0
		if !hasUserDataToCheck || data.containsInput(s, input) {
			continue
		}
		if in.checkDelivery(pool, input).state != inputDelivered {
			continue // pool/bootstrap-stale and pool/labels-not-rendered say that
		}

		for _, a := range data.arguments {
			decoded := scenarios.decode(trial.KnownText(a.Value)).text
			if strings.Contains(decoded, trial.UnknownMark) {
				return s.unknownValueBlindSpot(a.address, a.Expr)
			}
		}
		// The instances may also fetch the input from a stored object, such as one in a bucket.
		for _, store := range scenarios.stores {
			if s.HasUnknownCount(store.Address()) {
				return s.unknownCountBlindSpot(store)
			}
		}
	}
	return checkable
}
