package provider

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"

// Advisory is a known case in which upgrading or reconfiguring a controller replaces machines, although
// no pool was edited. For example, v1.1.0 of the kubeadm control plane provider added a default that
// existing Machines lacked:
//
//	id: kubeadm-format
//	from: < 1.1.0
//	to: [= 1.1.0]
//
// An advisory applies to an upgrade from a version in From to a version in To, or else to a new value of
// Setting. With neither, it applies to every new image of the controller.
type Advisory struct {
	ID string `json:"id"`
	// Summary says what happens, as a clause.
	Summary string  `json:"summary"`
	From    Range   `json:"from"`
	To      []Range `json:"to"`
	// AlsoOnDowngrade is true if the way back, from To to From, has the same effect.
	AlsoOnDowngrade bool `json:"alsoOnDowngrade"`
	// Setting is a flag with its dashes, or an environment variable.
	Setting string `json:"setting"`
	// Kinds limit the advisory to pools with one of these kinds, as in Controller.Manages.
	Kinds []string `json:"kinds"`
	// When limits the advisory by the variables of [Subject]. If it needs an absent variable, the
	// effect is Unknown.
	When *Condition `json:"when"`
	// Note describes When in words.
	Note string `json:"note"`
	// Effect is Replace or Unknown.
	Effect Effect `json:"effect"`
	// ManagementSide is true if HyperShift changes the nodes' configuration by itself, without an edit of
	// the NodePool's spec. Newer operators defer such a change instead of starting a rollout.
	ManagementSide bool `json:"managementSide"`
	// Fixed are the first good releases of each branch, in ascending order. Without any,
	// Workaround says what to do.
	Fixed      []string `json:"fixed"`
	Workaround string   `json:"workaround"`
	Source     string   `json:"source"`
}

// Affects reports whether a version is in one of the ranges of To.
func (a *Advisory) Affects(v version.Version) bool {
	return inAny(a.To, v)
}

// Remedy returns advice that names the first fixed release after v, or else the workaround.
func (a *Advisory) Remedy(v version.Version) string {
	for _, fixed := range a.Fixed {
		if version.Newer(version.ParseOrZero(fixed), v, version.CoreOnly) {
			return "upgrade to " + fixed + " instead"
		}
	}
	return a.Workaround
}

// Subject is the pool for which an advisory's CEL condition (When) is evaluated. Each field except
// Kinds is a variable of that condition, which is absent if the field is nil or empty.
type Subject struct {
	// Kinds are the kinds of the pool, its infrastructure and its bootstrap configuration.
	Kinds []string
	// Self is the whole pool, and Infrastructure the object that its infrastructureRef names.
	Self, Infrastructure Object
	// Configs are the bootstrap configurations of all Machines of a control plane.
	Configs []Object
	// HAProxy says who chooses the HAProxy image of a NodePool: annotation, operator, release or none.
	HAProxy string
	// ProxyRoute is "changes" if HyperShift v0.1.76 reads the cluster's noProxy differently, and else "stays".
	ProxyRoute string
	// Outdated is true if the Cluster API release that is compiled into this program would replace
	// Machines that the running release keeps.
	Outdated bool
	// MetadataPatch is true if the ClusterClass patches spec.template.metadata of a template of the pool's Machines.
	MetadataPatch bool
	// LeftoverBaseline is true if a NodePool has an annotation with the hash of its configuration, which the new
	// operator reads, but the running one may not have kept up to date.
	LeftoverBaseline bool
	// Release is the OpenShift version that a NodePool asks for.
	Release string
	// PayloadOrigin says which HyperShift operator has generated the boot configuration of a NodePool's nodes:
	// generationA (before v0.1.87), runningOperator (v0.1.87 or later), or an earlierOperator of either generation.
	PayloadOrigin string
	// Settings name the flags and environment variables of the new controller. This variable is never absent.
	Settings []string
}

// AppliesTo reports whether the advisory concerns a pool. It fails if the condition needs an absent variable.
func (a *Advisory) AppliesTo(s Subject) (bool, error) {
	if len(a.Kinds) > 0 && !matchesAny(a.Kinds, s.Kinds...) {
		return false, nil
	}
	return a.When.evaluateWith(s.celVariables())
}

func (s Subject) celVariables() Object {
	vars := Object{
		"outdated": s.Outdated, "metadataPatch": s.MetadataPatch, "leftoverBaseline": s.LeftoverBaseline,
		"settings": s.Settings,
	}
	if s.Release != "" {
		vars["release"] = s.Release
	}
	if s.PayloadOrigin != "" {
		vars["payloadOrigin"] = s.PayloadOrigin
	}
	if s.Self != nil {
		vars["self"] = s.Self
	}
	if s.Infrastructure != nil {
		vars["infrastructure"] = s.Infrastructure
	}
	if s.Configs != nil {
		vars["configs"] = s.Configs
	}
	if s.HAProxy != "" {
		vars["haproxy"] = s.HAProxy
	}
	if s.ProxyRoute != "" {
		vars["proxyRoute"] = s.ProxyRoute
	}
	return vars
}
