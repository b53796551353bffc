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
			Fails:  model.Example{Args: lintArgs, Files: awsPool("  wait_for_capacity_timeout = \"0\"\n", "")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			waits := pool.Row().Waits // the argument that makes this resource type wait, and its values
			if waits == nil {
				return
			}
			value, known := waits.Default, true
			for _, s := range pool.Settings(waits.Argument) {
				if s.Unset {
					continue
				}
				value, known = settingText(s)
			}
			isDuration := waits.Zero
			isOff := value == waits.Off || isDuration && isZeroDuration(value)
			if !known || isOff {
				return
			}

			off := quotedOff(waits.Off, isDuration)
			f := newFinding(pool.RangeOf(waits.Argument), pool.Address(), "an apply waits for the machines of %s (%s), and fails if one is slow", pool.Address(), waits.Argument)
			out.Report(withFix(f, "switch waiting off: "+waits.Argument+" = "+off, in.setArgumentEdits(pool, waits.Argument, off)))
		}),
	}
}

func isZeroDuration(s string) bool {
	return s != "" && strings.Trim(strings.ToLower(s), "0smhun") == "" && !strings.ContainsAny(s, "123456789") && s[0] == '0'
}

func quotedOff(off string, quoted bool) string {
	if quoted {
		return `"` + off + `"`
	}
	return off
}
