package workload

import (
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// fields selects parts of an object. A nil value selects everything below its key.
type fields map[string]fields

var (
	stateFields     = fields{"waiting": nil, "terminated": {"reason": nil, "exitCode": nil}}
	containerFields = fields{"name": nil, "state": stateFields, "lastState": stateFields}

	// decodedFields are the fields of large kinds that the builder reads. Decoding the rest would take
	// most of the time.
	decodedFields = map[workloadcluster.Kind]fields{
		workloadcluster.PodKind: {
			"metadata": {
				"namespace": nil, "name": nil, "labels": nil, "finalizers": nil, "deletionTimestamp": nil,
				"ownerReferences": {"kind": nil, "name": nil, "controller": nil},
				"annotations":     {corev1.MirrorPodAnnotationKey: nil},
			},
			"spec": {
				"nodeName": nil, "nodeSelector": nil, "affinity": nil, "topologySpreadConstraints": nil, "tolerations": nil, "restartPolicy": nil,
				"volumes": {"persistentVolumeClaim": nil},
			},
			"status": {
				"phase": nil, "reason": nil,
				"conditions":            {"type": nil, "status": nil, "reason": nil, "message": nil},
				"containerStatuses":     containerFields,
				"initContainerStatuses": containerFields,
			},
		},
		workloadcluster.NodeKind:      {"metadata": nil, "spec": nil, "status": {"conditions": nil, "addresses": nil, "volumesAttached": nil}},
		workloadcluster.DaemonSetKind: {"metadata": {"namespace": nil, "name": nil}},
	}
)

// addObject decodes an object of a wanted kind and adds it to the builder. It goes through JSON, so
// that no string keeps the source text in memory.
func (d *dumpReader) addObject(value model.Value, group, kind string) error {
	d.objectCount++
	if d.stopAtFirstObject {
		return errFoundFirstObject
	}

	res, wanted := resourceOf(group, kind)
	if !wanted {
		return nil
	}
	name := value.Find("metadata", "name").Text()
	if name == "" {
		return fmt.Errorf("a %s has no name", kind)
	}

	object, err := scheme.Scheme.New(res.api.WithKind(kind))
	if err != nil {
		return err
	}
	d.jsonBuffer = appendJSON(d.jsonBuffer[:0], value, decodedFields[res.kind])
	err = json.Unmarshal(d.jsonBuffer, object)
	if mistyped, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s of %s %s has the wrong type", mistyped.Field, kind, name)
	}
	if err != nil {
		return fmt.Errorf("%s %s has an invalid time or quantity", kind, name)
	}

	d.builder.Add(object)
	return nil
}

func appendJSON(out []byte, value model.Value, selected fields) []byte {
	switch {
	case value.IsMap():
		out = append(out, '{')
		start := len(out)
		for key, field := range value.Fields() {
			below, listed := selected[key]
			if selected != nil && !listed {
				continue
			}
			if len(out) > start {
				out = append(out, ',')
			}
			out = append(appendString(out, key), ':')
			out = appendJSON(out, field, below)
		}
		return append(out, '}')

	case value.IsList():
		out = append(out, '[')
		for i, item := range value.Items() {
			if i > 0 {
				out = append(out, ',')
			}
			out = appendJSON(out, item, selected)
		}
		return append(out, ']')
	}
	return appendScalar(out, value)
}

func appendScalar(out []byte, value model.Value) []byte {
	if truth, ok := poolspec.Bool(value); ok {
		return strconv.AppendBool(out, truth)
	}

	switch value.Tag() {
	case "!!null":
		return append(out, "null"...)
	case "!!int":
		if number, ok := value.Int(); ok {
			return strconv.AppendInt(out, int64(number), 10)
		}
	}
	return appendString(out, value.Text())
}

func appendString(out []byte, text string) []byte {
	out, _ = jsontext.AppendQuote(out, text) // It replaces invalid UTF-8, as the decoder would.
	return out
}
