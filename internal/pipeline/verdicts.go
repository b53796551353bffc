package pipeline

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/target"
)

// Verdicts are the answers of the rules for one scope.
type Verdicts struct {
	Rollouts  []rollout.Rollout
	NodePools []nodepools.Change
	checks.Result
	Notes []string
}

// Amend adds what only delivery decides: deletions, recreations and values that cannot be seen.
func (s *Scope) Amend(v *Verdicts, selects func(*checks.Object) bool) {
	if s.change == nil {
		return
	}
	a := amender{Scope: s, Verdicts: v, doubts: map[checks.Reference]*apply.Outcome{}, tracer: newTracer(s.change)}
	v.NotEvaluated = slices.DeleteFunc(v.NotEvaluated, func(n checks.NotEvaluated) bool { return n.ID == "removed" })
	for _, o := range s.list {
		a.object(o, selects)
	}
	a.dropUnrendered()
	for i := range v.Rollouts {
		r := &v.Rollouts[i]
		cluster := checks.Reference{GroupKind: manifest.Cluster, Namespace: r.Namespace, Name: r.Cluster}
		own := describing(*r)
		a.trace(r, s.outcomes[own], s.list)
		a.verdict(r, own, cluster)
	}
	// A Cluster without a topology has no machines but those of its pools.
	listed := map[[2]string]bool{}
	for _, r := range v.Rollouts {
		listed[[2]string{r.Namespace, r.Cluster}] = listed[[2]string{r.Namespace, r.Cluster}] || r.Kind != manifest.Cluster.Kind
	}
	v.Rollouts = slices.DeleteFunc(v.Rollouts, func(r rollout.Rollout) bool {
		o := s.outcomes[checks.Reference{GroupKind: manifest.Cluster, Namespace: r.Namespace, Name: r.Name}]
		return r.Kind == manifest.Cluster.Kind && listed[[2]string{r.Namespace, r.Cluster}] && o != nil && len(o.Old) > 0 && checks.ClassOf(o.Old[0]).Name == ""
	})
	for i := range v.NodePools {
		a.nodePool(&v.NodePools[i])
	}
	slices.SortStableFunc(v.NodePools, func(a, b nodepools.Change) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
}

// describing names the object in which a pool is written.
func describing(r rollout.Rollout) checks.Reference {
	if r.Group == "" {
		return checks.Reference{GroupKind: manifest.Cluster, Namespace: r.Namespace, Name: r.Cluster}
	}
	return checks.Reference{GroupKind: checks.GroupKind{Group: r.Group, Kind: r.Kind}, Namespace: r.Namespace, Name: r.Name}
}

// dropUnrendered leaves out the pools of units that render only in the base, as when the
// cache has the old version of a chart. The unit fails the gate in their place. They would
// look removed, and approving the unit would approve their deletion.
func (a amender) dropUnrendered() {
	unknown := map[*target.Unit]bool{}
	for _, g := range a.change.Gaps {
		if g.Blocks && !g.Latent && len(g.Unit.Objects) == 0 {
			unknown[g.Unit] = true
		}
	}
	hidden := func(ref checks.Reference) bool {
		o := a.outcomes[ref]
		if o == nil || o.Action != apply.MayDelete || len(o.Head) > 0 || len(o.Base) != 1 {
			return false
		}
		u := o.Base[0].Unit
		for u.Peer == nil && u.Owner != nil {
			u = u.Owner
		}
		return unknown[u.Peer]
	}
	a.Rollouts = slices.DeleteFunc(a.Rollouts, func(r rollout.Rollout) bool { return hidden(describing(r)) })
	a.NodePools = slices.DeleteFunc(a.NodePools, func(n nodepools.Change) bool {
		return hidden(checks.Reference{GroupKind: manifest.NodePool, Namespace: n.Namespace, Name: n.Name})
	})
}

type amender struct {
	*Scope
	*Verdicts
	*tracer
	// doubts are the objects in doubt, by everything that depends on them.
	doubts map[checks.Reference]*apply.Outcome
}

func (a amender) object(o *apply.Outcome, selects func(*checks.Object) bool) {
	if o.Doubt != "" {
		for user := range a.deps.Users(o.Reference) {
			a.doubts[user] = cmp.Or(a.doubts[user], o)
		}
	}
	if o.Action < apply.Keep && o.Unstable == nil {
		return
	}
	objects := slices.Concat(o.Desired, o.Old)
	if len(objects) == 0 || !selects(objects[0]) {
		return
	}
	if o.Unstable != nil {
		a.Findings = append(a.Findings, delivery.Unstable(objects[0], o.Unstable.Field, o.Unstable.Reason))
	}
	switch deleted := o.Action >= apply.MayDelete; {
	case o.Action == apply.Keep && kinds.HasVerdict(o.GroupKind):
		a.Notes = append(a.Notes, o.Kind+" "+o.Namespace+"/"+o.Name+" is kept: "+o.Why+".")
	case deleted && o.GroupKind == manifest.NodePool && len(o.Desired) == 0:
		a.NodePools = append(a.NodePools, nodepools.Change{Namespace: o.Namespace, Name: o.Name, Change: nodepools.Removed, Machines: objects[0].Find("spec", "replicas").Count()})
	case deleted && a.deletesUnlisted(o):
		a.Rollouts = append(a.Rollouts, rollout.Rollout{Group: o.Group, Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Cluster: cmp.Or(clusterOf(objects[0]).Name, o.Name)})
	}
}

// deletesUnlisted reports whether deleting an object takes machines that no verdict covers.
func (a amender) deletesUnlisted(o *apply.Outcome) bool {
	if o.GroupKind == manifest.HostedCluster {
		return !slices.ContainsFunc(a.list, func(pool *apply.Outcome) bool {
			return pool.GroupKind == manifest.NodePool && a.deps.Used(pool.Reference)[o.Reference]
		})
	}
	return kinds.OwnsMachines(o.GroupKind) && !kinds.HasVerdict(o.GroupKind)
}

// verdict amends the answer about a pool, which the object own describes. It returns the
// reason if it changes the answer.
func (a amender) verdict(r *rollout.Rollout, own, cluster checks.Reference) string {
	o := a.outcomes[own]
	if parent := a.outcomes[cluster]; parent != nil && parent.Action >= apply.MayDelete && (o == nil || parent.Action > o.Action && o.Action != apply.Create) {
		o = parent
	}
	switch {
	case o != nil && o.Action >= apply.Delete:
		return a.deleted(r, o, o.Why)
	case o != nil && o.Forced != "" && r.Rolls == rollout.Refused:
		return a.deleted(r, o, o.Forced)
	case o != nil && o.Action == apply.MayDelete:
		if r.Rolls != rollout.Yes && r.Rolls != rollout.Refused {
			r.Rolls, r.How, r.Because = rollout.Unknown, rollout.Deleted, removal(o, o.Why)
		}
		a.NotEvaluated = append(a.NotEvaluated, checks.NotEvaluated{
			ID: "removed", Object: o.Old[0].Ref(), Because: "its machines may be deleted: " + o.Why,
			How: "make sure that this is intended; to move an object safely, switch pruning off for it in an earlier commit",
		})
		return o.Why
	}
	if doubt := a.doubts[own]; doubt != nil && r.Rolls == rollout.No && !r.Empty() && (o == nil || o.Action != apply.Create || o.Doubt != "") {
		r.Rolls = rollout.Unknown
		a.NotEvaluated = append(a.NotEvaluated, checks.NotEvaluated{
			ID: "opaque-value", Object: doubt.Head[0].Ref(), Because: doubt.Doubt, How: "review the change and approve it, or check the decrypted and rendered manifests with -f -",
		})
		return doubt.Doubt
	}
	// What could not be evaluated does not matter where nothing changed, or nothing existed.
	if r.Rolls == rollout.Unknown && a.change.files != nil && o != nil && (!a.affected[own] || o.Action == apply.Create && o.Doubt == "" && len(o.Desired[0].Placeholders) > 0) {
		r.Rolls, r.How = rollout.No, ""
	}
	return ""
}

func (a amender) deleted(r *rollout.Rollout, o *apply.Outcome, why string) string {
	if o.Kind != r.Kind && !strings.HasPrefix(why, "its ") {
		why = o.Kind + " " + o.Name + " is deleted: " + why
	}
	r.Rolls, r.How, r.Why, r.Because = rollout.Yes, rollout.Deleted, why, removal(o, why)
	r.UnderWay, r.Due, r.Stuck = false, time.Time{}, false
	return why
}

// removal is the cause of a deletion. It points at the unit if that is removed, else at
// the manifest, wherever that last was.
func removal(o *apply.Outcome, why string) []rollout.Cause {
	last := slices.Concat(o.Desired, o.Old)[0]
	at := last.At(last.Get("metadata", "name"))
	if len(o.Head) == 0 && len(o.Base) > 0 {
		if u := o.Base[0].Unit; u.Definition != nil && u.Peer == nil {
			at = u.Position()
		}
	}
	return []rollout.Cause{{Path: "metadata.name", From: o.Name, Position: at, Via: []string{why}}}
}

func (a amender) nodePool(n *nodepools.Change) {
	own := checks.Reference{GroupKind: manifest.NodePool, Namespace: n.Namespace, Name: n.Name}
	var cluster checks.Reference
	for ref := range a.deps.Used(own) {
		if ref.GroupKind == manifest.HostedCluster && ref.Name > cluster.Name {
			cluster = ref
		}
	}
	r := rollout.Rollout{Kind: own.Kind, Rolls: rollout.Answer(n.Rolls), How: n.How, Machines: n.Machines}
	if slices.ContainsFunc(a.Findings, func(f checks.Finding) bool {
		return f.Severity == checks.Error && f.Object != nil && f.Object.Reference() == own && (f.Rule == "admission/refused" || strings.Contains(f.Rule, "immutable"))
	}) && a.outcomes[own] != nil && a.outcomes[own].Forced != "" {
		r.Rolls = rollout.Refused
	}
	if why := a.verdict(&r, own, cluster); why != "" {
		n.Cause, n.Reasons = why, append([]string{why}, n.Reasons...)
	}
	n.Rolls, n.How = nodepool.Answer(r.Rolls), cmp.Or(r.How, "none")
}

// Excuse lowers errors to warnings where they are about faults that the base already had:
// a duplicate, or an invalid object that the change does not reach.
func (s *Scope) Excuse(findings []checks.Finding) {
	if s.change == nil || s.change.files == nil {
		return
	}
	for i, f := range findings {
		if f.Severity != checks.Error || f.Object == nil {
			continue
		}
		o := s.outcomes[f.Object.Reference()]
		invalid := strings.HasPrefix(f.Rule, "admission/") || strings.HasPrefix(f.Rule, "config/")
		switch {
		case o == nil:
		case f.Rule == "rollout/defined-twice" && len(o.Old) >= len(o.Desired), invalid && !s.affected[o.Reference]:
			findings[i].Severity = checks.Warning
		case invalid && o.Group == manifest.HyperShift && len(o.Head) > 0 && len(slices.CompactFunc(slices.Clone(o.Old), manifest.Equal)) > 1:
			// The rules of Cluster API call such an object ambiguous themselves.
			findings[i].Severity = checks.Warning
			o.Doubt = cmp.Or(o.Doubt, "the base defines it several times, and it is not known which definition is applied")
		}
	}
}
