package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func outputProviderIDFormat() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-format", Severity: model.Error,
			Title: "Provider IDs do not match the cloud's format",
			Why: "The Cluster API Terraform provider (CAPTF) reports the module's provider_id_list output to Cluster API, which compares each " +
				"entry with spec.providerID of the Nodes, byte for byte. A Node without a matching entry is never linked to the MachinePool, " +
				"keeps its uninitialized taint, and is eventually deleted. The finding has the severity info if the module may use a different ID " +
				"prefix on purpose, or if the text with that prefix does not appear to reach the output. The rule accepts the forms rke2://NAME " +
				"and k3s://NAME on every cloud, because RKE2 and K3s assign them when there is no external cloud provider.",
			Fix: "Build each provider ID in the form that your cloud controller manager writes to spec.providerID of a Node. The finding shows " +
				"that form.",
			Source: "CAPTF MachinePool role, provider_id_list (output) 2",
			Fails:  model.Example{Args: lintArgs, Files: outputProviderIDFormatFails},
			Passes: model.Example{Args: lintArgs, Files: outputProviderIDFormatPasses},
		},
		Check: checkProviderIDFormat,
	}
}

func checkProviderIDFormat(in *Input, out *model.Sink) {
	list, ok := in.outputIfPoolKnown(contract.ProviderIDList, out)
	if !ok {
		return
	}
	cloud := table.CloudOf(in.poolResources()[0].Resource().Type)
	if cloud == nil {
		return
	}

	evaluatedIDs := knownStrings(in.assumingUnknownBlocksExist(in.scenarios().typicalPool).Output(contract.ProviderIDList))

	// Check the source first: it has positions, and prefixes that the sample inputs do not reach.
	findings := in.writtenPrefixFindings(cloud, list, evaluatedIDs)
	for _, f := range findings {
		out.Report(f)
	}
	if len(findings) == 0 && len(evaluatedIDs) > 0 {
		in.checkEvaluatedPrefix(cloud, list, evaluatedIDs[0], out)
	}
}

const providerIDListSubject = "output." + contract.ProviderIDList

// writtenPrefixFindings checks the literal beginning of each expression that may be an entry of the
// list. For example, "aws://eu-west-1a/${id}" lacks the third slash of aws:///.
func (in *Input) writtenPrefixFindings(cloud *table.Cloud, list shape.Node, evaluatedIDs []string) []model.Finding {
	var findings []model.Finding
	elementExprs := shape.Elements(list)
	for _, a := range elementExprs {
		prefix := shape.TextPrefix(a.Node)
		idFormat, owner := expectedIDForm(cloud, prefix)
		if !strings.Contains(prefix, "://") || idFormat.MayStartWith(prefix) {
			continue
		}

		f := newExprFinding(a.Node, list.Expr.Range(), providerIDListSubject,
			"the entries of provider_id_list begin with %q, but %s gives Nodes provider IDs of the form %s. "+
				"Cluster API cannot match a Node to an entry that differs from its provider ID", prefix, owner, idFormat.Example)
		reachesOutput := len(elementExprs) == 1 || slices.ContainsFunc(evaluatedIDs, func(id string) bool { return strings.HasPrefix(id, prefix) })
		if !reachesOutput || in.prefixMayBeIntended(prefix) {
			f.Severity = model.Info
		}
		findings = append(findings, withAdvice(f, "use the form "+idFormat.Example+" for each entry"))
	}
	return findings
}

// checkEvaluatedPrefix checks the known beginning of an ID that the module computes for sample inputs.
func (in *Input) checkEvaluatedPrefix(cloud *table.Cloud, list shape.Node, id string, out *model.Sink) {
	beginning, _, _ := strings.Cut(id, trial.UnknownMark)
	if idFormat, owner := expectedIDForm(cloud, beginning); !idFormat.MayStartWith(beginning) {
		f := newFinding(list.Expr.Range(), providerIDListSubject, "the entries of provider_id_list do not begin with %q, but %s gives Nodes provider IDs of the form %s. "+
			"Cluster API therefore cannot match any Node to the pool", idFormat.Prefix, owner, idFormat.Example)
		if in.prefixMayBeIntended(beginning) {
			f.Severity = model.Warning
		}
		out.Report(withAdvice(f, "use the form "+idFormat.Example+" for each entry"))
	}
}

// distributionIDForms are those that the built-in cloud controller of RKE2 and K3s assigns, on any cloud.
var distributionIDForms = []table.IDForm{
	{Prefix: "rke2://", WrongPrefix: "rke2:///", Example: "rke2://NAME"},
	{Prefix: "k3s://", WrongPrefix: "k3s:///", Example: "k3s://NAME"},
}

func distributionIDForm(id string) (form table.IDForm, found bool) {
	return lists.Find(distributionIDForms, func(form table.IDForm) bool { return strings.HasPrefix(id, form.Prefix) })
}

// expectedIDForm returns the form that an ID with this beginning must have, and who assigns that form.
func expectedIDForm(cloud *table.Cloud, beginning string) (form table.IDForm, owner string) {
	if form, found := distributionIDForm(beginning); found {
		return form, "this Kubernetes distribution"
	}
	return cloud.ID, "this cloud"
}

// prefixMayBeIntended reports whether a prefix may be right for another of the module's groups, or the
// module sets the kubelet's provider ID itself.
func (in *Input) prefixMayBeIntended(prefix string) bool {
	for _, pool := range in.poolResources() {
		if cloud := table.CloudOf(pool.Resource().Type); cloud == nil || cloud.ID.MayStartWith(prefix) {
			return true
		}
	}
	return in.setsOwnProviderID()
}

const outputProviderIDFormatFails = `-- module/outputs.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
output "provider_id_list" {
  value = sort([for id in data.aws_instances.members.ids : "aws://eu-west-1a/${id}"])
}
`

const outputProviderIDFormatPasses = `-- module/outputs.tf --
resource "aws_autoscaling_group" "g" {}
data "aws_instances" "members" {}
locals {
  prefix = "aws:///eu-west-1a"
}
output "provider_id_list" {
  value = sort([for id in data.aws_instances.members.ids : "${local.prefix}/${id}"])
}
`

// setsOwnProviderID reports whether the user data gives the kubelet a provider ID, which may then have
// any format.
func (in *Input) setsOwnProviderID() bool {
	scenarios := in.scenarios()
	return slices.ContainsFunc(in.poolResources(), func(pool *flow.Node) bool {
		code := scenarios.userData(scenarios.typicalPool, pool).withoutComments
		return strings.Contains(code, "provider-id") || strings.Contains(code, "providerID")
	})
}
