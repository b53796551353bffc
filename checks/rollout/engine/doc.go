// Package engine runs Cluster API's own code to learn whether admission accepts an object,
// which machines the controllers replace, and what a topology generates from its ClusterClass.
// It works in memory, without a cluster. The results depend on feature gates, so call it inside
// [With]. The hub version is v1beta2, to which v1beta1 objects are converted.
package engine

import (
	"context"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
)

// Version is the version of Cluster API that is linked in.
const Version = "v1.14.2"

// quietContext returns a context that discards Cluster API's logs.
func quietContext() context.Context { return logr.NewContext(context.Background(), logr.Discard()) }

// recoverAsError turns a panic into an error. Cluster API's code expects objects that an API server has
// validated, and may panic on others. The panic value is left out, because it could quote the input.
func recoverAsError(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("the object is not valid for Cluster API (%T in %s): a required field is missing or has the wrong type", p, panics.Origin())
	}
}

// Object is an object as Go data, as model.Value.Plain gives it.
type Object = map[string]any

// Observed is what is known of the machines that exist.
type Observed struct {
	MachineSets, Machines, KubeadmConfigs, InfraMachines []Object
}

// Reasons say why machines are replaced. They are Cluster API's messages, which may quote bootstrap
// files, so they must be compared but never shown.
type Reasons struct {
	// Replace is empty when no machine is replaced.
	Replace string
	// Unsure, if set, names the missing information that could still make machines roll.
	Unsure string
	// Machines is how many are replaced if others are already up to date. It is 0 if all are replaced
	// or none was observed.
	Machines int
	// Due is the time of a future rollout that the change schedules, or zero.
	Due time.Time
}

// scheduledRolloutTime returns the new rollout time in UTC, if it changed and is in the future.
func scheduledRolloutTime(before, after metav1.Time, now time.Time) time.Time {
	if after.Time.After(now) && !after.Equal(&before) {
		return after.UTC()
	}
	return time.Time{}
}

// Judge evaluates changes to one kind of object that owns machines.
type Judge interface {
	// Admit lists why admission refuses the new object; old is nil on create.
	Admit(old, object Object) ([]Refusal, error)
	// Replaces returns why machines that were created for old are replaced for the new object.
	Replaces(old, object Object, seen Observed, now time.Time) (Reasons, error)
}
