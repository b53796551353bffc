package engine

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	bootstrapconversion "sigs.k8s.io/cluster-api/bootstrap/kubeadm/webhooks/conversion"
	controlplaneconversion "sigs.k8s.io/cluster-api/controlplane/kubeadm/webhooks/conversion"
	"sigs.k8s.io/cluster-api/core/webhooks/conversion"
)

// kindConversion holds the Go types of a Cluster API kind in v1beta2 (the hub) and v1beta1, and the
// conversions between them. A conversion is nil if it is not needed.
type kindConversion struct {
	hub, v1beta1     reflect.Type
	toHub, toV1Beta1 func(Object) (Object, error)
}

var conversions = map[string]kindConversion{
	"Cluster":                     newConversion(conversion.ConvertClusterV1Beta1ToHub, conversion.ConvertClusterHubToV1Beta1),
	"ClusterClass":                newConversion(conversion.ConvertClusterClassV1Beta1ToHub, conversion.ConvertClusterClassHubToV1Beta1),
	"MachineDeployment":           newConversion(conversion.ConvertMachineDeploymentV1Beta1ToHub, nil),
	"MachinePool":                 newConversion(conversion.ConvertMachinePoolV1Beta1ToHub, nil),
	"MachineHealthCheck":          withoutConverters(conversion.ConvertMachineHealthCheckV1Beta1ToHub),
	"KubeadmControlPlane":         newConversion(controlplaneconversion.ConvertKubeadmControlPlaneV1Beta1ToHub, nil),
	"KubeadmControlPlaneTemplate": newConversion(controlplaneconversion.ConvertKubeadmControlPlaneTemplateV1Beta1ToHub, controlplaneconversion.ConvertKubeadmControlPlaneTemplateHubToV1Beta1),
	"KubeadmConfig":               newConversion(bootstrapconversion.ConvertKubeadmConfigV1Beta1ToHub, bootstrapconversion.ConvertKubeadmConfigHubToV1Beta1),
	"KubeadmConfigTemplate":       newConversion(bootstrapconversion.ConvertKubeadmConfigTemplateV1Beta1ToHub, bootstrapconversion.ConvertKubeadmConfigTemplateHubToV1Beta1),
}

// withoutConverters records only the two Go types, which it infers from a conversion function.
func withoutConverters[Old, Hub any](func(context.Context, *Old, *Hub) error) kindConversion {
	return kindConversion{hub: reflect.TypeFor[Hub](), v1beta1: reflect.TypeFor[Old]()}
}

func newConversion[Old, Hub any](toHub func(context.Context, *Old, *Hub) error, toV1Beta1 func(context.Context, *Hub, *Old) error) kindConversion {
	k := withoutConverters(toHub)
	k.toHub = func(o Object) (Object, error) { return convert(o, toHub) }
	if toV1Beta1 != nil {
		k.toV1Beta1 = func(o Object) (Object, error) { return convert(o, toV1Beta1) }
	}
	return k
}

func conversionFor(o Object) kindConversion {
	name, _ := o["kind"].(string)
	return conversions[name]
}

// TypeOf returns the Go type of a kind in its API version. It is nil for kinds that are not Cluster
// API's own, and for versions that Cluster API does not serve.
func TypeOf(apiVersion, kind string) reflect.Type {
	o := Object{"apiVersion": apiVersion, "kind": kind}
	if checkServedVersion(o) != nil {
		return nil
	}
	return goTypeOf(o)
}

func goTypeOf(o Object) reflect.Type {
	if isV1Beta1(o) {
		return conversionFor(o).v1beta1
	}
	return conversionFor(o).hub
}

// InVersion converts a Cluster, ClusterClass or template to another API version. Templates of other
// providers are assumed to have the same fields in both.
func InVersion(object Object, apiVersion string) (out Object, err error) {
	defer recoverAsError(&err)
	known := conversionFor(object)
	convert := known.toV1Beta1
	switch {
	case strings.HasSuffix(apiVersion, "/v1beta2"):
		convert = ToHub
	case known.hub == nil: // a kind of another provider
		convert = func(o Object) (Object, error) { return maps.Clone(o), nil }
	case convert == nil:
		return nil, fmt.Errorf("%v cannot be converted to %s", object["kind"], apiVersion)
	case object["kind"] == "Cluster": // to v1beta1
		object = withoutReferences(object)
	}

	if out, err = convert(object); err == nil {
		out["apiVersion"] = apiVersion
		out["kind"] = object["kind"]
	}
	return out, err
}

// withoutReferences removes a Cluster's references, which cannot be converted without an API server. A
// topology does not need them.
func withoutReferences(cluster Object) Object {
	spec, ok := cluster["spec"].(map[string]any)
	if !ok {
		return cluster
	}

	out := maps.Clone(cluster)
	spec = maps.Clone(spec)
	delete(spec, "infrastructureRef")
	delete(spec, "controlPlaneRef")
	out["spec"] = spec
	return out
}

// ToHub converts an object from v1beta1 to v1beta2. Kinds of other providers are taken
// to have the same fields in both.
func ToHub(object Object) (_ Object, err error) {
	defer recoverAsError(&err)
	if convert := conversionFor(object).toHub; convert != nil {
		return convert(object)
	}
	return maps.Clone(object), nil
}

func convert[From, To any](object Object, with func(context.Context, *From, *To) error) (Object, error) {
	from := new(From)
	to := new(To)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object, from); err != nil {
		return nil, fmt.Errorf("read: %w", err)
	}
	if err := with(quietContext(), from, to); err != nil {
		return nil, fmt.Errorf("convert: %w", err)
	}
	return runtime.DefaultUnstructuredConverter.ToUnstructured(to)
}
