package engine

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	bootstrapconversion "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/conversion"
	controlplaneconversion "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/conversion"
	"sigs.k8s.io/cluster-api/core/webhooks/conversion"
)

// decode converts an object in v1beta1 or v1beta2 to the hub (v1beta2) type.
func decode[Hub, Old any](object map[string]any, convert func(context.Context, *Old, *Hub) error) (*Hub, error) {
	hub := new(Hub)
	converter := runtime.DefaultUnstructuredConverter
	if err := checkServedVersion(object); err != nil {
		return nil, err
	}
	if !isV1Beta1(object) {
		if err := converter.FromUnstructured(object, hub); err != nil {
			return nil, fmt.Errorf("read: %w", decodeError(err, object, hub))
		}
		return hub, nil
	}

	old := new(Old)
	if err := converter.FromUnstructured(object, old); err != nil {
		return nil, fmt.Errorf("read: %w", decodeError(err, object, old))
	}
	if err := convert(quietContext(), old, hub); err != nil {
		return nil, fmt.Errorf("convert: %w", redactError(err, object))
	}
	return hub, nil
}

func checkServedVersion(object map[string]any) error {
	apiVersion, _ := object["apiVersion"].(string)
	if _, version, _ := strings.Cut(apiVersion, "/"); version != "v1beta1" && version != "v1beta2" {
		return fmt.Errorf("%v has the version %q, which Cluster API %s does not serve", object["kind"], apiVersion, Version)
	}
	return nil
}

func isV1Beta1(object map[string]any) bool {
	apiVersion, _ := object["apiVersion"].(string)
	return strings.HasSuffix(apiVersion, "/v1beta1")
}

// newDecoder returns a function that decodes a kind from either API version.
func newDecoder[Old, Hub any](convert func(context.Context, *Old, *Hub) error) func(Object) (*Hub, error) {
	return func(object Object) (*Hub, error) { return decode(object, convert) }
}

var (
	decodeCluster              = newDecoder(conversion.ConvertClusterV1Beta1ToHub)
	decodeClass                = newDecoder(conversion.ConvertClusterClassV1Beta1ToHub)
	decodeMachineDeployment    = newDecoder(conversion.ConvertMachineDeploymentV1Beta1ToHub)
	decodeMachinePool          = newDecoder(conversion.ConvertMachinePoolV1Beta1ToHub)
	decodeMachineSet           = newDecoder(conversion.ConvertMachineSetV1Beta1ToHub)
	decodeMachine              = newDecoder(conversion.ConvertMachineV1Beta1ToHub)
	decodeHealthCheck          = newDecoder(conversion.ConvertMachineHealthCheckV1Beta1ToHub)
	decodeDrainRule            = newDecoder(conversion.ConvertMachineDrainRuleV1Beta1ToHub)
	decodeControlPlane         = newDecoder(controlplaneconversion.ConvertKubeadmControlPlaneV1Beta1ToHub)
	decodeControlPlaneTemplate = newDecoder(controlplaneconversion.ConvertKubeadmControlPlaneTemplateV1Beta1ToHub)
	decodeKubeadmConfig        = newDecoder(bootstrapconversion.ConvertKubeadmConfigV1Beta1ToHub)
	decodeConfigTemplate       = newDecoder(bootstrapconversion.ConvertKubeadmConfigTemplateV1Beta1ToHub)
)
