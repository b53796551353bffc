package topology

import "fmt"

// celUnsettled lists the signs of an unfinished upgrade on the Cluster itself. A policy cannot see the
// pools' objects, so it also reads the TopologyReconciled condition.
func celUnsettled() string {
	signs := celList(
		"'"+afterClusterUpgrade+"' in "+celHooks+".split(',') ? 'the hook "+afterClusterUpgrade+" is pending' : ''",
		"[object, oldObject].exists(o, '"+stepAnnotation+"' in o.?metadata.?annotations.orValue({})) ? 'an upgrade is in progress' : ''",
		"size(oldObject.?status.?controlPlane.?upgradePlan.orValue([])) > 0 ? 'the control plane has steps left' : ''",
		"size(oldObject.?status.?workers.?upgradePlan.orValue([])) > 0 ? 'the workers have steps left' : ''",
	)

	const isOutdated = "v != '' && variables.from != '' && semver(v.substring(1)).isLessThan(semver(variables.from.substring(1)))"
	controlPlane := celStatusVersions("controlPlane") + ".map(v, " + isOutdated + ", 'the control plane still runs ' + v)"
	// The status includes pinned workers, which may be older without any upgrade in progress.
	const hadNoPins = "variables.persisted.all(id, variables.persisted[id] == '')"
	workers := "(" + hadNoPins + " ? " + celStatusVersions("workers") + ".map(v, " + isOutdated + ", 'workers still run ' + v) : [])"

	reportsUpgrade := "c.type == 'TopologyReconciled' && c.status == 'False' && c.reason.matches('" + unsettledReasons.String() + "')"
	condition := "oldObject.?status.?conditions.orValue([]).map(c, " + reportsUpgrade + ", 'the topology is not reconciled (' + string(c.reason) + ')')"

	return fmt.Sprintf("!variables.updates ? [] : (%s + %s + %s + %s).filter(s, s != '')", signs, controlPlane, workers, condition)
}

// celHooks falls back to the old annotation, because a write without it does not complete the hook.
const celHooks = "string(object.?metadata.?annotations[?'" + hooksAnnotation + "'].orValue(oldObject.?metadata.?annotations[?'" + hooksAnnotation + "'].orValue('')))"
