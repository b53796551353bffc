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

// decode reads an object, written in the old or the hub version, as the hub type.
func decode[Hub, Old any](object map[string]any, convert func(context.Context, *Old, *Hub) error) (*Hub, error) {
	hub := new(Hub)
	from := runtime.DefaultUnstructuredConverter
	if err := served(object); err != nil {
		return nil, err
	}
	if !isOld(object) {
		if err := from.FromUnstructured(object, hub); err != nil {
			return nil, fmt.Errorf("read: %w", decodeError(err, object, hub))
		}
		return hub, nil
	}

	old := new(Old)
	if err := from.FromUnstructured(object, old); err != nil {
		return nil, fmt.Errorf("read: %w", decodeError(err, object, old))
	}
	if err := convert(quiet(), old, hub); err != nil {
		return nil, fmt.Errorf("convert: %w", unquoted(err, object))
	}
	return hub, nil
}

// served refuses versions of the API that its server does not know.
func served(object map[string]any) error {
	apiVersion, _ := object["apiVersion"].(string)
	if _, version, _ := strings.Cut(apiVersion, "/"); version != "v1beta1" && version != "v1beta2" {
		return fmt.Errorf("%v has the version %q, which Cluster API %s does not serve", object["kind"], apiVersion, Version)
	}
	return nil
}

// isOld reports whether the object is written in v1beta1.
func isOld(object map[string]any) bool {
	apiVersion, _ := object["apiVersion"].(string)
	return strings.HasSuffix(apiVersion, "/v1beta1")
}

// reader reads objects of a kind in either API version.
func reader[Old, Hub any](convert func(context.Context, *Old, *Hub) error) func(Object) (*Hub, error) {
	return func(object Object) (*Hub, error) { return decode(object, convert) }
}

var (
	readCluster           = reader(conversion.ConvertClusterV1Beta1ToHub)
	readClass             = reader(conversion.ConvertClusterClassV1Beta1ToHub)
	readMachineDeployment = reader(conversion.ConvertMachineDeploymentV1Beta1ToHub)
	readMachinePool       = reader(conversion.ConvertMachinePoolV1Beta1ToHub)
	readMachineSet        = reader(conversion.ConvertMachineSetV1Beta1ToHub)
	readMachine           = reader(conversion.ConvertMachineV1Beta1ToHub)
	readHealthCheck       = reader(conversion.ConvertMachineHealthCheckV1Beta1ToHub)
	readControlPlane      = reader(controlplaneconversion.ConvertKubeadmControlPlaneV1Beta1ToHub)
	readPlaneTemplate     = reader(controlplaneconversion.ConvertKubeadmControlPlaneTemplateV1Beta1ToHub)
	readKubeadmConfig     = reader(bootstrapconversion.ConvertKubeadmConfigV1Beta1ToHub)
	readConfigTemplate    = reader(bootstrapconversion.ConvertKubeadmConfigTemplateV1Beta1ToHub)
)
