package machinepool

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const mergeHeader = "Merge-Type: " + cloudinit.Append + "\n"

func poolBootstrapReplaced() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-replaced", Severity: model.Warning,
			Title: "A cloud-config part replaces the files or commands of the payload",
			Why: "By default, cloud-init replaces a list of an earlier cloud-config part with that of a later one. The payload has its join " +
				"configuration in write_files and its join command in runcmd, so the node never joins. If it is the module's own list that " +
				"is lost, the finding is an info.",
			Fix: "Give the later part the merge type `" + cloudinit.Append + "`: as merge_type in cloudinit_config, as a Merge-Type header, " +
				"or as merge_how in its content.",
			Source: "cloud-init, Merging user data sections",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(mergeHeader, "")},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.cloudInitResult()
			for _, conflict := range result.Conflicts {
				out.Report(in.mergeConflictFinding(conflict))
			}
			if result.MergeUnknown {
				out.Skip(model.NotEvaluated{
					ID:      "unknown-value",
					Because: "the content or merge type of a part of the user data is unknown, so the payload's write_files or runcmd may be replaced",
					How:     "give each cloud-config part after the payload the merge type " + cloudinit.Append,
				})
			}
		},
	}
}

func (in *Input) mergeConflictFinding(c cloudinit.Conflict) model.Finding {
	f := newFinding(c.At, c.Key, "cloud-init keeps the %s of this part instead of the payload's, so the node never joins", c.Key)
	if !c.PayloadLost {
		f = withSeverity(newFinding(c.At, c.Key, "cloud-init keeps the payload's %s, so the %s of this part has no effect", c.Key, c.Key), model.Info)
	}
	switch c.Remedy {
	case cloudinit.ChangeMergeType:
		return withAdvice(f, "change the merge type of the later part to "+cloudinit.Append)
	case cloudinit.MergeInContent:
		return withAdvice(f, "put this part after the payload, with this key in its content: merge_how: "+cloudinit.Append)
	case cloudinit.AppendInPatch:
		return withAdvice(f, "append to the list, with the operation add and the path /"+c.Key+"/-")
	case cloudinit.MoveToOwnPart:
		return withAdvice(f, "move this key to a part of its own after the payload, with the merge type "+cloudinit.Append)
	case cloudinit.AddMergeType: // handled below
	}
	if header := c.Later.Header(); header.Filename != "" {
		return withFix(f, "add this header to the later part: "+strings.TrimSpace(mergeHeader), in.insertHeader(header, mergeHeader))
	}
	var edits []model.Edit
	if block := c.Later.Block(); block != nil && block.Body.Attributes["merge_type"] == nil {
		edits = fix.AddArgument(in.fileOf(block.DefRange()), block, "merge_type", strconv.Quote(cloudinit.Append))
	}
	return withFix(f, "set merge_type = "+strconv.Quote(cloudinit.Append)+" in the later part", edits)
}
