package machinepool

import (
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolVersionSuffix() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-suffix", Severity: model.Warning,
			Title: "The version is looked up or parsed with its suffix",
			Why: "The version is passed verbatim and may have a distribution suffix, such as v1.31.4+rke2r1. Image names do not contain it, so the " +
				"lookup fails on such clusters. So does an expression that takes the patch release for a number, or a condition that rejects the suffix.",
			Fix:    "Strip the suffix before the lookup: split(\"+\", var.kubernetes_version)[0].",
			Source: "CAPTF MachinePool role, kubernetes_version (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("node-${local.release}-*", "node-${var.kubernetes_version}-*")},
		},
		Check: withOrWithoutSink(checkVersionSuffix),
	}
}

// stripping is what goes before and after the version to strip its suffix. It fails for null only in a
// module that does so already.
func (in *Input) stripping() (before, after string) {
	t := in.trials()
	if t.accepts(about(t.all, nullVersion)[0]) {
		return `try(split("+", `, `)[0], null)`
	}
	return `split("+", `, `)[0]`
}

func (in *Input) stripAdvice() string {
	before, after := in.stripping()
	return "strip the suffix: " + before + "var." + contract.Version + after
}

func checkVersionSuffix(in *Input, out *model.Sink) {
	var findings []model.Finding
	t := in.trials()
	for _, s := range about(t.all, suffixedVersion) {
		for _, fault := range t.faults(s) {
			findings = append(findings, cure(s.failed(fault), in.stripAdvice(), nil))
		}
		if len(findings) > 0 {
			break
		}
	}

	if len(in.sinks()) > 0 {
		view := in.lookups()
		for _, n := range lists.Filter(view.Nodes(), (*flow.Node).Known) {
			findings = append(findings, in.fullVersionLookup(view, n)...)
		}
	}

	for _, f := range findings {
		out.Report(f)
	}
	if len(findings) == 0 {
		firstBreach(suffixIgnored, eachUserData(suffixNotInstalled))(in, out)
	}
}

// suffixIgnored compares three runs. An argument is wrong if a suffix changes it just as another release does.
func suffixIgnored(in *Input, s *situation) *breach {
	if s.topic != suffixedVersion {
		return nil
	}

	t := in.trials()
	_, suffix, _ := strings.Cut(s.Inputs[contract.Version].AsString(), "+")
	for _, r := range s.Resources() {
		for _, a := range r.Find(r.Row.Images...) {
			if strings.Contains(trial.Sketch(a.Value), "+"+suffix) {
				return breachAt(a.At, r.Address, "%s of %s still has the suffix", a.Path, r.Address).advising("%s", in.stripAdvice())
			}
		}
		if slices.Contains(t.usual.Resources(), r) {
			continue // it does not read the version
		}

		for _, a := range r.Arguments {
			got := s.written(r.Address, a.Path)
			want := t.usual.written(r.Address, a.Path)
			if got == want || strings.Contains(got+want, trial.Gap) {
				continue
			}
			for _, other := range about(t.accepted, otherVersion) {
				if got == other.written(r.Address, a.Path) {
					return breachAt(a.At, r.Address, "%s of %s is that of another release, not that of the same one without the suffix", a.Path, r.Address).
						advising("%s", in.stripAdvice())
				}
			}
		}
	}
	return nil
}

// suffixedDownload matches a package or release of Kubernetes itself, which has no suffix.
var suffixedDownload = regexp.MustCompile(`(kube(let|adm|ctl)[=-]|dl\.k8s\.io/(release/)?)v?[\d.]+\+rke2`)

func suffixNotInstalled(in *Input, s *situation, data *userData) *breach {
	if s.topic != suffixedVersion || !strings.Contains(data.code, "+rke2") {
		return nil
	}
	if suffixedDownload.MatchString(data.code) {
		return data.breach("installs a Kubernetes release by the full version").advising("%s", in.stripAdvice())
	}
	return nil
}

func (in *Input) fullVersionLookup(view *flow.View, n *flow.Node) []model.Finding {
	for _, path := range n.Row().Images {
		t := n.Written(path)
		if view.Of(t, contract.Version) != flow.Yes || throughLookup(t.Steps(), n.Address()) {
			continue
		}
		steps := append(t.Steps(), flow.Step{Text: "image lookup", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
		f := proved(lastPlace(steps), n.Address(), steps,
			"%s looks up an image by the full version, which fails with a suffix such as +rke2r1", n.Address())
		return []model.Finding{cure(f, in.stripAdvice(), in.stripEdits(n, path))}
	}
	return nil
}

// throughLookup reports a proof that leads through another lookup, which is
// told on its own.
func throughLookup(steps []flow.Step, address string) bool {
	return slices.ContainsFunc(steps, func(s flow.Step) bool {
		return strings.Contains("."+s.Text, ".data.") && !strings.HasPrefix(s.Text, address)
	})
}

// stripEdits wraps direct references to the version in the argument.
func (in *Input) stripEdits(n *flow.Node, path string) []model.Edit {
	before, after := in.stripping()
	var edits []model.Edit
	for _, s := range n.Settings(path) {
		if s.Expr == nil || !s.Root || in.editable(n) == nil {
			continue
		}
		_ = hclsyntax.VisitAll(s.Expr, func(node hclsyntax.Node) hcl.Diagnostics {
			if x, ok := node.(*hclsyntax.ScopeTraversalExpr); ok && isVariable(x, contract.Version) {
				edits = append(edits, fix.Wrap(x.Range(), before, after)...)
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
