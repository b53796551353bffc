package approval

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Action is what an entry allows.
type Action string

// The actions. An approval to replace machines does not allow deleting them.
const (
	Replace = Action(model.ActionReplace)
	Delete  = Action(model.ActionDelete)
	// ScaleDown allows only the lower size in Entry.ScaleDownTo.
	ScaleDown = Action(model.ActionScaleDown)
	// Apply allows whatever a unit (such as a HelmRelease) that could not be rendered does.
	Apply Action = "apply"
	// Accept says that a predicted error is mistaken. It allows no rollout.
	Accept Action = "accept"
)

// Entry is the approval of one pool or unit, as it is stored in the repository.
type Entry struct {
	// Subject is "Kind/namespace/name", or "Kind/namespace/cluster/pool" in a topology.
	Subject string `yaml:"subject"`
	// Target is the management cluster; empty matches all.
	Target string `yaml:"target,omitempty"`
	// Action is empty in an entry that was recorded from a digest alone.
	Action    Action    `yaml:"action,omitempty"`
	Reason    string    `yaml:"reason"`
	NotBefore time.Time `yaml:"notBefore,omitempty"`
	Until     time.Time `yaml:"until,omitempty"`
	// Generation counts the approvals of the subject. An entry is new if its generation is higher than
	// that in the base revision. It is 0 in most entries that earlier releases wrote.
	Generation int `yaml:"generation,omitempty"`
	// Digest covers the subject, the action and all sources.
	Digest string `yaml:"digest"`
	// ScaleDownTo is the size to which the pool may shrink under the setting gateScaleDown. It goes with
	// any action, because a change can both shrink a pool and roll it.
	ScaleDownTo *int `yaml:"scaleDownTo,omitempty"`
	// Sources have a digest for each manifest, so that a preflight (the gate inside Flux or Argo CD)
	// can match although it sees only some of them.
	Sources []Source `yaml:"sources,omitempty"`

	Position model.Position `yaml:"-"`
}

// Source has the digests of the part of one manifest that determines a pool's machines.
type Source struct {
	// Object is "Kind/namespace/name".
	Object string `yaml:"object"`
	// Digest covers all fields but the References.
	Digest     string      `yaml:"digest"`
	References []Reference `yaml:"references,omitempty"`
}

// Reference is a field whose value is secret, encrypted or known only in the cluster.
type Reference struct {
	Field string `yaml:"field"`
	// Digest covers the text with variable names, or ciphertext, in place of such values.
	Digest string `yaml:"digest"`
	// Template covers the text before variable substitution. It is empty where a preflight cannot see that text.
	Template string `yaml:"template,omitempty"`
}

var (
	digestPattern  = regexp.MustCompile(`^[0-9a-f]{32}$`)
	subjectPattern = regexp.MustCompile(`^[^/]+/[^/]*/.+$`)
)

const maxGeneration = 1_000_000_000

// Validate reports what makes an entry unusable.
func (e Entry) Validate() error {
	switch {
	case !subjectPattern.MatchString(e.Subject):
		return fmt.Errorf("subject %q is not KIND/NAMESPACE/NAME", e.Subject)
	case strings.TrimSpace(e.Reason) == "":
		return errors.New("the reason is empty")
	case !digestPattern.MatchString(e.Digest):
		return errors.New("the digest is not 32 hexadecimal digits")
	case e.Generation < 0 || e.Generation > maxGeneration:
		return fmt.Errorf("the generation is not between 0 and %d", maxGeneration)
	case e.ScaleDownTo != nil && *e.ScaleDownTo < 0:
		return errors.New("scaleDownTo is negative")
	case !e.Until.IsZero() && !e.Until.After(e.NotBefore):
		return errors.New("the approval's time window ends before it opens")
	}
	return nil
}

// allows reports whether the entry's action covers the given one.
func (e Entry) allows(action Action) bool {
	if action == ScaleDown {
		return true // The recorded size decides: see sizeMismatch.
	}
	if e.Action == Delete && action == Replace {
		// A pool that moves to another Kustomization may be pruned, so it is approved as a deletion. The
		// preflight of the new Kustomization sees only a rollout.
		poolKeepsManifests := e.HasInputs()
		return poolKeepsManifests
	}
	return e.Action == "" || e.Action == action
}

// Expired reports whether the window has closed.
func (e Entry) Expired(now time.Time) bool { return !e.Until.IsZero() && !now.Before(e.Until) }

// Overlaps reports whether two entries may be about the same pool.
func (e Entry) Overlaps(other Entry) bool {
	return e.Subject == other.Subject && e.appliesTo(other.Target)
}

func (e Entry) appliesTo(target string) bool {
	return e.Target == "" || target == "" || e.Target == target
}

// hasOldFormat recognizes the entries that were written before entries were numbered.
func (e Entry) hasOldFormat() bool { return e.Generation == 0 }

func (e Entry) hasSource(want Source) bool {
	return slices.ContainsFunc(e.Sources, func(source Source) bool { return source.Object == want.Object && source.Digest == want.Digest })
}

func (e Entry) sourceNamed(object string) (_ Source, found bool) {
	return lists.Find(e.Sources, func(source Source) bool { return source.Object == object })
}
