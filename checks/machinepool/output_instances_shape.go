package machinepool

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputInstancesShape() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/instances-shape", Severity: model.Error,
			Title: "The instances output has an invalid structure",
			Why: "The Cluster API Terraform provider (CAPTF) expects the instances output to be a list with one object for each instance. If an " +
				"entry has a different structure, an unknown state or an unknown address type, CAPTF treats the module's outputs as invalid, and " +
				"cannot report the instances of the pool.",
			Fix: "Give each entry a provider_id. The attributes instance_id, failure_domain, state and addresses are optional. The state must be " +
				"pending, running, degraded, stopped, terminated or unknown. Each address must be an object with an address and a type, which is " +
				"Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: outputInstancesShapeFails},
		},
		Check: checkInstancesShape,
	}
}

var (
	instanceKeys = []string{"provider_id", "instance_id", "addresses", "failure_domain", "state"}
	addressKeys  = []string{"type", "address"}
	// addressSynonyms maps the names that clouds use to the contract's address types.
	addressSynonyms = map[string]string{
		"privateip": "InternalIP", "private": "InternalIP", "internal": "InternalIP", "private_ip": "InternalIP",
		"publicip": "ExternalIP", "public": "ExternalIP", "external": "ExternalIP", "public_ip": "ExternalIP",
		"privatedns": "InternalDNS", "publicdns": "ExternalDNS", "private_dns": "InternalDNS", "public_dns": "ExternalDNS",
		"dns": "InternalDNS", "name": "Hostname",
	}
)

func checkInstancesShape(in *Input, out *model.Sink) {
	value, ok := in.outputExpr(contract.Instances)
	if !ok {
		return
	}
	c := &shapeChecker{in: in, subject: "output." + contract.Instances, fallback: value.Expr.Range()}
	for _, alternative := range shape.Alternatives(value) {
		if isMap(alternative.Expr) {
			c.report(alternative, "the instances output must be a list of objects, not a map")
			continue
		}
		for _, e := range shape.Elements(alternative.Node) {
			c.checkInstance(e)
		}
	}
	for _, f := range c.findings {
		out.Report(f)
	}
}

func isMap(expr hclsyntax.Expression) bool {
	switch e := expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		return true
	case *hclsyntax.ForExpr:
		return e.KeyExpr != nil
	}
	return false
}

func (c *shapeChecker) checkInstance(a shape.Alternative) {
	if !c.checkIsObject(a, "an entry of the instances output") {
		return
	}
	c.checkRequiredKey(a, "provider_id", instanceKeys, "an entry of the instances output")
	c.checkAttributeType(a, "provider_id", "the provider_id of an instance", "a string", cty.String, false)
	// The state is optional, so it may be null.
	if !allNull(shape.Attribute(a.Node, "state")) {
		c.checkState(a, "the state of an instance")
	}
	for _, list := range shape.Attribute(a.Node, "addresses") {
		if isScalarLiteral(list.Expr) {
			c.report(list, "the addresses of an instance must be a list of objects")
			continue
		}
		for _, e := range shape.Elements(list.Node) {
			c.checkAddress(e)
		}
	}
}

func (c *shapeChecker) checkAddress(a shape.Alternative) {
	if !c.checkIsObject(a, "an address of an instance") {
		return
	}
	for _, key := range addressKeys {
		c.checkRequiredKey(a, key, addressKeys, "an address of an instance")
	}
	c.checkAllowedValues(a, "type", "the type of an address", c.in.Contract.AddressTypes, addressSynonyms)
}

const outputInstancesShapeFails = `-- module/outputs.tf --
output "instances" {
  value = [{ id = "aws:///eu-west-1a/i-0", state = "running" }]
}
`
