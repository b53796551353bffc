package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var classVersionRemoved = Rule{Meta: model.Meta{
	ID: "pin/class-version-removed", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, NeedsBase: true,
	Title: "A ClusterClass no longer lists a version to which a pool is pinned",
	Why: aboutPins +
		"The draft implementation of pins refuses to remove a version from kubernetesVersions of a ClusterClass while a Cluster of that class uses the version. " +
		"Otherwise, every later edit of that Cluster would be refused.",
	Fix:    "First raise the pins that use the version. Then remove the version from spec.kubernetesVersions of the ClusterClass.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  example(sampleArgs, []string{classYAML(sampleClass, "v1.32.1", "v1.33.0")}, cluster("v1.32.1", "md-0@v1.31.4").stored(), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
	Passes: example(sampleArgs, []string{classYAML(sampleClass, "v1.31.4", "v1.32.1", "v1.33.0")}, cluster("v1.32.1", "md-0@v1.31.4").stored(), classYAML(sampleClass, "v1.31.4", "v1.32.1")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.existsBeforeAndAfter() || !p.isPinned() {
		return
	}
	if !c.classRemovesVersion(p.pin) {
		return
	}
	f := c.pointAtClass(c.pinFinding(p, "ClusterClass %s no longer lists %s in kubernetesVersions, but %s of this Cluster is still pinned to that version", c.class.Name, p.pin, p))
	out.Report(withAdvice(f, "raise the pool's pinned version first, then remove %s from the ClusterClass", p.pin))
})}

// classRemovesVersion reports whether the change removes a version from a class that the Cluster keeps
// using.
func (c *Change) classRemovesVersion(v version.Version) bool {
	if c.class == nil || c.oldClass == nil {
		return false
	}
	if !c.classInInput || !c.Old.class.same(c.New.class) {
		return false
	}
	return c.oldClass.allowsVersion(v.String()) && !c.class.allowsVersion(v.String())
}
