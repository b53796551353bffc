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
			Fails:  model.Example{Args: lintArgs, Files: awsPool("? var.failure_domains :", "? [var.failure_domains[0]] :")},
		},
		Check: reportFirstViolation(checkPlacement),
	}
}

// checkPlacement compares the pool's zones or subnets with failure_domains in one scenario (a set of
// sample inputs).
func checkPlacement(in *Input, s *scenario) *violation {
	if s.topic != typicalPoolTopic && s.topic != otherDomainsTopic {
		return nil
	}
	pool := in.onlyPoolResource(s)
	if pool == nil {
		return nil
	}
	placement := s.placementOf(pool)
	if placement == nil || placement.empty() {
		return nil
	}

	scenarios := in.scenarios()
	wanted := knownStrings(s.Inputs[failureDomains])
	wrong := func(format string, args ...any) *violation {
		v := newViolation(placement.At, pool.Address(), "%s of %s %s", placement.Path, pool.Address(), fmt.Sprintf(format, args...))
		v.inputDescription = fmt.Sprintf("%d of the cluster's 3 zones in failure_domains", len(wanted))
		return v.withAdvice("derive %s from every entry of var.failure_domains, and from no other zone", placement.Path)
	}

	for _, entry := range placement.entries {
		if slices.Contains(scenarios.zones, entry) && !slices.Contains(wanted, entry) {
			return wrong("has a zone that is not among them")
		}
	}
	if n := distinctCountUpperBound(placement.entries); n < len(wanted) {
		return wrong("has only %d", n)
	}
	if !isScalingGroup(pool) {
		return nil
	}

	// A zone may have several subnets, so too many entries are wrong only if their number stays the
	// same with fewer zones.
	if usual := scenarios.typicalPool.placementOf(pool); usual != nil && len(wanted) == 1 {
		if len(placement.entries) == len(scenarios.zones) && len(usual.entries) == len(scenarios.zones) {
			return wrong("still has 3 entries")
		}
	}

	// On other clouds new zones replace the group, which is a valid reason to ignore them.
	if pool.Resource().Type == "aws_autoscaling_group" && pool.Ignores(placement.Path) {
		return wrong("keeps its first value, because it is under ignore_changes").withAdvice("take %s out of ignore_changes", placement.Path)
	}
	return nil
}
