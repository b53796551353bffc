// Package approval records and matches approvals of rollouts. An approval names one pool
// and holds a digest of its desired state, so it stops matching with the next edit that
// would roll the pool. The package does no I/O and reads no clock.
//
// # What an approval covers
//
// If you approve a release that CI cannot render, the preflight accepts its pools too. That does not
// hold if the change also edits a ClusterClass: approve such a change with --fetch. The approval of a
// chart that no unit installs covers the pools of its values files, but not those of its defaults. With
// --base-ref, an ApplicationSet's approval covers the pools of its Applications, while the files that
// they read are unchanged.
//
// The entry's sources list further inputs: the files and cluster Secret metadata that an ApplicationSet
// reads, an OCIRepository's semverFilter and layerSelector, and unsupported fields. "check --base-ref"
// compares those that the change edits; a preflight ignores them.
//
// A digest covers the reference to a secret or hidden value, not the value, so it reveals nothing. If a
// chart hashes or cuts a secret, the result goes into the digest.
//
// # Reuse
//
// To prevent reuse, an approval's generation must be higher than that of the pool's entry in the base
// revision. If that entry was removed, it is read from git history, which a shallow clone may lack. An
// approval in the old format, without a generation, is valid only in the change that adds it.
package approval

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Action is what an entry allows.
type Action string

// The actions. An approval to replace machines does not allow deleting them.
const (
	Replace Action = "replace"
	Delete  Action = "delete"
	// ScaleDown allows only the lower size in Entry.ScaleDownTo.
	ScaleDown Action = "scale-down"
	// Apply allows whatever a unit (such as a HelmRelease) that could not be rendered does.
	Apply Action = "apply"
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

// allows reports whether the entry's action covers the given one. An approval to delete a pool that
// stays in the repository also covers its rollout, which is all that the preflight of its new unit sees.
func (e Entry) allows(action Action) bool {
	if action == ScaleDown {
		return true // The recorded size decides: see scaleDownMismatch.
	}
	if e.Action == Delete && action == Replace {
		return len(e.Sources) > 0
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
