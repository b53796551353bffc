package apiserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// This file makes the edits of one field, and records what the API server says to each.

// trial is one edit with the API server's answer.
type trial struct {
	// Field is the edited field, and Edit what happens to it, such as "emptied".
	Field, Edit string
	// Old is nil for a creation.
	Old, New *unstructured.Unstructured
	// Refusal is empty if the API server accepts the edit.
	Refusal string
}

func (tr trial) String() string {
	request := "update"
	if tr.Old == nil {
		request = "create"
	}
	return fmt.Sprintf("%s %s %s: %s %s", request, tr.New.GetAPIVersion(), tr.New.GetKind(), tr.Field, tr.Edit)
}

// fieldSweep edits one field of a valid object.
type fieldSweep struct {
	field schemaField
	// valid is a manifest that the API server has stored.
	valid *unstructured.Unstructured
	// otherAPIVersion is empty if the kind has only one.
	otherAPIVersion string
}

func (s fieldSweep) String() string {
	return s.valid.GetAPIVersion() + " " + s.valid.GetKind() + " " + s.field.String()
}

// If one of these fields has the wrong type, `check` stops with exit code 2, and judges no other trial.
var leadsToPools = []string{"spec.topology", "spec.topology.workers", "spec.topology.workers.machineDeployments", "spec.topology.workers.machinePools"}

// run returns the trials of the field. It stores one object, under the given name.
func (s fieldSweep) run(ctx context.Context, c client.Client, name string) ([]trial, error) {
	base, value := s.field.withValid(s.valid)
	var trials []trial
	if !reflect.DeepEqual(base, s.valid) {
		trials = append(trials, trial{Edit: "set", Old: s.valid, New: base.DeepCopy()})
	}

	base.SetName(name)
	if err := c.Create(ctx, base.DeepCopy()); err != nil {
		// The generated value is not valid here, so there is nothing to change or remove.
		return s.ask(ctx, c, append(trials, trial{Edit: "set", New: base}))
	}

	values := otherValues(s.field.schema(), value)
	if s.field.name() != firstItem {
		values[removed] = nil
	}
	if slices.Contains(leadsToPools, s.field.String()) {
		delete(values, mistyped)
	}
	for _, edit := range slices.Sorted(maps.Keys(values)) {
		edited := s.field.with(base, values[edit])
		if reflect.DeepEqual(edited, base) {
			continue
		}
		trials = append(trials, trial{Edit: edit, Old: base, New: edited})
		// A mutating webhook has more to fill in when the object is new.
		if edit == removed || edit == emptied {
			created := edited.DeepCopy()
			created.SetName(name + "-new")
			trials = append(trials, trial{Edit: edit, New: created})
		}
	}

	if s.otherAPIVersion != "" {
		converted, err := manifestIn(ctx, c, base, s.otherAPIVersion)
		if err != nil {
			return nil, err
		}
		relabelled := base.DeepCopy()
		relabelled.SetAPIVersion(s.otherAPIVersion)
		trials = append(trials, trial{Edit: "converted", Old: base, New: converted}, trial{Edit: unconverted, Old: base, New: relabelled})
	}
	return s.ask(ctx, c, trials)
}

// ask fills in the API server's answers.
func (s fieldSweep) ask(ctx context.Context, c client.Client, trials []trial) ([]trial, error) {
	for i := range trials {
		tr := &trials[i]
		tr.Field = s.field.String()
		err := dryRunApply(ctx, c, tr.Old, tr.New)
		if err == nil {
			continue
		}
		var status apierrors.APIStatus
		if !errors.As(err, &status) || apierrors.IsNotFound(err) || strings.Contains(err.Error(), "failed calling webhook") {
			return nil, fmt.Errorf("%s: %w", tr, err)
		}
		tr.Refusal = err.Error()
	}
	return trials, nil
}

// dryRunApply sends the request of `kubectl apply --dry-run=server`. old is the manifest that was applied
// before, or nil.
func dryRunApply(ctx context.Context, c client.Client, old, manifest *unstructured.Unstructured) error {
	const strict = client.FieldValidation("Strict")
	if old == nil {
		return c.Create(ctx, manifest.DeepCopy(), client.DryRunAll, strict)
	}

	current := manifest.DeepCopy()
	if err := c.Get(ctx, client.ObjectKeyFromObject(manifest), current); err != nil {
		return err
	}
	var texts [3][]byte
	for i, o := range []*unstructured.Unstructured{old, manifest, current} {
		var err error
		if texts[i], err = json.Marshal(o); err != nil {
			return err
		}
	}
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(texts[0], texts[1], texts[2])
	if err != nil {
		return err
	}
	return c.Patch(ctx, manifest.DeepCopy(), client.RawPatch(types.MergePatchType, patch), client.DryRunAll, strict)
}

// manifestIn returns a manifest with the spec of a stored object, as the API server converts it to an API version.
func manifestIn(ctx context.Context, c client.Client, o *unstructured.Unstructured, apiVersion string) (*unstructured.Unstructured, error) {
	manifest := o.DeepCopy()
	manifest.SetAPIVersion(apiVersion)
	stored := manifest.DeepCopy()
	err := c.Get(ctx, client.ObjectKeyFromObject(o), stored)
	if manifest.Object["spec"] = stored.Object["spec"]; stored.Object["spec"] == nil {
		delete(manifest.Object, "spec")
	}
	return manifest, err
}
