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
)

// Pass is what the input shows of the operator's last pass over a pool. All
// that the operator writes speaks of what it read then.
type Pass struct {
	// At is the time of the newest trace that passes left; zero without any.
	// The last pass can be later: one that changes nothing leaves no trace.
	At time.Time `json:"at,omitzero"`
	// PoolEdited and InputEdited say what was edited after it, "" when nothing
	// shows: the pool's own spec, and what else the payload is made of.
	PoolEdited  string `json:"poolEdited,omitempty"`
	InputEdited string `json:"inputEdited,omitempty"`
}

// edited says what was edited after the pass, "" when nothing shows.
func (l Pass) edited() string { return cmp.Or(l.PoolEdited, l.InputEdited) }

// when adds the time of the pass to a sentence.
func (l Pass) when() string {
	if l.At.IsZero() {
		return ""
	}
	return " (last recorded activity " + l.At.Format(time.RFC3339) + ")"
}

// lastPassStands reports whether the operator was free to act on all that is requested now.
func (p *Pool) lastPassStands() bool { return !p.held() && p.Pass.edited() == "" }

func (p *Pool) readPass() {
	p.silentStop = p.findSilentStop()
	p.Pass = Pass{At: lastTrace(p)}
	if behind := unseen(p.Object); behind != "" {
		p.Pass.PoolEdited = "the NodePool was edited after the operator's last reconcile: " + behind
	}
	p.Pass.InputEdited, p.inputEditedAt = editedInput(p)
}

// unseen says that an object is at a later generation than any of its conditions, or is "".
func unseen(o *model.Object) string {
	if generation, seen := conditions.Generations(o, conditions.Of(o)); seen > 0 && generation > seen {
		return fmt.Sprintf("it is at generation %d, but its conditions are for generation %d", generation, seen)
	}
	return ""
}

// lastTrace is the newest time at which a pass changed something: a condition,
// the status, or a secret that it made.
func lastTrace(p *Pool) time.Time {
	times := []time.Time{conditions.Written(p.Object, "status")}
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

// seenWithin is how long the operator may take to react to an edit. A reconcile that changes
// nothing leaves no trace, so an older edit counts as seen.
const seenWithin = 30 * time.Minute

func (p *Pool) mayBeUnseen(edit time.Time) bool {
	return edit.After(p.Pass.At) && !p.Timer().Reached(edit.Add(seenWithin))
}

// editedInput finds an edit that the pool's generation does not show: of its
// HostedCluster, of a ConfigMap that it names, or of its own annotation.
func editedInput(p *Pool) (what string, at time.Time) {
	const text = "%s was edited after the operator's last reconcile of the pool (%s)"
	if hc := p.HostedCluster; hc != nil && unseen(hc) != "" {
		return fmt.Sprintf(text, "HostedCluster "+hc.Name, unseen(hc)), conditions.Edited(hc, "spec")
	}
	if p.Pass.At.IsZero() {
		return "", at
	}
	if hc := p.HostedCluster; hc != nil {
		for _, field := range payloadFields {
			if t := conditions.Edited(hc, slices.Concat([]string{"spec"}, field)...); p.mayBeUnseen(t) {
				return fmt.Sprintf(text, "HostedCluster "+hc.Name, t.Format(time.RFC3339)), t
			}
		}
	}

	if t := conditions.Edited(p.Object, "metadata", "annotations", AnnotationProxyImage); p.mayBeUnseen(t) {
		return fmt.Sprintf(text, "annotation "+AnnotationProxyImage, t.Format(time.RFC3339)), t
	}

	for _, field := range []string{"config", "tuningConfig"} {
		for _, ref := range p.Object.Get("spec", field).Items() {
			o, ok := p.Snapshot.Get(ConfigMapKind, p.Namespace, ref.Get("name").Text())
			if !ok {
				continue
			}
			if t := slices.MaxFunc([]time.Time{conditions.Edited(o, "data"), o.Get("metadata", "creationTimestamp").Time()}, time.Time.Compare); p.mayBeUnseen(t) {
				return fmt.Sprintf(text, "ConfigMap "+o.Name, t.Format(time.RFC3339)), t
			}
		}
	}
	return "", at
}
