package machinepool

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// userData is what a pool's instances start with in one scenario, including the stored objects that
// they may fetch.
type userData struct {
	pool *flow.Node
	// arguments are those that hold user data, such as user_data of a launch template, followed by all
	// arguments of stored objects, such as an aws_s3_object.
	arguments []resourceArgument
	// at is the position of the first argument, to which findings point.
	at hcl.Range
	// values has the text of each argument, which may still be base64.
	values []string
	// decodedText joins all values, so that a rule can search them at once.
	*decodedText
}

type decodedText struct {
	// text has every layer of base64 decoded.
	text string
	// withoutComments is text without the lines that start with #.
	withoutComments string
	// kubeletLabelKeys are the labels that the text gives to the kubelet, as with --node-labels.
	kubeletLabelKeys []string
}

type resourceArgument struct {
	trial.Argument
	address string
	// store is the stored object that has the argument. It is nil for user data proper.
	store *trial.Resource
}

func (a resourceArgument) isInlineUserData() bool { return a.store == nil }

// containsInput reports whether the scenario's payload or labels are visible in the user data.
func (d *userData) containsInput(s *scenario, input string) bool {
	if input == contract.NodeLabels {
		return strings.Contains(d.withoutComments, sampleLabelKey)
	}
	return containsPayload(d.text, s.Inputs[contract.BootstrapData].AsString())
}

func (d *userData) add(r *trial.Resource, arguments []trial.Argument) {
	var store *trial.Resource
	if r.TypeFacts.Kind == provider.Store {
		store = r
	}
	for _, a := range arguments {
		d.at = cmp.Or(d.at, a.At)
		d.values = append(d.values, trial.KnownText(a.Value))
		d.arguments = append(d.arguments, resourceArgument{Argument: a, address: r.Address, store: store})
	}
}

func (d *userData) isFullyKnown() bool {
	return len(d.values) > 0 && !strings.Contains(d.text, trial.UnknownMark)
}

func (set *scenarioSet) userData(s *scenario, pool *flow.Node) *userData {
	if s.userData == nil {
		s.userData = map[*flow.Node]*userData{}
	}
	if s.userData[pool] == nil {
		s.userData[pool] = set.findUserData(s, pool)
	}
	return s.userData[pool]
}

// findUserData joins the user data arguments of the pool and its launch templates with all stored
// objects. It appends UnknownMark, the placeholder for unknown text, if any of them could not be
// evaluated.
func (set *scenarioSet) findUserData(s *scenario, pool *flow.Node) *userData {
	data := &userData{pool: pool}
	templates, allKnown := launchTemplatesOf(pool)
	for _, resource := range append(templates, pool) {
		instances := s.instancesOf(resource)
		if len(instances) == 0 {
			allKnown = false
			continue
		}
		for _, p := range typeFacts(resource).Payloads {
			data.add(instances[0], instances[0].Find(p.Argument))
		}
	}
	for _, n := range set.stores {
		instances := s.instancesOf(n)
		allKnown = allKnown && len(instances) > 0
		for _, r := range instances {
			data.add(r, r.Arguments)
		}
	}

	written := strings.Join(data.values, "\n")
	if !allKnown {
		written += trial.UnknownMark
	}
	data.decodedText = set.decode(written)
	return data
}

func (set *scenarioSet) decode(written string) *decodedText {
	if set.decoded[written] == nil {
		text := userdata.Decode(written)
		code := userdata.WithoutComments(text)
		set.decoded[written] = &decodedText{text: text, withoutComments: code, kubeletLabelKeys: userdata.KubeletLabelKeys(code)}
	}
	return set.decoded[written]
}

// canOnlyArriveInUserData reports whether the user data is fully known, and the input has no other way
// to the instances.
func (in *Input) canOnlyArriveInUserData(data *userData, input string) bool {
	return data.isFullyKnown() && in.reachesUnanalyzedCode(in.allInputsFlow(), input) == flow.No
}

func (d *userData) violation(format string, args ...any) *violation {
	return newViolation(d.at, d.pool.Address(), "the user data of %s %s", d.pool.Address(), fmt.Sprintf(format, args...))
}

// eachUserData returns a scenarioCheck that calls check with the user data of each pool resource.
func eachUserData(check func(*Input, *scenario, *userData) *violation) scenarioCheck {
	return func(in *Input, s *scenario) *violation {
		if s.topic == cloudChangedTopic {
			return nil // These scenarios vary the simulated instances, which do not affect user data.
		}
		for _, pool := range in.poolResources() {
			data := in.scenarios().userData(s, pool)
			if len(data.values) == 0 {
				continue
			}
			if v := check(in, s, data); v != nil {
				return v
			}
		}
		return nil
	}
}
