package predict

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// pool is a NodePool with both sides of the change.
type pool struct {
	// object is the pool as it will be.
	object *model.Object
	// old is the persisted pool, nil when there is none or it is not known.
	old *model.Object
	// oldKnown is true when an absent old means that the pool is new.
	oldKnown bool
	cluster  *cluster
	sides    sides
	// parameters carry the clock, by which a pause with a date ends.
	parameters nodepool.Parameters
	// version and before are the release versions wanted and persisted.
	version, before nodepool.Fact
	// completed is the version that the pool runs, assumed when only the
	// persisted manifest tells; oldest and newest bound what the operator takes.
	completed        version.Version
	completedAssumed bool
	oldest, newest   version.Version
	operator         func() nodepool.Operator
	// observed is the pool as the base shows it, nil when the base lacks it.
	observed *nodepool.Pool
	missing  []model.NotEvaluated
	// rejection is why the API server rejects the manifest, "" when it accepts it. The pool
	// then stays in storedCluster.
	rejection     string
	storedCluster *cluster
	configErrors  []reconcile.Stop
}

// sides find what a pool refers to on either side.
type sides struct{ fresh, base *model.Snapshot }

// object looks in the manifests first, they are what will be.
func (s sides) object(gk model.GroupKind, namespace, name string) (now, before *model.Object) {
	return get(s.fresh, gk, namespace, name), get(s.base, gk, namespace, name)
}

func get(s *model.Snapshot, gk model.GroupKind, namespace, name string) *model.Object {
	if s == nil {
		return nil
	}
	o, ok := s.Get(gk, namespace, name)
	if !ok || len(o.Duplicates) > 0 {
		return nil
	}
	return o
}

func list(s *model.Snapshot, gk model.GroupKind) []*model.Object {
	if s == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.List(gk, "")), func(o *model.Object) bool { return len(o.Duplicates) > 0 })
}

// read links the pools once; rules may run side by side.
func (in *Input) read() []*pool {
	in.once.Do(func() {
		if len(list(in.New, nodepool.NodePoolKind))+len(list(in.Base, nodepool.NodePoolKind)) == 0 {
			return
		}

		r := &reader{Input: in, sides: sides{in.New, in.Base}, clusters: map[[2]string]*cluster{}}
		r.rejected = map[model.Reference]string{}
		for _, f := range slices.Backward(in.Rejected) {
			r.rejected[f.Object.Reference()] = strings.TrimPrefix(f.Field+": "+f.Message, ": ")
		}

		r.observe()
		for _, o := range list(in.New, nodepool.NodePoolKind) {
			r.add(o)
		}

		for _, o := range list(in.Base, nodepool.NodePoolKind) {
			_, again := in.New.Get(nodepool.NodePoolKind, o.Namespace, o.Name)
			if again || in.SameFiles {
				continue
			}
			if r.concerns(o) {
				r.add(o)
			}
		}

		slices.SortFunc(in.pools, func(a, b *pool) int {
			return cmp.Or(cmp.Compare(a.object.Namespace, b.object.Namespace), cmp.Compare(a.object.Name, b.object.Name))
		})
	})
	return in.pools
}

// reader links one input.
type reader struct {
	*Input
	sides    sides
	clusters map[[2]string]*cluster
	// observed are the pools as the cluster shows them, wanted those of the
	// manifests among what the cluster shows beside them.
	observed, wanted map[[2]string]*nodepool.Pool
	// rejected holds the first reason for each object that the API server rejects.
	rejected map[model.Reference]string
	// populated are the clusters of which the base holds a pool.
	populated map[[2]string]bool
	// oldest and newest bound the releases that the operator supports.
	oldest, newest version.Version
}

// observe links both sides, so that versions can be found in secrets, conditions
// and histories that only the base holds.
func (r *reader) observe() {
	r.populated = map[[2]string]bool{}
	for _, o := range list(r.Base, nodepool.NodePoolKind) {
		r.populated[[2]string{o.Namespace, clusterName(o)}] = true
	}

	if r.Base != nil {
		r.observed = fleet(r.Base, r.Parameters)
	}

	all := r.overlay()
	r.wanted = fleet(all, r.Parameters)
	r.oldest, r.newest = nodepool.Supported(all)
}

