package rules

import (
	"iter"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/modulevars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The Terraform provider applies no module while a source in variablesFrom is missing, or lacks its label.
// The object stays Ready, but a pool gets no new join token, and a machine is not created.

// requiredVariables is a source without optional: true, and the object that names it.
type requiredVariables struct {
	provider.ContentReference
	reader compare.Part
}

func requiredVariablesOf(spec *compare.MachineSpec) []requiredVariables {
	var out []requiredVariables
	for _, part := range []compare.Part{spec.Infrastructure, spec.Cluster} {
		for _, source := range provider.VariableSources(part.Kind, part.Field) {
			if !source.Optional {
				out = append(out, requiredVariables{source.ContentReference, part})
			}
		}
	}
	return out
}

// variablesLoss says how a change takes a source away from the provider.
type variablesLoss int

const (
	noLoss variablesLoss = iota
	sourceRemoved
	labelRemoved
)

func (s secretsCheck) lossOf(name model.Reference) variablesLoss {
	old, existed := s.before[name]
	current, exists := s.after[name]
	switch {
	case !existed:
		return noLoss
	case !exists && !kinds.SecretOutlives(old.object):
		return sourceRemoved
	case exists && !s.definedTwice(current) && modulevars.LosesLabel(old.object, current.object):
		return labelRemoved
	}
	return noLoss
}

// lostVariables is a required source that the change takes away from a pool.
type lostVariables struct {
	requiredVariables
	source contentRef
	pool   compare.Pool
}

// reportLostVariables reports each such source once, with all the pools that need it.
func (s secretsCheck) reportLostVariables(out *model.Sink) {
	hasLoss := map[string]bool{}
	for name := range s.before {
		if s.lossOf(name) != noLoss {
			hasLoss[name.Namespace] = true
		}
	}
	if len(hasLoss) == 0 {
		return
	}

	var lost []lostVariables
	requiredBy := oncePerSpec(requiredVariablesOf)
	untouchedPools := s.change.OtherPools(func(namespace string) bool { return hasLoss[namespace] })
	for _, pools := range []iter.Seq[compare.Pool]{s.change.AffectedPools(), untouchedPools} {
		for p := range pools {
			for _, required := range requiredBy(p.After()) {
				source := contentOf(p, p.After(), required.ContentReference)
				if s.lossOf(source.Reference) != noLoss && (s.change.Selects(s.manifestOf(source)) || s.change.Selects(p.Object)) {
					lost = append(lost, lostVariables{required, source, p})
				}
			}
		}
	}
	for _, readers := range lists.GroupBy(lost, func(l lostVariables) contentRef { return l.source }) {
		out.Report(s.lostVariablesFinding(readers))
	}
}

func (s secretsCheck) lostVariablesFinding(readers []lostVariables) model.Finding {
	first := readers[0]
	o := s.manifestOf(first.source)
	what, keep := first.source.String(), "the "+first.source.Kind
	if s.lossOf(first.source.Reference) == labelRemoved {
		what, keep = "the label "+provider.VariablesLabel()+"=true from "+what, "the label"
	}
	names := lists.SortedUnique(lists.Map(readers, func(l lostVariables) string { return shortPoolName(l.pool) }))

	f := model.Finding{
		Message: "the change removes " + what + ", which the " + first.reader.Kind + " of " + abbreviateList(names) +
			" names in variablesFrom, so the provider could no longer apply that Terraform module",
		Object: o.Ref(), Position: o.At(o.Get("metadata", "name")),
	}
	if reader := first.reader.Manifest; reader != nil {
		f.Related = []model.Related{{Subject: reader.Kind + "/" + reader.Name, Position: reader.At(reader.Follow(first.Field)), Message: "the reference"}}
	}
	// An external patch may remove the reference.
	if !slices.ContainsFunc(readers, func(l lostVariables) bool { return !l.pool.HasExternalPatches() }) {
		f.Severity = model.Warning
	}
	return withAdvice(f, "keep "+keep+", or also remove the entry from variablesFrom; the module is then applied without those variables, which may replace instances")
}
