package nodepool

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// Pass is what the input shows of the operator's last reconcile of a pool. The pool's conditions and
// Secrets reflect what the operator read at that time.
type Pass struct {
	// At is the time of the newest change that a reconcile made, or zero. The last reconcile can be
	// later, because one that changes nothing leaves no trace.
	At time.Time `json:"at,omitzero"`
	// PoolEdited describes a later edit of the pool's spec, and InputEdited a later edit of another
	// input of the ignition payload. Each is empty if the input shows none.
	PoolEdited  string `json:"poolEdited,omitempty"`
	InputEdited string `json:"inputEdited,omitempty"`
}

func (pass Pass) laterEdit() string { return cmp.Or(pass.PoolEdited, pass.InputEdited) }

func (pass Pass) timeSuffix() string {
	if pass.At.IsZero() {
		return ""
	}
	return " (last recorded activity " + pass.At.Format(time.RFC3339) + ")"
}

// lastReconcileIsCurrent reports whether the last reconcile ran to its end and nothing was edited
// since.
func (p *Pool) lastReconcileIsCurrent() bool {
	return !p.isPausedOrBlocked() && p.Pass.laterEdit() == ""
}

func (p *Pool) readLastReconcile() {
	p.silentStop = p.findSilentStop() // a mistake that fails every reconcile but sets no condition
	p.Pass = Pass{At: lastOperatorActivity(p)}
	if lag := describeGenerationLag(p.Object); lag != "" {
		p.Pass.PoolEdited = "the NodePool was edited after the HyperShift operator's last reconcile: " + lag
	}
	p.Pass.InputEdited, p.inputEditedAt = findUnseenInputEdit(p)
}

// describeGenerationLag returns a message if the object's generation is newer than all of its
// conditions, or else "".
func describeGenerationLag(o *model.Object) string {
	if generation, observedGeneration := conditions.Generations(o, conditions.Of(o)); observedGeneration > 0 && generation > observedGeneration {
		return fmt.Sprintf("it is at generation %d, but its conditions are for generation %d", generation, observedGeneration)
	}
	return ""
}

// lastOperatorActivity returns the last time that a reconcile changed a condition or the status, or
// created a Secret.
func lastOperatorActivity(p *Pool) time.Time {
	times := []time.Time{conditions.SubresourceWrittenAt(p.Object, "status")}
	for _, c := range p.Conditions {
		times = append(times, c.Changed)
	}
	for _, s := range p.Secrets {
		times = append(times, s.Created)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// payloadFields are the fields of a HostedCluster that a payload is made of.
var payloadFields = [][]string{
	{"pullSecret"},
	{"additionalTrustBundle"},
	{"configuration"},
	{"imageContentSources"},
	{"networking", "apiServer"},
	{"platform", "aws", "endpointAccess"},
	{"sshKey"},
}

// PayloadFields lists the paths of the fields of a HostedCluster that a payload is made of.
func PayloadFields() []string {
	return lists.Map(payloadFields, func(field []string) string { return "spec." + strings.Join(field, ".") })
}

// maxReactionTime is how long the operator may take to react to an edit. A reconcile that changes
// nothing leaves no trace, so an older edit counts as seen.
const maxReactionTime = 30 * time.Minute

func (p *Pool) operatorMayNotHaveSeen(editedAt time.Time) bool {
	return editedAt.After(p.Pass.At) && !p.Timer().Reached(editedAt.Add(maxReactionTime))
}

// findUnseenInputEdit looks for an edit that the operator may not have seen and that does not change
// the pool's generation: of the HostedCluster, the pool's proxy image annotation, or a ConfigMap that
// it references.
func findUnseenInputEdit(p *Pool) (message string, at time.Time) {
	const text = "%s was edited after the HyperShift operator's last reconcile of the pool (%s)"
	if hc := p.HostedCluster; hc != nil && describeGenerationLag(hc) != "" {
		return fmt.Sprintf(text, "HostedCluster "+hc.Name, describeGenerationLag(hc)), conditions.FieldEditedAt(hc, "spec")
	}
	if p.Pass.At.IsZero() {
		return "", at
	}
	if hc := p.HostedCluster; hc != nil {
		for _, field := range payloadFields {
			if t := conditions.FieldEditedAt(hc, slices.Concat([]string{"spec"}, field)...); p.operatorMayNotHaveSeen(t) {
				return fmt.Sprintf(text, "HostedCluster "+hc.Name, t.Format(time.RFC3339)), t
			}
		}
	}

	if t := conditions.FieldEditedAt(p.Object, "metadata", "annotations", AnnotationProxyImage); p.operatorMayNotHaveSeen(t) {
		return fmt.Sprintf(text, "annotation "+AnnotationProxyImage, t.Format(time.RFC3339)), t
	}

	for _, field := range []string{"config", "tuningConfig"} {
		for _, ref := range p.Object.Get("spec", field).Items() {
			o, ok := p.Snapshot.Get(ConfigMapKind, p.Namespace, ref.Get("name").Text())
			if !ok {
				continue
			}
			createdAt := o.Get("metadata", "creationTimestamp").Time()
			if t := timestamps.Latest(conditions.FieldEditedAt(o, "data"), createdAt); p.operatorMayNotHaveSeen(t) {
				return fmt.Sprintf(text, "ConfigMap "+o.Name, t.Format(time.RFC3339)), t
			}
		}
	}
	return "", at
}
