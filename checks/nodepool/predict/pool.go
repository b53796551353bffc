package predict

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// pool is a NodePool before and after the change. The base is the existing state with which the
// manifests are compared.
type pool struct {
	// object is the NodePool after the change. old is the one in the base, or nil. They are the same
	// object if the change only edits something that the pool depends on.
	object, old *model.Object
	// existing is old with its conditions, Secrets and workload (MachineDeployment or MachineSet), or nil.
	existing *nodepool.Pool
	// existenceKnown is true if the base has the pool, or proves that it is new.
	existenceKnown bool
	// cluster is the HostedCluster that object names, and storedCluster is the one that old names.
	cluster, storedCluster *cluster
	sides                  sides
	// parameters has the time, which determines whether a pause has ended.
	parameters nodepool.Parameters

	// newVersion and oldVersion are the requested releases after and before the change.
	newVersion, oldVersion nodepool.Fact
	// completedVersion is the release that the pool runs. It is assumed if it comes from the spec.
	completedVersion        version.Version
	completedVersionAssumed bool
	// These limit the releases that the HyperShift operator supports. They are zero if unknown.
	oldestSupported, newestSupported version.Version
	// operator infers which generation of the HyperShift operator manages the pool.
	operator func() nodepool.Operator

	// rejection is why the API server rejects the manifest, or "".
	rejection string
	// newMistakes are what the API server accepts in this change, but the operator does not.
	newMistakes  []reconcile.Stop
	notEvaluated []model.NotEvaluated
}

// sides are the new manifests and the base. The base may be nil.
type sides struct{ manifests, base *model.Snapshot }

// object returns an object's versions in the manifests and in the base. Either may be nil.
func (s sides) object(gk model.GroupKind, namespace, name string) (now, before *model.Object) {
	return getObject(s.manifests, gk, namespace, name), getObject(s.base, gk, namespace, name)
}

// getObject returns nil if the object is missing or has duplicate YAML keys.
func getObject(s *model.Snapshot, gk model.GroupKind, namespace, name string) *model.Object {
	if s == nil {
		return nil
	}
	o, ok := s.Get(gk, namespace, name)
	if !ok || len(o.Duplicates) > 0 {
		return nil
	}
	return o
}

func listObjects(s *model.Snapshot, gk model.GroupKind) []*model.Object {
	if s == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.List(gk, "")), func(o *model.Object) bool { return len(o.Duplicates) > 0 })
}

// readCompletedVersion reads status.version or, if the base has no status, assumes the base's release.
func (p *pool) readCompletedVersion() {
	o := p.old
	if o == nil {
		o = p.object
	}
	if !o.Rendered() { // it comes from an API server, so it has a status
		p.completedVersion = nodepool.Version(o.Get("status", "version").Text())
	} else if p.old != nil {
		p.completedVersion = nodepool.Version(p.oldVersion.Value)
		p.completedVersionAssumed = !p.completedVersion.IsZero()
	}
}

func clusterName(o *model.Object) string { return o.Get("spec", "clusterName").Text() }

// noteMissingInputs adds a not-evaluated note for each input that the pool's rules lack.
func (p *pool) noteMissingInputs() {
	if !p.existenceKnown {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "persisted-is-live", Rules: []string{"pin/nodepool-immutable"}, Object: p.object.Ref(),
			Because: "the base has no NodePool of HostedCluster " + clusterName(p.object) + ", so this pool may be new or missing from the base",
			How:     "pass the existing NodePools with --base",
		})
	}

	p.noteMissingConfigMaps()
	p.notePullSecret()

	rules := []string{releaseRefused, aboveCluster, tooFarBehind, littleHeadroom}
	if !p.newVersion.Known {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "release-version", Rules: rules, Object: p.object.Ref(), Because: p.newVersion.Basis,
			How: "use a release image with a version tag, or add to --base either the HostedCluster with its status or the pool's token Secret",
		})
	}

	if p.newestSupported.IsZero() && p.mayBeUnsupported() {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "release-version", Rules: []string{releaseRefused}, Object: p.object.Ref(),
			Because: "the HyperShift operator's list of supported releases is not in the input",
			How:     "add the output of this command to --base: kubectl get configmap -n hypershift supported-versions -o yaml",
		})
	}

	if p.cluster.version.IsZero() {
		p.notEvaluated = append(p.notEvaluated, model.NotEvaluated{
			ID: "release-version", Rules: rules, Object: p.object.Ref(),
			Because: fmt.Sprintf("the version of HostedCluster %s is not in the input", clusterName(p.object)),
			How:     "add the HostedCluster with its status to --base",
		})
	}
}

// mayBeUnsupported reports whether the pool gets a release that only the operator's list of
// supported releases could still refuse.
func (p *pool) mayBeUnsupported() bool {
	if p.oldVersion.Value == p.newVersion.Value {
		return false
	}
	belowCluster := nodepool.Minor(nodepool.Version(p.newVersion.Value)) < nodepool.Minor(p.cluster.version)
	return belowCluster && p.releases().Refusal() == ""
}

// finding returns a finding positioned at a value of the pool.
func (p *pool) finding(at model.Value, format string, args ...any) model.Finding {
	return model.Finding{
		Message: fmt.Sprintf(format, args...),
		Object:  p.object.Ref(), Field: at.Path(), Position: p.object.At(at),
	}
}

// inputs returns the other objects on which the pool's verdict depends.
func (p *pool) inputs() []model.Reference {
	out := []model.Reference{{GroupKind: nodepool.HostedClusterKind, Namespace: p.object.Namespace, Name: clusterName(p.object)}}
	for _, o := range []*model.Object{p.object, p.old, p.cluster.object, p.cluster.old} {
		if o != nil {
			out = append(out, kinds.NodeContent(o)...)
		}
	}
	return lists.Distinct(out)
}

// explainedBase returns the existing pool with the state of its rollout, which it computes on first use.
func (p *pool) explainedBase() *nodepool.Pool {
	if p.existing.State == "" {
		p.existing.Explain()
	}
	return p.existing
}

func (p *pool) isUserProvisioned() bool { return !reconcile.ManagesMachines(p.object) }

func (p *pool) baseHasStatus() bool {
	if p.existing == nil || p.old == nil {
		return false
	}
	return !p.old.Rendered() // Rendered means a manifest that no API server has seen
}

func (p *pool) baseIsFromCluster() bool { return p.baseHasStatus() && p.old.Origin.File == "" }
