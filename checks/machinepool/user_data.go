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
)

// userData is what the instances of a sink start with, including the objects that they may fetch.
type userData struct {
	sink *flow.Node
	at   hcl.Range
	// values are the arguments as they are written to the cloud.
	values    []string
	arguments []heldArgument
	*decodedText
}

// heldArgument is an argument with the address of its resource.
type heldArgument struct {
	trial.Argument
	address string
}

// shows reports whether the payload or the labels of a situation can be seen in the user data.
func (d *userData) shows(s *situation, input string) bool {
	if input == contract.NodeLabels {
		return strings.Contains(d.code, sampleLabels[0])
	}
	return holdsPayload(d.text, s.Inputs[contract.BootstrapData].AsString())
}

func (d *userData) add(address string, arguments []trial.Argument) {
	for _, a := range arguments {
		d.at = cmp.Or(d.at, a.At)
		d.values = append(d.values, trial.Sketch(a.Value))
		d.arguments = append(d.arguments, heldArgument{a, address})
	}
}

type decodedText struct {
	// text has every layer of base64 decoded, and code is the same without comments.
	text, code string
	labelKeys  []string
}

// complete reports user data that has no unknown part.
func (d *userData) complete() bool { return len(d.values) > 0 && !strings.Contains(d.text, trial.Gap) }

func (t *trials) userData(s *situation, sink *flow.Node) *userData {
	if s.userData == nil {
		s.userData = map[*flow.Node]*userData{}
	}
	if s.userData[sink] == nil {
		s.userData[sink] = t.findUserData(s, sink)
	}
	return s.userData[sink]
}

func (t *trials) findUserData(s *situation, sink *flow.Node) *userData {
	data := &userData{sink: sink}
	launches, allKnown := sink.Launches()
	for _, holder := range append(launches, sink) {
		instances := s.instancesOf(holder)
		if len(instances) == 0 {
			allKnown = false
			continue
		}
		for _, p := range holder.Row().Payloads {
			data.add(holder.Address(), instances[0].Find(p.Argument))
		}
	}
	for _, n := range t.stores {
		instances := s.instancesOf(n)
		allKnown = allKnown && len(instances) > 0
		for _, r := range instances {
			data.add(r.Address, r.Arguments)
		}
	}

	written := strings.Join(data.values, "\n")
	if !allKnown {
		written += trial.Gap
	}
	data.decodedText = t.decode(written)
	return data
}

// decode remembers its results, because most situations have the same user data.
func (t *trials) decode(written string) *decodedText {
	if t.decoded[written] == nil {
		text := userdata.Decode(written)
		code := userdata.WithoutComments(text)
		t.decoded[written] = &decodedText{text, code, userdata.RegisteredKeys(code)}
	}
	return t.decoded[written]
}

// allInUserData reports that an input reaches the instances in the visible user data or not at all.
func (in *Input) allInUserData(data *userData, input string) bool {
	return data.complete() && in.aside(in.flows().Free(), input) == flow.No
}

// breach is a finding about the user data.
func (d *userData) breach(format string, args ...any) *breach {
	return breachAt(d.at, d.sink.Address(), "the user data of %s %s", d.sink.Address(), fmt.Sprintf(format, args...))
}

// eachUserData makes a resultCheck from one of the user data of a sink.
func eachUserData(check func(*Input, *situation, *userData) *breach) resultCheck {
	return func(in *Input, s *situation) *breach {
		if s.topic == refreshed {
			return nil
		}
		for _, sink := range in.sinks() {
			data := in.trials().userData(s, sink)
			if len(data.values) == 0 {
				continue
			}
			if b := check(in, s, data); b != nil {
				return b
			}
		}
		return nil
	}
}
