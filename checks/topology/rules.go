package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rule is one rule about a change.
type Rule = model.Rule[*Change]

// Rules lists the rules in the order of the documentation.
func Rules() []Rule {
	return []Rule{
		// Whether a Cluster has a topology, and of which class.
		topologyAdded, topologyRemoved, gateOff, classMissing, poolNameInvalid, concurrencyInvalid,
		// Today's rules about spec.topology.version.
		versionSyntax, versionPrefixDefaulted, versionNotInClass,
		comparing(versionDowngrade), comparing(versionCeiling), comparing(classDecides), comparing(afterClusterUpgradePending),
		comparing(controlPlaneNotSettled), comparing(machineDeploymentNotSettled), comparing(machinePoolNotSettled),
		comparing(versionUnplannable), comparing(unsafeAnnotation), kubeletSuffix,
		// What a change does that a reader may not expect.
		comparing(versionOrderUnknown), comparing(orderChanged), comparing(deferred), comparing(deferStalls), comparing(stallsBehind), comparing(notReconciling),
		// Whether pins can be written at all.
		featureGate, gateOffWithPins, fieldNotServed, pinNotImplemented, pinSyntax, pinNull,

		// Why the validating webhook refuses a pin. One error refuses the whole Cluster: see Refused.
		pinNotInClass,
		pinAboveControlPlane,                        // never above the control plane
		comparing(pinFirstSet),                      // the first set never triggers an upgrade
		unlessBypassed(comparing(pinBelowRunning)),  // never below the current version
		unlessBypassed(comparing(pinDowngrade)),     // never a downgrade
		pinSkew,                                     // the version skew policy, for the persisted and the new value
		comparing(skewPinnedWorker),                 // the same, when the topology version changes
		unlessBypassed(comparing(unpinMismatch)),    // back to cluster-managed versioning only at the topology version
		unlessBypassed(comparing(clusterNotStable)), // set or changed only while the cluster is stable
		annotationConflict,                          // no pin beside an annotation that defers or holds the upgrade
		// Refusals by the user's own limit, and by the webhook of the class.
		maxMinorSkew, classVersionRemoved,

		// What is accepted and hurts.
		headroom, kubeadmJoin, preflightBlocksScale, comparing(machinePoolNoPreflight), legacyKubelet,
		comparing(parallelRollout), comparing(withTopologyChange), comparing(firstPinRolls),
		comparing(noRolloutExpected), comparing(notHeld), comparing(hooksIgnored), comparing(inPlaceMinor),
		// Pools that come and go.
		newPoolBehind, comparing(stalePoolRemoved), comparing(poolReplaced),
	}
}

// eachPool makes a rule body from one about a single pool.
func eachPool(check func(c *Change, p *Pool, out *model.Sink)) func(*Change, *model.Sink) {
	return func(c *Change, out *model.Sink) {
		for _, p := range c.Pools {
			check(c, p, out)
		}
	}
}

// comparing makes a rule silent where nothing is persisted. With a base that no
// API server has seen its findings are assumptions, and it says so as well when
// it finds nothing.
func comparing(r Rule) Rule {
	check := r.Check
	r.Check = func(c *Change, out *model.Sink) {
		if c.creates() {
			return
		}
		if !c.git {
			check(c, out)
			return
		}
		inner := model.Run([]Rule{{Meta: r.Meta, Check: check}}, c)
		for _, f := range inner.Findings {
			if !f.Assumed {
				f = assume(f, "the cluster matches the base")
			}
			out.Report(f)
		}
		for _, n := range inner.NotEvaluated {
			out.Skip(n)
		}
		if c.concerns(r.ID) {
			out.Skip(c.lacksBase())
		}
	}
	return r
}

// concerns reports whether a rule that compares has anything to compare in this
// change.
func (c *Change) concerns(id string) bool { return c.Kind == Update && (c.pins() || !isPinRule(id)) }
