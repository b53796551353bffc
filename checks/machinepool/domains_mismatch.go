package machinepool

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolDomainsMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/domains-mismatch", Severity: model.Warning,
			Title: "Instances are placed in other failure domains than the pool lists",
			Why: "A module may choose the zones only while failure_domains is empty. Otherwise workloads lose the spread that was asked for, or run " +
				"away from their volumes.",
			Fix:    "Use every entry of var.failure_domains and no other zone, and keep that argument out of ignore_changes.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("? var.failure_domains :", "? [var.failure_domains[0]] :")},
		},
		Check: firstBreach(placedAsListed),
	}
}

func placedAsListed(in *Input, s *situation) *breach {
	if s.topic != usualPool && s.topic != otherDomains {
		return nil
	}
	sink := in.onlySink(s)
	if sink == nil {
		return nil
	}
	p := s.placement(sink)
	if p == nil || p.empty() {
		return nil
	}

	t := in.trials()
	wanted := texts(s.Inputs[failureDomains])
	wrong := func(format string, args ...any) *breach {
		b := breachAt(p.At, sink.Address(), "%s of %s %s", p.Path, sink.Address(), fmt.Sprintf(format, args...))
		b.with = fmt.Sprintf("%d of the cluster's 3 zones in failure_domains", len(wanted))
		return b.advising("derive %s from every entry of var.failure_domains, and from no other zone", p.Path)
	}

	for _, entry := range p.entries {
		if slices.Contains(t.zones, entry) && !slices.Contains(wanted, entry) {
			return wrong("has a zone that is not among them")
		}
	}
	if n := mostDistinct(p.entries); n < len(wanted) {
		return wrong("has only %d", n)
	}
	if !isGroup(sink) {
		return nil
	}

	// A zone may have several subnets, so only a number that does not fall with the zones tells.
	if usual := t.usual.placement(sink); usual != nil && len(wanted) == 1 {
		if len(p.entries) == len(t.zones) && len(usual.entries) == len(t.zones) {
			return wrong("still has 3 entries")
		}
	}

	// Elsewhere new zones replace the group, which is a reason to ignore them.
	if sink.Resource().Type == "aws_autoscaling_group" && sink.Ignores(p.Path) {
		return wrong("keeps its first value, because it is under ignore_changes").advising("take %s out of ignore_changes", p.Path)
	}
	return nil
}
