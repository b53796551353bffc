package engine

import (
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/runtime"
	bootstrapadmission "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/admission"
	controlplaneadmission "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/admission"
	"sigs.k8s.io/cluster-api/core/webhooks/admission"
	webhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// Hook lists why admission refuses an object; old is nil on create.
type Hook func(old, object Object) ([]Refusal, error)

// Hooks are the webhooks of what has no verdict of its own, by kind: templates,
// and what controllers or people make beside the pools.
func Hooks() map[string]Hook {
	return map[string]Hook{
		"Machine":                     hook(readMachine, &admission.Machine{}),
		"MachineSet":                  hook(readMachineSet, &admission.MachineSet{}),
		"MachineHealthCheck":          hook(readHealthCheck, &admission.MachineHealthCheck{}),
		"KubeadmConfig":               hook(readKubeadmConfig, &bootstrapadmission.KubeadmConfig{}),
		"KubeadmConfigTemplate":       hook(readConfigTemplate, &bootstrapadmission.KubeadmConfigTemplate{}),
		"KubeadmControlPlaneTemplate": hook(readPlaneTemplate, &controlplaneadmission.KubeadmControlPlaneTemplate{}),
	}
}

// AdmitMachinePool lists why admission refuses a MachinePool; old is nil on create.
func AdmitMachinePool(old, object Object) ([]Refusal, error) {
	return hook(readMachinePool, &admission.MachinePool{})(old, object)
}

type object[T any] interface {
	*T
	runtime.Object
}

// asStored is a converted object as a webhook gets it. Conversion leaves empty lists and
// maps, which JSON omits; a webhook would take them for a difference.
func asStored[T any](converted *T, written Object) (*T, error) {
	if !isOld(written) {
		return converted, nil
	}
	data, err := json.Marshal(converted)
	if err != nil {
		return nil, err
	}
	stored := new(T)
	return stored, json.Unmarshal(data, stored)
}

// hook asks a webhook. Settled takes over what stays when a manifest without it is applied.
func hook[T any, P object[T]](read func(Object) (*T, error), validator webhook.Validator[P], settled ...func(before, after P) error) Hook {
	return func(old, object Object) (_ []Refusal, err error) {
		defer guard(&err)
		before, after, err := both(old, object, read)
		if err != nil {
			return refusals(err, old, object)
		}
		if before != nil {
			if before, err = asStored(before, old); err != nil {
				return nil, err
			}
			if after, err = asStored(after, object); err != nil {
				return nil, err
			}

			for _, settle := range settled {
				if err := settle(before, after); err != nil {
					return refusals(err, old, object)
				}
			}
		}

		if defaulter, ok := validator.(interface {
			Default(ctx context.Context, object P) error
		}); ok {
			if err := defaulter.Default(creation(), after); err != nil {
				return refusals(err, old, object)
			}
		}

		if before == nil {
			_, err = validator.ValidateCreate(quiet(), after)
		} else {
			_, err = validator.ValidateUpdate(quiet(), before, after)
		}
		return refusals(err, old, object)
	}
}
