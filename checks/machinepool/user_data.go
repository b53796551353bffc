package machinepool

import (
	"cmp"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
)

// userData is what the instances of a sink start with, including the objects that they may fetch.
type userData struct {
	sink *flow.Node
	at   hcl.Range
	// values are the arguments as they are written to the cloud.
	values []string
	*decodedText
}

type decodedText struct {
	// text has every layer of base64 decoded, and code is the same without comments.
	text, code string
	labelKeys  []string
}

// complete reports user data that has no unknown part.
func (d *userData) complete() bool { return len(d.values) > 0 && !strings.Contains(d.text, trial.Gap) }

func (t *trials) userData(s *situation, sink *flow.Node) *userData {
	var arguments []trial.Argument
	launches, allKnown := sink.Launches()
	for _, holder := range append(launches, sink) {
		instances := s.instancesOf(holder)
		if len(instances) == 0 {
			allKnown = false
			continue
		}
		for _, p := range holder.Row().Payloads {
			arguments = append(arguments, instances[0].Find(p.Argument)...)
		}
	}
	for _, n := range t.stores {
		instances := s.instancesOf(n)
		allKnown = allKnown && len(instances) > 0
		for _, r := range instances {
			arguments = append(arguments, r.Arguments...)
		}
	}

	data := &userData{sink: sink}
	for _, a := range arguments {
		data.at = cmp.Or(data.at, a.At)
		data.values = append(data.values, trial.Sketch(a.Value))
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

// eachUserData makes a resultCheck from a function that says what is wrong with user data, or "".
func eachUserData(wrong func(*Input, *situation, *userData) string) resultCheck {
	return func(in *Input, s *situation) *breach {
		if s.topic == refreshed {
			return nil
		}
		for _, sink := range in.sinks() {
			data := in.trials().userData(s, sink)
			if len(data.values) == 0 {
				continue
			}
			if result := wrong(in, s, data); result != "" {
				return breachAt(data.at, sink.Address(), "the user data of %s %s", sink.Address(), result)
			}
		}
		return nil
	}
}
