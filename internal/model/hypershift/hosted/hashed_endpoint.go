package hosted

import (
	"net"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Endpoint has the addresses of a HostedCluster's API server.
//
// HyperShift's operator records a hash of a NodePool's configuration, and rolls the nodes when it changes.
// Some builds include these addresses, in a form that the objects do not show. To reproduce a recorded
// hash, callers try every EndpointForm.
type Endpoint struct {
	// Address and Port are where nodes reach the API server locally.
	Address, Port string
	// PublicHost and PublicPort are where it is published.
	PublicHost, PublicPort string
}

// EndpointOf reads the endpoint of a HostedCluster.
func EndpointOf(hc model.Value) Endpoint {
	host, port := externalEndpoint(hc)
	return Endpoint{Address: APIAddress(hc), Port: APIPort(hc), PublicHost: host, PublicPort: port}
}

// serverForm is how the hashed text names the public server.
type serverForm int

const (
	noServer serverForm = iota
	// kubeconfigServer is the URL in the cluster's kubeconfig.
	kubeconfigServer
	// sharedIngressServer is the address of the shared ingress's load balancer. It can be reproduced
	// only if the cluster publishes that same address.
	sharedIngressServer
)

const sharedIngressPort = "6443"

// EndpointForm is one way to write an endpoint. Operators write the address and the port
// only if the HostedCluster sets them, and the server only if it is public.
//
// Source: EndpointConfigString in nodepool/apiserver-haproxy/haproxy.go, openshift/hypershift aa46be7027.
type EndpointForm struct {
	private, withAddress, withPort bool
	server                         serverForm
}

// EndpointForms lists all possible forms. Even private varies, because operator builds differ in which
// clusters they call private.
func EndpointForms() []EndpointForm {
	var forms []EndpointForm
	for _, withAddress := range []bool{false, true} {
		for _, form := range []EndpointForm{{private: true, server: noServer}, {server: noServer}, {server: kubeconfigServer}, {server: sharedIngressServer}} {
			form.withAddress = withAddress
			forms = append(forms, form)

			form.withPort = true
			forms = append(forms, form)
		}
	}
	return forms
}

// Text is the endpoint as it is hashed, such as "private=false,server=https://api.example.com:6443".
func (f EndpointForm) Text(e Endpoint) string {
	text := "private=" + strconv.FormatBool(f.private)
	if f.withAddress {
		text += ",addr=" + e.Address
	}
	if f.withPort {
		text += ",port=" + e.Port
	}

	switch f.server {
	case noServer:
	case kubeconfigServer:
		text += ",server=https://" + net.JoinHostPort(e.PublicHost, e.PublicPort)
	case sharedIngressServer:
		text += ",server=" + e.PublicHost + ":" + sharedIngressPort
	}
	return text
}

// HashedEndpoints writes an endpoint in every form.
func HashedEndpoints(e Endpoint) []string {
	return lists.Map(EndpointForms(), func(form EndpointForm) string { return form.Text(e) })
}
