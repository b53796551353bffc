package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolNeverConverges() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/never-converges", Severity: model.Error,
			Title: "Every plan has a change",
			Why: "timestamp(), plantimestamp(), uuid() and bcrypt() return a different result each time. An argument that depends on one changes in " +
				"every plan, so the pool is always reported as drifted.",
			Fix:    "Remove the function, or store its first result in a time_static resource or a terraform_data with ignore_changes.",
			Source: "CAPTF MachinePool role, Bootstrap rotation (a module that never converges)",
			Fails:  model.Example{Args: lint, Files: awsPool("  tags                   = var.captf_tags\n", "  tags                   = merge(var.captf_tags, { applied = timestamp() })\n")},
		},
		Check: func(in *Input, out *model.Sink) {
			free := in.flows().Free()
			for _, n := range in.resources() {
				if free.Of(n.Argument("*"), flow.Impure) == flow.Yes {
					in.reportImpure(n.Address(), out)
				}
			}
		},
	}
}

func (in *Input) reportImpure(address string, out *model.Sink) {
	view := in.flows().Of(flow.Impure)
	n := view.Node(address)
	t := n.Argument("*")
	if view.Of(t, flow.Impure) != flow.Yes {
		return
	}
	path := append(t.Steps(), flow.Step{Text: "a change in every plan", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
	f := proved(lastPlace(path), address, path, "%s depends on %s, which returns a different result each time: the module never converges", address, path[0].Text)
	out.Report(cure(f, "remove the function, or store its first result", nil))
}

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

// settingText is the value of a setting as text, user variables at their
// defaults.
func settingText(s flow.Setting) (text string, known bool) {
	v := s.Value
	if !v.IsWhollyKnown() {
		v = s.Usual
	}
	return flow.Scalar(v)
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