func fleet(s *model.Snapshot, params nodepool.Parameters) map[[2]string]*nodepool.Pool {
	out := map[[2]string]*nodepool.Pool{}
	for _, p := range nodepool.NewFleet(s, params).Pools() {
		out[[2]string{p.Namespace, p.Name}] = p
	}
	return out
}

// overlay is the base with the pools of the manifests in it. A HostedCluster
// stays as observed: its manifest has no history of versions.
func (r *reader) overlay() *model.Snapshot {
	b := model.NewBuilder()
	for _, o := range list(r.New, nodepool.NodePoolKind) {
		b.Add(o)
	}

	for _, side := range []*model.Snapshot{r.Base, r.New} {
		if side == nil {
			continue
		}
		for _, o := range side.All() {
			if nodepool.Relevant(o.GroupKind()) && o.GroupKind() != nodepool.NodePoolKind {
				b.Add(o)
			}
		}
	}
	return b.Snapshot()
}

func (r *reader) add(o *model.Object) {
	p := &pool{object: o, sides: r.sides, parameters: r.Parameters, cluster: r.cluster(o)}
	p.old = get(r.Base, nodepool.NodePoolKind, o.Namespace, o.Name)
	p.oldKnown = p.old != nil || r.knowsAllPools(o)

	key := [2]string{o.Namespace, o.Name}
	wanted := r.wanted[key]
	observed := r.observed[key]
	p.observed = observed
	if wanted == nil {
		wanted = observed // a pool of the base alone
	}
	p.version = wanted.RequestedVersion()
	if observed != nil {
		p.before = observed.RequestedVersion()
		if observed.ReleaseImage() == wanted.ReleaseImage() {
			p.version = p.before
		}
	}

	p.operator = func() nodepool.Operator {
		if observed != nil {
			return observed.JudgeOperator()
		}
		return wanted.JudgeOperator()
	}
	if p.old != nil {
		p.storedCluster = r.cluster(p.old)
	}
	p.configErrors = p.newConfigErrors()
	p.rejection = r.rejected[o.Reference()]
	p.readCompleted()
	p.oldest = r.oldest
	p.newest = r.newest
	p.note()
	r.pools = append(r.pools, p)
}

// knowsAllPools reports whether a NodePool that the base lacks is known to be new.
func (r *reader) knowsAllPools(o *model.Object) bool {
	if r.Base == nil || r.Whole {
		return true
	}
	hasSiblings := r.populated[[2]string{o.Namespace, clusterName(o)}]
	return hasSiblings || r.Base.Complete(nodepool.NodePoolKind, o.Namespace)
}

// readCompleted takes what status.version says, of a pool that has no status yet
// its persisted release.
func (p *pool) readCompleted() {
	o := p.old
	if o == nil {
		o = p.object
	}
	if !o.Rendered() {
		p.completed = nodepool.Version(o.Get("status", "version").Text())
	} else if p.old != nil {
		p.completed = nodepool.Version(p.before.Value)
		p.completedAssumed = !p.completed.IsZero()
	}
}

// concerns reports whether a manifest is about something that a pool of the base
// depends on.
func (r *reader) concerns(o *model.Object) bool {
	if get(r.New, nodepool.HostedClusterKind, o.Namespace, clusterName(o)) != nil {
		return true
	}

	for _, field := range []string{"config", "tuningConfig"} {
		for _, name := range names(o.Get("spec", field)) {
			if get(r.New, nodepool.ConfigMapKind, o.Namespace, name) != nil {
				return true
			}
		}
	}

	if hc := get(r.Base, nodepool.HostedClusterKind, o.Namespace, clusterName(o)); hc != nil && get(r.New, nodepool.SecretKind, o.Namespace, sshName(hc)) != nil {
		return true
	}
	if r.changesStops(o) || suppliesPullSecret(r.New, r.observed[[2]string{o.Namespace, o.Name}]) {
		return true
	}

	return nodepool.ContentCounts(o) && slices.ContainsFunc(bundles(get(r.Base, nodepool.HostedClusterKind, o.Namespace, clusterName(o))), func(name string) bool {
		return get(r.New, nodepool.ConfigMapKind, o.Namespace, name) != nil
	})
}

