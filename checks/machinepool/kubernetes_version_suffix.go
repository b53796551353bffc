package machinepool

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

func poolVersionSuffix() Rule {
	return Rule{
		Meta: checks.Meta{
			ID: "pool/version-suffix", Severity: checks.Warning,
			Title: "The version is looked up or parsed with its suffix",
			Why: "The version is passed verbatim and may have a distribution suffix, such as v1.31.4+rke2r1. Image names do not contain it, so the " +
				"lookup fails on such clusters. So does an expression that takes the patch release for a number.",
			Fix:    "Strip the suffix before the lookup: split(\"+\", var.kubernetes_version)[0].",
			Source: "CAPTF MachinePool role, kubernetes_version (input)",
			Fails:  checks.Example{Args: lint, Files: awsPool("node-${local.release}-*", "node-${var.kubernetes_version}-*")},
		},
		Check: withSink(func(in *Input, out *checks.Sink) {
			in.checkVersionParsing(out)
			view := in.lookups()
			for _, n := range view.Nodes() {
				if n.Known() {
					in.checkImages(view, n, out)
				}
			}
		}),
	}
}

func (in *Input) checkVersionParsing(out *checks.Sink) {
	plain := inputs{contract.Version: cty.StringVal("v1.31.4")}
	failures := in.failures(plain, inputs{contract.Version: cty.StringVal("v1.31.4+rke2r1")})
	if slices.ContainsFunc(failures, func(f failure) bool { return f.deliberate }) {
		return // the module says that it is not for such a distribution
	}
	for _, failed := range failures {
		f := found(failed.at, failed.subject, "%s a version with a suffix such as +rke2r1", failed.text())
		out.Report(cure(f, "strip the suffix: split(\"+\", var.kubernetes_version)[0]", nil))
	}
}

func (in *Input) checkImages(view *flow.View, n *flow.Node, out *checks.Sink) {
	for _, path := range n.Row().Images {
		t := n.Written(path)
		if view.Of(t, contract.Version) != flow.Yes || throughLookup(t.Steps(), n.Address()) {
			continue
		}
		steps := append(t.Steps(), flow.Step{Text: "image lookup", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
		f := proved(lastPlace(steps), n.Address(), steps,
			"%s looks up an image by the full version, which fails with a suffix such as +rke2r1", n.Address())
		out.Report(cure(f, "strip the suffix: split(\"+\", var.kubernetes_version)[0]", in.stripEdits(n, path)))
		return
	}
}

// throughLookup reports a proof that leads through another lookup, which is
// told on its own.
func throughLookup(steps []flow.Step, address string) bool {
	return slices.ContainsFunc(steps, func(s flow.Step) bool {
		return strings.Contains("."+s.Text, ".data.") && !strings.HasPrefix(s.Text, address)
	})
}

// stripEdits wraps direct references to the version in the argument.
func (in *Input) stripEdits(n *flow.Node, path string) []checks.Edit {
	var edits []checks.Edit
	for _, s := range n.Settings(path) {
		if s.Expr == nil || !s.Root || in.editable(n) == nil {
			continue
		}
		_ = hclsyntax.VisitAll(s.Expr, func(node hclsyntax.Node) hcl.Diagnostics {
			if x, ok := node.(*hclsyntax.ScopeTraversalExpr); ok && isVariable(x, contract.Version) {
				edits = append(edits, fix.Wrap(x.Range(), `split("+", `, `)[0]`)...)
			}
			return nil
		})
	}
	return edits
}

func isVariable(x *hclsyntax.ScopeTraversalExpr, name string) bool {
	if x.Traversal.RootName() != "var" || len(x.Traversal) != 2 {
		return false
	}
	a, ok := x.Traversal[1].(hcl.TraverseAttr)
	return ok && a.Name == name
}

func poolVersionSuffixLost() Rule {
	return Rule{
		Meta: checks.Meta{
			ID: "pool/version-suffix-lost", Severity: checks.Info,
			Title: "Only the version without its suffix rolls the pool",
			Why: "A distribution's suffix is part of the version: v1.31.4+rke2r1 to v1.31.4+rke2r2 is an upgrade. A trigger that sees the " +
				"stripped value does not roll on it.",
			Fix:    "Use var.kubernetes_version as it is in the trigger, and strip the suffix only where an image is looked up.",
			Source: "CAPTF MachinePool role",
			Fails:  checks.Example{Args: lint, Files: awsPool("triggers_replace = var.kubernetes_version", "triggers_replace = local.release")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *checks.Sink) {
			if inService(sink) {
				return // its versions have no distribution suffix
			}
			view := in.flows().Of(contract.Version)
			if in.rollsOn(view, sink) != flow.Yes || in.rollsOn(in.suffixes(), sink) != flow.No {
				return
			}
			path := view.Rolls(view.Node(sink.Address()), contract.Version)[0].Path
			why, advice := "the trigger only sees the stripped value", "use var.kubernetes_version as it is in the trigger"
			if len(in.suffixes().Rolls(in.suffixes().Node(sink.Address()), contract.Version)) > 0 {
				why, advice = "the suffix affects only settings that are updated in place", "make the suffix change something that requires a new instance, such as the image"
			}
			f := proved(path[min(1, len(path)-1)].Range, sink.Address(), path,
				"%s rolls on a new version, but not on a new suffix (+rke2r1 to +rke2r2): %s", sink.Address(), why)
			out.Report(cure(f, advice, nil))
		}),
	}
}
