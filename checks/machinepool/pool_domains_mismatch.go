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
			Title: "Instances are not placed in the failure domains that the MachinePool lists",
			Why: "The Cluster API Terraform provider (CAPTF) passes spec.failureDomains of the MachinePool to the module in var.failure_domains. " +
				"The module may choose zones itself only if that list is empty. If the module omits a listed zone or adds another, workloads are " +
				"not spread as the MachinePool specifies, or run in a different zone than their volumes.",
			Fix: "Set the zones or subnets of the scaling group from every entry of var.failure_domains, and add no other zone. Do not list the " +
				"argument for the zones or subnets in ignore_changes.",
			Source: "CAPTF MachinePool role, failure_domains (input)",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("? var.failure_domains :", "? [var.failure_domains[0]] :")},
		},
		Check: reportFirstViolation(checkPlacement),
	}
}

// checkPlacement compares the argument that places the instances, such as availability_zones or
// vpc_zone_identifier, with var.failure_domains. The simulated cluster has three zones, of which the
// scenarios list one, two or all. A subnet ID does not show its zone, so subnets can only be counted.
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
		return v.withAdvice("choose %s only from var.failure_domains, so that the pool uses every zone in that list and no other zone", placement.Path)
	}

	for _, entry := range placement.entries {
		if slices.Contains(scenarios.zones, entry) && !slices.Contains(wanted, entry) {
			return wrong("includes a zone that failure_domains does not list")
		}
	}
	if n := distinctCountUpperBound(placement.entries); n < len(wanted) {
		return wrong("covers only %d of the listed zones", n)
	}
	if !isScalingGroup(pool) {
		return nil
	}

	// A zone may have several subnets, so too many entries are wrong only if their number stays the
	// same with fewer zones.
	if withTwoZones := scenarios.typicalPool.placementOf(pool); withTwoZones != nil && len(wanted) == 1 && scenarios.poolZoneCount == typicalZoneCount {
		clusterZones := len(scenarios.zones)
		if len(placement.entries) == clusterZones && len(withTwoZones.entries) == clusterZones {
			return wrong("still has 3 entries, one for each zone of the cluster")
		}
	}

	// On other clouds new zones replace the group, which is a valid reason to ignore them.
	if pool.Resource().Type == "aws_autoscaling_group" && pool.Ignores(placement.Path) {
		return wrong("does not follow changes of failure_domains, because the argument is listed in ignore_changes").withAdvice("take %s out of ignore_changes", placement.Path)
	}
	return nil
}
