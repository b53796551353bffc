package health

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

var deploymentKind = checks.GroupKind{Group: "apps", Kind: "Deployment"}

// hostedComponents are the Deployments of a hosted control plane that new nodes need.
var hostedComponents = []string{"capi-provider", "cluster-api", "ignition-server", "machine-approver", "cloud-controller-manager", "kube-apiserver"}

// managers are the Deployments of the controllers that reconcile the pool's kind.
func (r *Report) managers() []*checks.Object {
	var out []*checks.Object
	for _, controller := range provider.Controllers() {
		namespace, name, known := strings.Cut(controller.Deployment, "/")
		if known && slices.Contains(controller.Manages, r.Pool.Kind) {
			out = append(out, r.get(checks.Reference{GroupKind: deploymentKind, Namespace: namespace, Name: name}))
		}
	}
	return present(out...)
}

// controllerDown finds a controller that the pool needs, and that has long been unavailable.
func (r *Report) controllerDown() (Link, bool) {
	deployments := r.managers()
	if r.Pool.Kind == "NodePool" && r.Workload != nil {
		for _, name := range hostedComponents {
			deployments = append(deployments, r.get(checks.Reference{GroupKind: deploymentKind, Namespace: r.Workload.Namespace, Name: name}))
		}
	} else if len(r.Machines) > 0 {
		deployments = append(deployments, r.providerOf(r.Machines[0]))
	}
	for _, o := range present(deployments...) {
		if c := r.condition(o, "Available"); c.False() && r.lasting(c) {
			return r.withWarning(linkOf(o, c)), true
		}
	}
	return Link{}, false
}

// providerOf is the Deployment of a Machine's infrastructure provider, nil when the input lacks it.
func (r *Report) providerOf(m *checks.Object) *checks.Object {
	kind := strings.ToLower(m.Find("spec", "infrastructureRef", "kind").Text())
	for _, o := range r.Snapshot.List(deploymentKind, "") {
		label, _ := o.Label("cluster.x-k8s.io/provider")
		if name, ok := strings.CutPrefix(label, "infrastructure-"); ok && strings.HasPrefix(kind, name) {
			return o
		}
	}
	return nil
}

// controllerUpgrade finds a Deployment of the pool's controllers that changed just before a rollout began.
func (r *Report) controllerUpgrade(began time.Time) (Link, bool) {
	if began.IsZero() {
		return Link{}, false
	}
	for _, o := range r.managers() {
		// The update time of Progressing is that of the end of the Deployment's last rollout.
		changed := r.condition(o, "Progressing").Value.Find("lastUpdateTime").Time()
		if lead := began.Sub(changed); changed.IsZero() || lead > recovery || lead < -Startup {
			continue
		}
		who := "the controller"
		if r.Pool.Kind == "NodePool" {
			who = "the operator"
		}
		message := who + " was upgraded or reconfigured at " + changed.Format(time.RFC3339)
		if containers := o.Find("spec", "template", "spec", "containers").Items(); len(containers) > 0 {
			message += " (image " + containers[0].Find("image").Text() + ")"
		}
		message += ", just before this rollout; no edit explains it, so that is the likely cause"
		return Link{Object: o, Reason: "ControllerUpgraded", Message: printable(message)}, true
	}
	return Link{}, false
}
