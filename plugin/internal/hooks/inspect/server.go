package inspect

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Server is a Service that the preflight Job connects to.
type Server struct {
	Service *corev1.Service
	// Port is the Service's port. TargetPort is the pods' port, which NetworkPolicies see.
	Port, TargetPort int32
	// Pods are the running pods, or else those that Deployments would start. There may be none.
	Pods []Pod
}

// Pod is one end of a connection.
type Pod struct {
	Namespace string
	Labels    labels.Set
	IP        string
	Spec      corev1.PodSpec
}

func (s Server) String() string { return s.Service.Namespace + "/" + s.Service.Name }

// ServiceOf returns the Service that an address such as NAME.NAMESPACE.svc names.
func ServiceOf(address *url.URL) (types.NamespacedName, bool) {
	parts := strings.Split(address.Hostname(), ".")
	if len(parts) < 3 || parts[2] != "svc" {
		return types.NamespacedName{}, false
	}
	return types.NamespacedName{Namespace: parts[1], Name: parts[0]}, true
}

// resolveServer finds the pods and the target port behind a Service port. defaultPort is used for a
// named port that no pod defines.
func (c *Cluster) resolveServer(ctx context.Context, service *corev1.Service, port corev1.ServicePort, defaultPort int32) (Server, error) {
	pods, err := c.podsOf(ctx, service)
	server := Server{Service: service, Port: port.Port, TargetPort: defaultPort, Pods: pods}
	if port.TargetPort.Type == intstr.Int {
		server.TargetPort = port.TargetPort.IntVal
	} else if len(pods) > 0 {
		server.TargetPort = cmp.Or(pods[0].portNumber(port.TargetPort.StrVal), defaultPort)
	}
	return server, err
}

func (c *Cluster) podsOf(ctx context.Context, service *corev1.Service) ([]Pod, error) {
	if len(service.Spec.Selector) == 0 {
		return nil, nil
	}
	selector := labels.SelectorFromSet(service.Spec.Selector)
	running, err := c.Kube.CoreV1().Pods(service.Namespace).List(ctx, metav1.ListOptions{LabelSelector: selector.String()})
	if err != nil {
		return nil, err
	}
	var pods []Pod
	for _, pod := range running.Items {
		pods = append(pods, Pod{Namespace: pod.Namespace, Labels: pod.Labels, IP: pod.Status.PodIP, Spec: pod.Spec})
	}
	if len(pods) > 0 {
		return pods, nil
	}
	deployments, err := c.Kube.AppsV1().Deployments(service.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	for _, deployment := range deployments.Items {
		if pod := PodOf(deployment.Namespace, deployment.Spec.Template); selector.Matches(pod.Labels) {
			pods = append(pods, pod)
		}
	}
	return pods, nil
}

// PodOf returns the pod that a template makes.
func PodOf(namespace string, template corev1.PodTemplateSpec) Pod {
	return Pod{Namespace: namespace, Labels: template.Labels, Spec: template.Spec}
}

// portNumber returns the number of a named port, or 0.
func (p Pod) portNumber(name string) int32 {
	for _, container := range p.Spec.Containers {
		for _, port := range container.Ports {
			if port.Name == name {
				return port.ContainerPort
			}
		}
	}
	return 0
}

// Flag returns the last value of a command line flag such as --name. A flag without a value is "true".
func (p Pod) Flag(name string) string {
	values := p.FlagValues(name)
	if len(values) == 0 {
		return ""
	}
	return values[len(values)-1]
}

// FlagValues returns every value of a flag that may be repeated.
func (p Pod) FlagValues(name string) []string {
	var values []string
	for _, container := range p.Spec.Containers {
		args := slices.Concat(container.Command, container.Args)
		for i, arg := range args {
			given, after, hasValue := strings.Cut(arg, "=")
			switch {
			case given != name:
				continue
			case hasValue:
				values = append(values, after)
			case i+1 < len(args) && !strings.HasPrefix(args[i+1], "-"):
				values = append(values, args[i+1])
			default:
				values = append(values, "true")
			}
		}
	}
	return values
}
