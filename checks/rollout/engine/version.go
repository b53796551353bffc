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

// kind is one of Cluster API's own: its types in both API versions and the ways between
// them, nil where an object is taken to be the same in both.
type kind struct {
	hub, old     reflect.Type
	toHub, toOld func(Object) (Object, error)
}

var kinds = map[string]kind{
	"Cluster":                     between(conversion.ConvertClusterV1Beta1ToHub, conversion.ConvertClusterHubToV1Beta1),
	"ClusterClass":                between(conversion.ConvertClusterClassV1Beta1ToHub, conversion.ConvertClusterClassHubToV1Beta1),
	"MachineDeployment":           between(conversion.ConvertMachineDeploymentV1Beta1ToHub, nil),
	"MachinePool":                 between(conversion.ConvertMachinePoolV1Beta1ToHub, nil),
	"MachineHealthCheck":          typed(conversion.ConvertMachineHealthCheckV1Beta1ToHub),
	"KubeadmControlPlane":         between(controlplaneconversion.ConvertKubeadmControlPlaneV1Beta1ToHub, nil),
	"KubeadmControlPlaneTemplate": between(controlplaneconversion.ConvertKubeadmControlPlaneTemplateV1Beta1ToHub, controlplaneconversion.ConvertKubeadmControlPlaneTemplateHubToV1Beta1),
	"KubeadmConfig":               typed(bootstrapconversion.ConvertKubeadmConfigV1Beta1ToHub),
	"KubeadmConfigTemplate":       between(bootstrapconversion.ConvertKubeadmConfigTemplateV1Beta1ToHub, bootstrapconversion.ConvertKubeadmConfigTemplateHubToV1Beta1),
}

func typed[Old, Hub any](func(context.Context, *Old, *Hub) error) kind {
	return kind{hub: reflect.TypeFor[Hub](), old: reflect.TypeFor[Old]()}
}

func between[Old, Hub any](up func(context.Context, *Old, *Hub) error, down func(context.Context, *Hub, *Old) error) kind {
	k := typed(up)
	k.toHub = func(o Object) (Object, error) { return convert(o, up) }
	if down != nil {
		k.toOld = func(o Object) (Object, error) { return convert(o, down) }
	}
	return k
}

func kindOf(o Object) kind {
	name, _ := o["kind"].(string)
	return kinds[name]
}

// TypeOf is the type of a kind in its API version, nil for kinds that are not Cluster
// API's own and for versions that it does not serve.
func TypeOf(apiVersion, kind string) reflect.Type {
	o := Object{"apiVersion": apiVersion, "kind": kind}
	if served(o) != nil {
		return nil
	}
	return written(o)
}

// written is the type of an object in its API version, nil when that is not known.
func written(o Object) reflect.Type {
	if isOld(o) {
		return kindOf(o).old
	}
	return kindOf(o).hub
}

// InVersion converts what a topology is made from between the API versions.
// Templates of other providers are taken to have the same fields in both.
func InVersion(object Object, apiVersion string) (out Object, err error) {
	defer guard(&err)
	to := kindOf(object)
	convert := to.toOld
	switch {
	case strings.HasSuffix(apiVersion, "/v1beta2"):
		convert = ToHub
	case to.hub == nil:
		convert = func(o Object) (Object, error) { return maps.Clone(o), nil }
	case convert == nil:
		return nil, fmt.Errorf("%v cannot be converted to %s", object["kind"], apiVersion)
	case object["kind"] == "Cluster":
		object = withoutReferences(object)
	}

	if out, err = convert(object); err == nil {
		out["apiVersion"] = apiVersion
		out["kind"] = object["kind"]
	}
	return out, err
}

// withoutReferences leaves out what a topology is not made from: to convert it a
// server would have to be asked for API versions.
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
	defer guard(&err)
	if convert := kindOf(object).toHub; convert != nil {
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
	if err := with(quiet(), from, to); err != nil {
		return nil, fmt.Errorf("convert: %w", err)
	}
	return runtime.DefaultUnstructuredConverter.ToUnstructured(to)
}
