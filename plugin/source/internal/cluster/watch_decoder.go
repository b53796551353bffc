package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"io"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// eventDecoder implements watch.Decoder. Unlike client-go's, it keeps only the fields that rules read,
// as is done for the items of a list.
type eventDecoder struct {
	cluster *Cluster
	stream  *watchStream
	shapes  tree.Shapes
	body    io.Closer
	json    *json.Decoder
	cancel  context.CancelFunc
}

func (d *eventDecoder) Decode() (watch.EventType, runtime.Object, error) {
	var event struct {
		Type   watch.EventType `json:"type"`
		Object json.RawMessage `json:"object"`
	}
	if err := d.json.Decode(&event); err != nil {
		return "", nil, err
	}
	switch event.Type {
	case watch.Error:
		status := &metav1.Status{}
		err := json.Unmarshal(event.Object, status)
		d.stream.recordServerError(apierrors.FromObject(status))
		return event.Type, status, err
	case watch.Added, watch.Modified, watch.Deleted, watch.Bookmark:
		d.stream.recordServerError(nil) // The watch works, so clear any earlier error.
		v, err := parseResponse(d.stream.resource, event.Object)
		if err != nil {
			return "", nil, err
		}
		out := &watchedObject{object: d.cluster.newObject(d.stream.resource, v, &d.shapes)}
		out.ResourceVersion = resourceVersion(out.object)
		return event.Type, out, nil
	}
	return "", nil, fmt.Errorf("unknown type of event %q", event.Type)
}

func (d *eventDecoder) Close() {
	d.cancel()
	_ = d.body.Close() // nothing more is read
}

// watchedObject wraps a trimmed object for the reflector, which needs its resource version.
type watchedObject struct {
	metav1.PartialObjectMetadata
	object *model.Object
}
