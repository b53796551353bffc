package trial

import (
	"fmt"
	"hash/crc32"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// cloudAttributes returns the attributes that a Terraform refresh would read from the simulated cloud
// for the nth instance of a resource: the size of a scaling group, the ID and state of a machine, or the
// machines that a data source finds. It returns nil if they are not simulated, and so stay unknown.
func (s *scope) cloudAttributes(resource *Resource, n int) map[string]cty.Value {
	switch {
	case resource.Declared.Type == "aws_region" && s.run.evaluator.region != "":
		return regionAttributes(s.run.evaluator.region)
	case resource.Declared.Mode == module.DataRead:
		if answer := s.run.dataSourceAttributes(resource); answer != nil {
			return answer
		}
		// The type of data source is unknown, but the module's use of it may show that it lists the machines.
		return s.unknownMemberListing(resource.Declared)
	case resource.TypeFacts.Kind == provider.Machine:
		return s.machineAttributes(resource, n)
	case resource.TypeFacts.Kind == provider.Group:
		return s.run.groupAttributes(resource)
	}
	return nil
}

// groupAttributes simulates a scaling group, with the desired count in the argument that holds its
// size.
func (r *Run) groupAttributes(resource *Resource) map[string]cty.Value {
	p := r.Platform()
	if p == nil {
		return nil
	}

	r.recordDependency(readsDesiredCount) // A run with another count cannot reuse the result.
	desired := cty.NumberIntVal(int64(r.Cloud.Desired))
	// The platform has a text template for each attribute, which placeholders fills in.
	fields := placeholders{resource: resource}.attributes(p.GroupAttributes)
	size := resource.TypeFacts.Size.Argument
	if block, name, nested := strings.Cut(size, "."); nested {
		fields[block] = cty.TupleVal([]cty.Value{objectWithOtherAttributesUnknown(map[string]cty.Value{name: desired})})
		return fields
	}
	fields[size] = desired
	fields["actual_"+size] = desired // Some providers report the current size separately.
	return fields
}

// machineAttributes simulates the nth instance of a resource such as aws_instance, in a pool that has
// no scaling group. It fills in the platform's templates, such as instance_state: "{state}". It also sets
// resource.Node to the Kubernetes Node that the machine would register.
func (s *scope) machineAttributes(resource *Resource, n int) map[string]cty.Value {
	platform := table.PlatformOf(resource.Declared.Type)
	if platform == nil {
		return nil
	}

	number := s.instanceOffset + n // The count may be on an enclosing module call instead.
	member := Member{Number: number, State: s.run.machineState(platform, number)}
	values := s.run.placeholdersFor(platform, member)
	values.number = uniqueMachineNumber(s.instancePath+resource.Address, n)
	values.resource = resource

	node := nodeOf(platform, member, values)
	resource.Node = &node
	return values.attributes(platform.MemberAttributes)
}

// machineState returns the state of the simulated member at an index. It is Running if there is no such
// member, or if the platform has no such state.
func (r *Run) machineState(platform *table.Platform, index int) State {
	members := r.readMembers()
	if index < len(members) && stateName(platform, members[index].State) != "" {
		return members[index].State
	}
	return Running
}

// uniqueMachineNumber returns the digits of a machine's ID. Every resource block numbers its instances
// from 0, so an eight-digit hash of its address keeps the IDs of different blocks apart.
func uniqueMachineNumber(blockAddress string, index int) string {
	hash := 10_000_000 + crc32.ChecksumIEEE([]byte(blockAddress))%90_000_000
	return fmt.Sprintf("%d%04d", hash, index)
}
