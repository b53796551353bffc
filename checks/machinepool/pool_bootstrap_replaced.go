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
			Title: "A cloud-config part of the user data overrides the files or commands of the bootstrap data",
			Why: "If two cloud-config parts of the user data set the same list, cloud-init by default keeps only the list of the later part. The " +
				"bootstrap data that the Cluster API Terraform provider (CAPTF) passes to the module has the node's join configuration in " +
				"write_files and the join command in runcmd. If the module's own part overrides either list, the node never joins the cluster. If " +
				"instead the bootstrap data overrides the module's list, only the module's own entries are lost, and the finding has the severity " +
				"info.",
			Fix: "Give the later part the merge type `" + cloudinit.Append + "`, so that cloud-init appends to the lists. In a cloudinit_config data source, set the " +
				"part's merge_type argument. In a message that you write yourself, add a Merge-Type header to the part, or set the key merge_how " +
				"in the part's content. " +
				"If you gzip the part, use merge_how, because cloud-init discards the headers of a gzipped part.",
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
					ID: "unknown-value",
					Because: "the content or merge type of a part of the user data is unknown, so lint cannot tell whether that part overrides write_files or runcmd " +
						"of the bootstrap data",
					How: "give each cloud-config part after the bootstrap data the merge type " + cloudinit.Append,
				})
			}
		},
	}
}

func (in *Input) mergeConflictFinding(c cloudinit.Conflict) model.Finding {
	f := newFinding(c.At, c.Key, "the %s list in this cloud-config part overrides the same list in the bootstrap data, so the node never joins the cluster", c.Key)
	if !c.PayloadLost {
		f = withSeverity(newFinding(c.At, c.Key, "cloud-init keeps only the %s list of the bootstrap data, "+
			"so the %s list in this cloud-config part has no effect", c.Key, c.Key), model.Info)
	}
	switch c.Remedy {
	case cloudinit.ChangeMergeType:
		return withAdvice(f, "change the merge type of the later of the two MIME parts to "+cloudinit.Append)
	case cloudinit.MergeInContent:
		return withAdvice(f, "put this part after the bootstrap data, and add to its cloud-config the line merge_how: "+cloudinit.Append)
	case cloudinit.AppendInPatch:
		return withAdvice(f, "make the JSON patch append to the list, by using the operation add and the path /"+c.Key+"/-")
	case cloudinit.MoveToOwnPart:
		return withAdvice(f, "move "+c.Key+" to a separate MIME part after the bootstrap data, with the merge type "+cloudinit.Append)
	case cloudinit.AddMergeType: // handled below
	}
	if c.PayloadLost {
		f.Message += ". The example in the module contract is not enough: it sets no merge type, and by default cloud-init replaces lists"
	}
	if header := c.Later.Header(); header.Filename != "" {
		return withFix(f, "make cloud-init combine the lists, by giving the later of the two "+
			"MIME parts the header "+strings.TrimSpace(mergeHeader), in.insertHeader(header, mergeHeader))
	}
	var edits []model.Edit
	if block := c.Later.Block(); block != nil && block.Body.Attributes["merge_type"] == nil {
		edits = fix.AddArgument(in.fileOf(block.DefRange()), block, "merge_type", strconv.Quote(cloudinit.Append))
	}
	return withFix(f, "set merge_type = "+strconv.Quote(cloudinit.Append)+" in the later of the two parts, so that cloud-init combines the lists", edits)
}
