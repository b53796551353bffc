// Package engine asks Cluster API's own code what it would do with an object:
// whether admission takes it, which machines the controllers replace, and what a
// topology makes of its ClusterClass. It works in memory on snapshots; there is
// no cluster behind it. Answers depend on feature gates: ask below With.
//
// This package is kept for compatibility. New programs should use package plugin.
package engine

import (
	"context"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Version of Cluster API that answers.
const Version = "v1.14.2"

// quiet is a context whose logger writes nothing: the reasons come back as
// values.
func quiet() context.Context { return logr.NewContext(context.Background(), logr.Discard()) }

// guard makes an error of a panic: Cluster API's code expects objects that an API
// server has validated. The panic value is left out, because it could hold input.
func guard(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("the object is not valid for Cluster API (%T): a required field is missing or has the wrong type", p)
	}
}

// Object is an object as Go data, as model.Value.Plain gives it.
type Object = map[string]any

// Observed is what is known of the machines that exist.
type Observed struct {
	MachineSets, Machines, KubeadmConfigs, InfraMachines []Object
}

// Reasons say why machines are replaced, in Cluster API's words, which may quote
// the content of bootstrap files: they are to be compared and never shown.
type Reasons struct {
	// Replace is empty when no machine is replaced.
	Replace string
	// Unsure names the evidence without which an empty Replace is no answer.
	Unsure string
	// Machines is how many are replaced where others are already as the new object asks,
	// 0 when all are replaced or none was observed.
	Machines int
	// Due is when machines are replaced that stay until then, zero for never. A time that
	// the old object has as well is none of the change's.
	Due time.Time
}

// due is a time of rollout that a change sets and that is still to come, in UTC.
func due(before, after metav1.Time, now time.Time) time.Time {
	if after.Time.After(now) && !after.Equal(&before) {
		return after.UTC()
	}
	return time.Time{}
}

// Judge answers for one kind of object that owns machines.
type Judge interface {
	// Admit lists why admission refuses the new object; old is nil on create.
	Admit(old, object Object) ([]Refusal, error)
	// Replaces tells which machines, made for old, are replaced for the new object.
	Replaces(old, object Object, seen Observed, now time.Time) (Reasons, error)
}
