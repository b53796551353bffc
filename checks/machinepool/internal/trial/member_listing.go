package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// dataSourceAttributes simulates a data source with which a module finds the members of its scaling
// group, to output their provider IDs. It returns nil for any other, or if its query is not understood.
func (r *Run) dataSourceAttributes(source *Resource) map[string]cty.Value {
	platform := r.platformQueriedBy(source.Declared)
	if platform == nil {
		return nil
	}

	switch source.Declared.Type {
	case "aws_instances":
		return r.ec2Instances(platform, source)
	case "aws_instance":
		return r.ec2Instance(platform, source)
	}
	for _, listing := range platform.Listings {
		if listing.Type == source.Declared.Type && r.findsAllMembers(source) {
			return map[string]cty.Value{"instances": r.listMembers(platform, listing)}
		}
	}
	return nil
}

// platformQueriedBy returns the description of the members that a data source may find, or nil.
func (r *Run) platformQueriedBy(source *module.Resource) *table.Platform {
	if r.GroupType() == "google_container_node_pool" && len(r.readMembers()) == 0 {
		// A GKE node pool has an instance group in each zone. How members divide among those is unknown,
		// so only an empty pool is simulated.
		return table.PlatformOf("google_compute_instance_group_manager")
	}
	platform := r.Platform()
	if platform == nil && r.isAssumedToListMembers(source) {
		return listingPlatform(source.Type) // The group is unknown, so go by the type of the data source.
	}
	return platform
}

// findsAllMembers is false if a filter may omit members. Only the filters of EC2 are interpreted.
func (r *Run) findsAllMembers(source *Resource) bool {
	return len(source.Find("filter")) == 0 || r.isAssumedToListMembers(source.Declared)
}

// listMembers returns the result of a data source that lists members, without those in a state that the
// cloud has no name for.
func (r *Run) listMembers(p *table.Platform, listing table.Listing) cty.Value {
	var items []cty.Value
	for _, m := range r.readMembers() {
		if stateName(p, m.State) == "" {
			continue
		}
		attributes := r.placeholdersFor(p, m).attributes(p.MemberAttributes)
		if listing.SoleAttribute != "" {
			items = append(items, attributes[listing.SoleAttribute])
		} else {
			items = append(items, objectWithOtherAttributesUnknown(attributes))
		}
	}
	return cty.TupleVal(items)
}

// isConditionalMemberListing reports whether a data source lists members and has a conditional count.
// Such a condition usually tests that the group exists, which it does in every run.
func (r *Run) isConditionalMemberListing(declared *module.Resource) bool {
	_, conditional := declared.Count.(*hclsyntax.ConditionalExpr)
	if !conditional || declared.Mode != module.DataRead {
		return false
	}
	p := r.Platform()
	return p != nil && slices.ContainsFunc(p.Listings, func(l table.Listing) bool { return l.Type == declared.Type })
}