// changesStops reports whether the manifests break or repair the pull secret or trust bundle of a pool of the base.
func (r *reader) changesStops(o *model.Object) bool {
	before := reconcile.Input{Pool: o, Cluster: get(r.Base, nodepool.HostedClusterKind, o.Namespace, clusterName(o)), Places: []*model.Snapshot{r.Base}}
	after := before
	after.Places = []*model.Snapshot{r.New, r.Base}
	return !slices.EqualFunc(reconcile.Stops(before), reconcile.Stops(after), func(a, b reconcile.Stop) bool { return a.Message == b.Message })
}

func clusterName(o *model.Object) string { return o.Get("spec", "clusterName").Text() }

// note lists what is missing to judge the pool's versions.
func (p *pool) note() {
	if !p.oldKnown {
		p.missing = append(p.missing, model.NotEvaluated{
			ID: "persisted-is-live", Rules: []string{"pin/nodepool-immutable"}, Object: p.object.Ref(),
			Because: "the base has no NodePool of HostedCluster " + clusterName(p.object) + ", so this pool may be new or missing from the base",
			How:     "pass the existing NodePools with --base",
		})
	}
	p.noteConfig()
	p.notePullSecret()
	rules := []string{releaseRefused, aboveCluster, tooFarBehind, littleHeadroom}
	if !p.version.Known {
		p.missing = append(p.missing, model.NotEvaluated{
			ID: "release-version", Rules: rules, Object: p.object.Ref(), Because: p.version.Basis,
			How: "use a release image with a version tag, or add the HostedCluster with its version history, or the pool's token Secret, to --base",
		})
	}

	if p.newest.IsZero() && p.mayBeUnsupported() {
		p.missing = append(p.missing, model.NotEvaluated{
			ID: "release-version", Rules: []string{releaseRefused}, Object: p.object.Ref(),
			Because: "the operator's list of supported releases is not in the input",
			How:     "add its ConfigMap to --base: kubectl get configmap -n hypershift supported-versions -o yaml",
		})
	}

	if p.cluster.version.IsZero() {
		p.missing = append(p.missing, model.NotEvaluated{
			ID: "release-version", Rules: rules, Object: p.object.Ref(),
			Because: fmt.Sprintf("the version of HostedCluster %s is not in the input", clusterName(p.object)),
			How:     "add the HostedCluster with its status to --base",
		})
	}
}

// mayBeUnsupported reports whether the pool gets a release that only the operator's list of
// supported releases could still refuse.
func (p *pool) mayBeUnsupported() bool {
	if p.before.Value == p.version.Value {
		return false
	}
	belowCluster := nodepool.Minor(nodepool.Version(p.version.Value)) < nodepool.Minor(p.cluster.version)
	return belowCluster && p.releases().Refusal() == ""
}

// poolFinding speaks about a value of the pool.
func (p *pool) finding(at model.Value, format string, args ...any) model.Finding {
	return model.Finding{
		Message: fmt.Sprintf(format, args...),
		Object:  p.object.Ref(), Field: at.Path(), Position: p.object.At(at),
	}
}

// inputs lists the other objects that the verdict about the pool rests on.
func (p *pool) inputs() []model.Reference {
	out := []model.Reference{{GroupKind: nodepool.HostedClusterKind, Namespace: p.object.Namespace, Name: clusterName(p.object)}}
	for _, o := range []*model.Object{p.object, p.old, p.cluster.object, p.cluster.old} {
		if o != nil {
			out = append(out, kinds.NodeContent(o)...)
		}
	}
	return lists.Distinct(out)
}
