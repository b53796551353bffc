package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// Rule is one rule about a change.
type Rule = model.Rule[*Change]

// aboutPins begins the explanation of each rule about pins, because a rule's page is read alone.
const aboutPins = "A pin is a Kubernetes version that a worker pool sets for itself in the Cluster's spec.topology. Pins are a proposed feature of Cluster API. "

// Rules lists the rules in the order of the documentation.
func Rules() []Rule {
	return []Rule{
		// Whether a Cluster has a topology, and which class it uses.
		topologyAdded, topologyRemoved, gateOff, classMissing, poolNameInvalid, concurrencyInvalid,
		// The rules of released Cluster API about spec.topology.version.
		versionSyntax, versionPrefixDefaulted, versionNotInClass,
		onUpdate(versionDowngrade), onUpdate(versionCeiling), onUpdate(classDecides), onUpdate(afterClusterUpgradePending),
		onUpdate(controlPlaneNotSettled), onUpdate(machineDeploymentNotSettled), onUpdate(machinePoolNotSettled),
		onUpdate(versionUnplannable), onUpdate(unsafeAnnotation), kubeletSuffix,
		// What a change does that a reader may not expect.
		onUpdate(versionOrderUnknown), onUpdate(orderChanged), onUpdate(deferred), onUpdate(deferStalls), onUpdate(stallsBehind), onUpdate(notReconciling),
		// Whether pins can be used at all.
		featureGate, gateOffWithPins, fieldNotServed, pinNotImplemented, pinSyntax, pinNull,

		// Why the validating webhook refuses a pin. One error refuses the whole Cluster: see Refused.
		pinNotInClass,
		pinAboveControlPlane,                       // never above the control plane
		onUpdate(pinFirstSet),                      // the first set never triggers an upgrade
		unlessBypassed(onUpdate(pinBelowRunning)),  // never below the current version
		unlessBypassed(onUpdate(pinDowngrade)),     // never a downgrade
		pinSkew,                                    // the version skew policy, for the persisted and the new value
		onUpdate(skewPinnedWorker),                 // the same, when the topology version changes
		unlessBypassed(onUpdate(unpinMismatch)),    // back to cluster-managed versioning only at the topology version
		unlessBypassed(onUpdate(clusterNotStable)), // set or changed only while the cluster is stable
		annotationConflict,                         // no pin beside an annotation that defers or holds the upgrade
		// Refusals by the user's own limit, and by the webhook of the class.
		maxMinorSkew, classVersionRemoved,

		// Changes that are accepted, but have drawbacks.
		headroom, kubeadmJoin, preflightBlocksScale, onUpdate(machinePoolNoPreflight), legacyKubelet,
		onUpdate(parallelRollout), onUpdate(withTopologyChange), onUpdate(firstPinRolls),
		onUpdate(noRolloutExpected), onUpdate(notHeld), onUpdate(hooksIgnored), onUpdate(inPlaceMinor),
		// Pools that are added or removed.
		newPoolBehind, onUpdate(stalePoolRemoved), onUpdate(poolReplaced),
	}
}

// eachPool returns a rule body that calls check for every pool.
func eachPool(check func(c *Change, p *Pool, out *model.Sink)) func(*Change, *model.Sink) {
	return func(c *Change, out *model.Sink) {
		for _, p := range c.Pools {
			check(c, p, out)
		}
	}
}

// onUpdate marks a rule as one that needs a base, and runs it only if there is an old Cluster. If that
// is only a manifest, the real cluster may differ, so the findings are marked as assumed and a note is added.
func onUpdate(r Rule) Rule {
	r.NeedsBase = true

	check := r.Check
	r.Check = func(c *Change, out *model.Sink) {
		if c.isCreate() {
			return
		}
		if !c.baseIsManifest {
			check(c, out)
			return
		}

		inner := model.Run([]Rule{{Meta: r.Meta, Check: check}}, c)
		for _, f := range inner.Findings {
			out.Report(markAssumed(f))
		}
		for _, n := range inner.NotEvaluated {
			out.Skip(n)
		}
		if c.isRuleRelevant(r.ID) {
			out.Skip(c.manifestBaseNote())
		}
	}
	return r
}

// isRuleRelevant reports whether the topology changes and, for a pin rule, involves pins.
func (c *Change) isRuleRelevant(id string) bool {
	return c.Kind == Update && (c.involvesPins() || !isPinRule(id))
}
