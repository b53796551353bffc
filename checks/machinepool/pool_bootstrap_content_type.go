package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/cloudinit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapContentType() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-content-type", Severity: model.Warning,
			Title: "cloud-init does not render the Jinja template in the bootstrap data",
			Why: "The Cluster API Terraform provider (CAPTF) passes the module the configuration with which an instance joins the cluster, in " +
				"var.bootstrap_data. With kubeadm, this bootstrap data is a Jinja template. cloud-init does not render the template if its MIME " +
				"part is declared as text/cloud-config, or if any text comes before the bootstrap data in that part. A node name such as `{{ " +
				"ds.meta_data.local_hostname }}` then stays unexpanded, and the node never joins the cluster.",
			Fix: "Set the content type of the MIME part that contains the bootstrap data to text/plain, and put nothing before the bootstrap data " +
				"in that part. cloud-init then detects from the first line whether the part is a template.",
			Source: "cloud-init, User-data formats",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(autodetectType, cloudinit.CloudConfigType)},
		},
		Check: func(in *Input, out *model.Sink) {
			result := in.cloudInitResult()
			for _, u := range result.Unrendered {
				out.Report(in.unrenderedFinding(u))
			}
			if result.TypeUnknown {
				out.Skip(model.NotEvaluated{
					ID: "unknown-value", Because: "the content type of the MIME part with the bootstrap data is unknown, " +
						"so lint cannot tell whether cloud-init renders the Jinja template in that data",
					How: "pass var.bootstrap_data in a MIME part with the content type " + autodetectType,
				})
			}
		},
	}
}

func (in *Input) unrenderedFinding(u cloudinit.Unrendered) model.Finding {
	const harm = "so cloud-init does not expand the Jinja placeholders in the bootstrap data. A node whose name is such a placeholder never joins the cluster"
	switch u.Cause {
	case cloudinit.CloudConfigBefore:
		return withAdvice(newFinding(u.At, "Content-Type", "a #cloud-config line comes before the bootstrap data, %s", harm), "remove the #cloud-config line")
	case cloudinit.SpaceBefore:
		return withAdvice(newFinding(u.At, "Content-Type", "white space comes before the bootstrap data in this MIME part, %s", harm),
			"remove the white space, so that the part's content starts with the bootstrap data")
	case cloudinit.WrongType: // handled below
	}
	f := newFinding(u.At, "Content-Type", "the MIME part with the bootstrap data has the content type %s, %s", u.Type, harm)
	if u.Type == cloudinit.CloudConfigType {
		f.Message += ". The example in the module contract has this type too, but works only for bootstrap data without placeholders"
	}
	return withFix(f, "change the content type of that part to "+autodetectType, in.contentTypeEdits(u))
}

// contentTypeEdits changes the content type, but only if it is written once, in the payload's own part.
func (in *Input) contentTypeEdits(u cloudinit.Unrendered) []model.Edit {
	place := u.Part.Header()
	if block := u.Part.Block(); block != nil {
		place = block.Range()
	}
	inPart := u.At.Filename == place.Filename && place.Start.Line <= u.At.Start.Line && u.At.Start.Line <= place.End.Line
	line := in.sourceLine(u.At)
	if u.TypeIsShared || !inPart || strings.Count(line, u.Type) != 1 {
		return nil
	}
	before, _, _ := strings.Cut(line, u.Type)
	start := hcl.Pos{Line: u.At.Start.Line, Column: len([]rune(before)) + 1}
	end := hcl.Pos{Line: start.Line, Column: start.Column + len(u.Type)}
	return []model.Edit{fix.Replace(hcl.Range{Filename: u.At.Filename, Start: start, End: end}, autodetectType)}
}
