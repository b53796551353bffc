package engine

import (
	"context"
	"encoding/json"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"
	controlplaneadmission "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	conversionutil "sigs.k8s.io/cluster-api/util/conversion"
	webhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// Hook lists why admission refuses an object; old is nil on create.
type Hook func(old, object Object) ([]Refusal, error)

// Hooks returns, by kind, the webhooks for objects that are not pools, such as templates and Machines.
func Hooks() map[string]Hook {
	return map[string]Hook{
		"Machine":                     newHook(decodeMachine, &admission.Machine{}),
		"MachineSet":                  newHook(decodeMachineSet, &admission.MachineSet{}),
		"MachineHealthCheck":          newHook(decodeHealthCheck, &admission.MachineHealthCheck{}),
		"MachineDrainRule":            newHook(decodeDrainRule, &admission.MachineDrainRule{}),
		"KubeadmConfig":               newHook(decodeKubeadmConfig, &bootstrapadmission.KubeadmConfig{}),
		"KubeadmConfigTemplate":       newHook(decodeConfigTemplate, &bootstrapadmission.KubeadmConfigTemplate{}),
		"KubeadmControlPlaneTemplate": newHook(decodeControlPlaneTemplate, &controlplaneadmission.KubeadmControlPlaneTemplate{}),
	}
}

// AdmitMachinePool lists why admission refuses a MachinePool; old is nil on create.
func AdmitMachinePool(old, object Object) ([]Refusal, error) {
	return newHook(decodeMachinePool, &admission.MachinePool{})(old, object)
}

type objectPointer[T any] interface {
	*T
	metav1.Object
	runtime.Object
}

// asStored round-trips a converted object through JSON, as the API server does. Conversion leaves empty
// lists and maps, which a webhook would see as a change.
func asStored[T any](converted *T, manifest Object) (*T, error) {
	if !isV1Beta1(manifest) {
		return converted, nil
	}
	data, err := json.Marshal(converted)
	if err != nil {
		return nil, err
	}
	stored := new(T)
	return stored, json.Unmarshal(data, stored)
}

// decodeOverStored converts a v1beta1 manifest that is applied over a stored object. The API server keeps the
// v1beta2 form in an annotation, and the conversion restores from it what v1beta1 lacks, such as kubeadm's timeouts.
func decodeOverStored[T any](manifest Object, stored metav1.Object, decodeObject func(Object) (*T, error)) (*T, error) {
	metadata := map[string]any{}
	written, _ := manifest["metadata"].(map[string]any)
	maps.Copy(metadata, written)
	annotated := &unstructured.Unstructured{Object: maps.Clone(manifest)}
	annotated.Object["metadata"] = metadata
	if err := conversionutil.MarshalData(stored, annotated); err != nil {
		return nil, err
	}
	return decodeObject(annotated.Object)
}

// newHook returns a Hook that runs a webhook's defaulting and validation. On update, prepareUpdate
// first copies the fields that survive applying a manifest without them.
func newHook[T any, P objectPointer[T]](decodeObject func(Object) (*T, error), validator webhook.Validator[P], prepareUpdate ...func(before, after P) error) Hook {
	return func(old, object Object) (_ []Refusal, err error) {
		defer recoverAsError(&err)
		before, after, err := decodeBoth(old, object, decodeObject)
		if err != nil {
			return parseAdmissionError(err, old, object)
		}
		if before != nil {
			if before, err = asStored(before, old); err != nil {
				return nil, err
			}
			if isV1Beta1(object) {
				if after, err = decodeOverStored(object, P(before), decodeObject); err != nil {
					return nil, err
				}
			}
			if after, err = asStored(after, object); err != nil {
				return nil, err
			}

			for _, prepare := range prepareUpdate {
				if err := prepare(before, after); err != nil {
					return parseAdmissionError(err, old, object)
				}
			}
		}

		if defaulter, ok := validator.(interface {
			Default(ctx context.Context, object P) error
		}); ok {
			if err := defaulter.Default(createRequestContext(), after); err != nil {
				return parseAdmissionError(err, old, object)
			}
		}

		if before == nil {
			_, err = validator.ValidateCreate(quietContext(), after)
		} else {
			_, err = validator.ValidateUpdate(quietContext(), before, after)
		}
		return parseAdmissionError(err, old, object)
	}
}
