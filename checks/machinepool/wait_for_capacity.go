package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolWaitForCapacity() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/wait-for-capacity", Severity: model.Info,
			Title: "An apply waits for machines",
			Why: "If a group waits for its machines, slow machines fail the apply. On creation that taints the group, and the next apply replaces " +
				"it. The controller already monitors the instances.",
			Fix:    "Switch waiting off: wait_for_capacity_timeout = \"0\" on AWS, wait_for_instances = false on Google.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lint, Files: awsPool("  wait_for_capacity_timeout = \"0\"\n", "")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
			w := sink.Row().Waits
			if w == nil {
				return
			}
			value, known := w.Default, true
			for _, s := range sink.Settings(w.Argument) {
				if s.Unset {
					continue
				}
				value, known = settingText(s)
			}
			if !known || value == w.Off || w.Zero && zeroDuration(value) {
				return
			}
			f := found(sink.RangeOf(w.Argument), sink.Address(), "an apply waits for the machines of %s (%s), and fails if one is slow", sink.Address(), w.Argument)
			out.Report(cure(f, "switch waiting off: "+w.Argument+" = "+quotedOff(w.Off, w.Zero), in.setArgument(sink, w.Argument, quotedOff(w.Off, w.Zero))))
		}),
	}
}

// zeroDuration reports 0, "0s", "0m" and the like.
func zeroDuration(s string) bool {
	return s != "" && strings.Trim(strings.ToLower(s), "0smhun") == "" && !strings.ContainsAny(s, "123456789") && s[0] == '0'
}

func quotedOff(off string, quoted bool) string {
	if quoted {
		return `"` + off + `"`
	}
	return off
}
