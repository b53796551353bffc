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
			Title: "Terraform waits for the instances of the scaling group, so a slow instance fails the apply",
			Why: "If Terraform waits for the instances of a scaling group, an instance that starts slowly makes the apply fail. If that happens " +
				"while the group is being created, Terraform marks the group as tainted, and the next apply replaces it. Waiting is unnecessary, " +
				"because the Cluster API Terraform provider (CAPTF) monitors the instances itself.",
			Fix: "On AWS, set wait_for_capacity_timeout = \"0\" on the Auto Scaling group. On Google Cloud, set wait_for_instances = false on the " +
				"instance group manager.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("  wait_for_capacity_timeout = \"0\"\n", "")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			waits := typeFacts(pool).Waits // the argument that makes this resource type wait, and its values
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

			off := hclLiteral(waits.Off, isDuration)
			f := newFinding(pool.RangeOf(waits.Argument), pool.Address(), "Terraform waits for the instances of %s to start (see %s), "+
				"so one slow instance can make the apply fail", pool.Address(), waits.Argument)
			out.Report(withFix(f, "set "+waits.Argument+" = "+off+", so that Terraform does not wait", in.setArgumentEdits(pool, waits.Argument, off)))
		}),
	}
}

func isZeroDuration(s string) bool {
	return s != "" && strings.Trim(strings.ToLower(s), "0smhun") == "" && !strings.ContainsAny(s, "123456789") && s[0] == '0'
}

func hclLiteral(value string, isString bool) string {
	if isString {
		return `"` + value + `"`
	}
	return value
}
