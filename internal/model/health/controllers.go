package health

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var deploymentKind = checks.GroupKind{Group: "apps", Kind: "Deployment"}

// controllerOf names the Deployment that reconciles an object. The name is "" if it is not known.
func (a *assessor) controllerOf(o *checks.Object) checks.Reference {
	ref := checks.Reference{GroupKind: deploymentKind}
	core := o.Group() == clusterGroup
	if a.hosted() && strings.HasSuffix(o.Group(), clusterGroup) {
		// Each hosted cluster runs its own.
		ref.Namespace, ref.Name = o.Namespace, "capi-provider"
		if core {
			ref.Name = "cluster-api"
		}
		return ref
	}
	kind := o.Kind
	if core {
		kind = "MachineDeployment"
	}
	for _, d := range a.Snapshot.List(deploymentKind, "") {
		label, _ := d.Label("cluster.x-k8s.io/provider")
		if c := provider.ControllerLabelled(label); c != nil && reconciles(c, kind, o.Group()) {
			ref.Namespace, ref.Name = d.Namespace, d.Name
			return ref
		}
	}
	for _, c := range provider.Controllers() {
		if c.Deployment != "" && reconciles(c, kind, o.Group()) {
			ref.Namespace, ref.Name, _ = strings.Cut(c.Deployment, "/")
			break
		}
	}
	return ref
}

// reconciles tells the bootstrap, control plane and infrastructure providers of one name apart.
func reconciles(c *provider.Controller, kind, group string) bool {
	plane := strings.HasPrefix(group, "controlplane.")
	return c.ManagesAny([]string{kind}) && (!plane || !strings.HasPrefix(c.Name, "bootstrap-"))
}

// logsOf continues a sentence with the command that shows the logs of an object's controller.
func (a *assessor) logsOf(o *checks.Object) string {
	ref := a.controllerOf(o)
	if ref.Name == "" {
		return ""
	}
	return ": kubectl logs -n " + ref.Namespace + " deployment/" + ref.Name
}

// controllerDown finds a controller that an object needs, and that has long been unavailable.
func (a *assessor) controllerDown(o *checks.Object) (Link, bool) {
	refs := []checks.Reference{a.controllerOf(o), a.controllerOf(a.Pool)}
	if a.hosted() && a.Workload != nil {
		for _, name := range conditions.HostedComponents {
			refs = append(refs, checks.Reference{GroupKind: deploymentKind, Namespace: a.Workload.Namespace, Name: name})
		}
	}
	for _, d := range present(lists.Map(refs, a.get)...) {
		if c := a.condition(d, "Available"); c.False() && a.lasts(c, Startup) {
			return a.withWarning(linkOf(d, c)), true
		}
	}
	return Link{}, false
}

// controllerUpgrade finds that the pool's controller changed just before a rollout began.
func (a *assessor) controllerUpgrade(began time.Time) (Link, bool) {
	if began.IsZero() {
		return Link{}, false
	}
	o := a.get(a.controllerOf(a.Pool))
	// The update time of Progressing is that of the end of the Deployment's last rollout.
	changed := a.condition(o, "Progressing").Value.Find("lastUpdateTime").Time()
	if lead := began.Sub(changed); changed.IsZero() || lead > recovery || lead < -Startup {
		return Link{}, false
	}
	who := "the controller"
	if a.hosted() {
		who = "the operator"
	}
	message := who + " was upgraded or reconfigured at " + changed.Format(time.RFC3339)
	if containers := o.Find("spec", "template", "spec", "containers").Items(); len(containers) > 0 {
		message += " (image " + containers[0].Find("image").Text() + ")"
	}
	message += ", just before this rollout; no edit explains it, so that is the likely cause"
	return Link{Object: o, Reason: "ControllerUpgraded", Message: printable(message)}, true
}
