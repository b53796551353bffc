package machinepool

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolVersionSuffix() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/version-suffix", Severity: model.Warning,
			Title: "The module does not handle a Kubernetes version with a suffix such as +rke2r1",
			Why: "The Cluster API Terraform provider (CAPTF) passes the MachinePool's version unchanged in var.kubernetes_version, and some " +
				"distributions add a suffix, as in v1.31.4+rke2r1. Image names do not contain the suffix, so looking up an image by the full " +
				"version fails on such clusters. The module also fails if it converts the patch release to a number, or if a condition rejects " +
				"the suffix.",
			Fix: "Remove the suffix before you look up an image or parse the version, with `split(\"+\", var.kubernetes_version)[0]`. split() " +
				"fails on null, so if the module substitutes a fallback for a null version, do that first and split the result.",
			Source: "CAPTF MachinePool role, kubernetes_version (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("node-${local.release}-*", "node-${var.kubernetes_version}-*")},
		},
		Check: evenWithoutPoolResource(checkVersionSuffix),
	}
}

// checkVersionSuffix reports expressions that fail for a version such as v1.31.4+rke2r1, and image
// lookups that get the suffix. Only if there are none, it looks for values that are silently wrong.
func checkVersionSuffix(in *Input, out *model.Sink) {
	for _, pool := range in.poolResources() {
		noteUnknownImages(pool, out)
	}

	findings := in.suffixFailureFindings()
	if len(in.poolResources()) > 0 {
		// The view follows the suffix only while it keeps its "+". A name such as v1-31-4-rke2r1 is intended.
		view := in.verbatimSuffixView()
		for _, n := range lists.Filter(view.Nodes(), isKnownType) {
			findings = append(findings, in.fullVersionLookupFindings(view, n)...)
		}
	}

	for _, f := range findings {
		out.Report(f)
	}
	if len(findings) == 0 {
		checkWrongValues := reportFirstViolation(checkSuffixHasNoEffect, eachUserData(checkNoSuffixedDownload))
		checkWrongValues(in, out)
	}
}

// suffixFailureFindings looks at the scenarios that evaluate the module with a suffixed sample version. It
// reports the failing expressions of the first one that has any.
func (in *Input) suffixFailureFindings() []model.Finding {
	scenarios := in.scenarios()
	for _, s := range scenariosWithTopic(scenarios.all, suffixedVersionTopic) {
		if failures := scenarios.failuresForbiddenByContract(s); len(failures) > 0 {
			return lists.Map(failures, func(f trial.Failure) model.Finding {
				return withAdvice(s.failureFinding(f), in.stripAdvice(f.At))
			})
		}
	}
	return nil
}

// checkSuffixHasNoEffect finds an image name that keeps the suffix, and any argument for which the
// module mistakes the suffixed version for another release.
func checkSuffixHasNoEffect(in *Input, s *scenario) *violation {
	if s.topic != suffixedVersionTopic {
		return nil
	}

	scenarios := in.scenarios()
	_, suffix, _ := strings.Cut(s.Inputs[contract.Version].AsString(), "+")
	for _, r := range s.Resources() {
		for _, a := range r.Find(r.TypeFacts.Images...) {
			if strings.Contains(trial.KnownText(a.Value), "+"+suffix) {
				return newViolation(a.At, r.Address, "%s of %s includes the version's suffix (the part from the +), which image names do not contain", a.Path, r.Address).withAdvice("%s", in.stripAdvice(a.At))
			}
		}
		// A resource that does not read the version is the very object of the scenario without a suffix.
		if slices.Contains(scenarios.typicalPool.Resources(), r) {
			continue
		}

		for _, a := range r.Arguments {
			if scenarios.hasValueOfOtherRelease(s, r.Address, a.Path) {
				return newViolation(a.At, r.Address, "the version's suffix (the part from the +) makes %s of %s get the value that is meant for a "+
					"different Kubernetes release", a.Path, r.Address).
					withAdvice("%s", in.stripAdvice(a.At))
			}
		}
	}
	return nil
}

// hasValueOfOtherRelease reports whether the suffix changes an argument to the value that it has for a
// different release. For example, a lookup() in a map with the key v1.31.4 returns its default for
// v1.31.4+rke2r1, just as it does for v1.32.4.
func (set *scenarioSet) hasValueOfOtherRelease(suffixed *scenario, address, argument string) bool {
	withSuffix := suffixed.argumentText(address, argument)
	withoutSuffix := set.typicalPool.argumentText(address, argument)
	if withSuffix == withoutSuffix || strings.Contains(withSuffix+withoutSuffix, trial.UnknownMark) {
		return false
	}
	return slices.ContainsFunc(scenariosWithTopic(set.succeeding, otherVersionTopic), func(other *scenario) bool {
		return withSuffix == other.argumentText(address, argument)
	})
}

// suffixedDownload matches a suffixed version of a Kubernetes package or release, which does not exist.
var suffixedDownload = regexp.MustCompile(`(kube(let|adm|ctl)[=-]|dl\.k8s\.io/(release/)?)v?[\d.]+\+rke2`)

func checkNoSuffixedDownload(in *Input, s *scenario, data *userData) *violation {
	if s.topic != suffixedVersionTopic || !strings.Contains(data.withoutComments, "+rke2") {
		return nil
	}
	if suffixedDownload.MatchString(data.withoutComments) {
		return data.violation("installs Kubernetes by the version including its suffix (the part from the +), and no such package or download exists").withAdvice("%s", in.stripAdvice(data.at))
	}
	return nil
}

// fullVersionLookupFindings reports the first image argument of a resource that the suffix reaches, as in
// "node-${var.kubernetes_version}-*". The finding shows the references that lead there.
func (in *Input) fullVersionLookupFindings(view *flow.View, n *flow.Node) []model.Finding {
	for _, path := range typeFacts(n).Images {
		versionTaint := n.Written(path)
		if !certainlyDependsOn(view, versionTaint, contract.Version) || passesOtherDataSource(versionTaint.Steps(), n.Address()) {
			continue
		}
		steps := append(versionTaint.Steps(), flow.Step{Text: "image lookup", Range: n.Resource().Block.DefRange(), Kind: flow.Effect})
		f := newFindingWithProof(lastArgumentRange(steps), n.Address(), steps,
			"%s looks up an image by the full Kubernetes version, so the lookup fails if the version has a suffix such as +rke2r1", n.Address())
		return []model.Finding{withFix(f, in.stripAdvice(lastArgumentRange(steps)), in.stripEdits(n, path))}
	}
	return nil
}

// passesOtherDataSource reports whether a chain of references leads through another lookup, which gets
// its own finding.
func passesOtherDataSource(steps []flow.Step, address string) bool {
	return slices.ContainsFunc(steps, func(s flow.Step) bool {
		isDataSource := strings.HasPrefix(s.Text, "data.") || strings.Contains(s.Text, ".data.")
		return isDataSource && !strings.HasPrefix(s.Text, address)
	})
}
