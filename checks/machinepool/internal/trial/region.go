package trial

import "github.com/zclconf/go-cty/cty"

// InRegion evaluates the module again, with a value for the data source aws_region. An ordinary run leaves that
// unknown, because a lookup such as local.images[region] would fail for a made-up region.
func (r *Run) InRegion(region string) *Run {
	e := r.evaluator.withEmptyCache()
	e.assumeUnknownBlocksExist = r.evaluator.assumeUnknownBlocksExist
	e.assumedMemberListings = r.evaluator.assumedMemberListings
	e.exhausted = r.evaluator.exhausted
	e.region = region
	return e.Start(r.Inputs, r.Cloud)
}

// regionAttributes has the region under the names of all versions of the AWS provider.
func regionAttributes(region string) map[string]cty.Value {
	name := cty.StringVal(region)
	return map[string]cty.Value{"id": name, "name": name, "region": name}
}
