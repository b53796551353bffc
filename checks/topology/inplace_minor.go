package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var inPlaceMinor = Rule{Meta: model.Meta{
	ID: "pin/inplace-minor", Severity: model.Info,
	Title:  "A raised pin may be applied in place",
	Why:    "With an in-place updater the rules are the same, the pool counts as rolling until every kubelet reports the new version, and Kubernetes requires a drain before a minor upgrade of a kubelet.",
	Fix:    "Make sure that the updater drains.",
	Source: "webhooks and topology controller of Cluster API",
	Fails:  updateExample(cluster("v1.32.1", "md-0@v1.32.1"), cluster("v1.32.1", "md-0@v1.31.4"), exampleUpdater),
	Passes: updateExample(cluster("v1.32.1", "md-0@v1.31.5"), cluster("v1.32.1", "md-0@v1.31.4"), exampleUpdater),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if c.hasInPlaceUpdater && p.isPinRaised() && p.pin.Minor() != p.oldPin.Minor() {
		out.Report(c.pinFinding(p, "an in-place updater is registered: if it updates %s from %s to %s, nodes must be drained for the new minor, "+
			"and the pool rolls until every kubelet reports it", p, p.oldPin, p.pin))
	}
})}

const exampleUpdater = `apiVersion: runtime.cluster.x-k8s.io/v1beta2
kind: ExtensionConfig
metadata:
  name: updater
status:
  handlers:
  - name: can-update-machine.updater
    requestHook: {apiVersion: hooks.runtime.cluster.x-k8s.io/v1alpha1, hook: CanUpdateMachine}
`
