package provider

import "sync"

// File holds the facts about the resource types of one Terraform provider.
type File struct {
	// Provider is the usual local name: the prefix of its resource types.
	Provider string `yaml:"provider"`
	// Sources are the provider addresses that the rows describe.
	Sources []string `yaml:"sources"`
	// Majors are the major versions that the rows were written for.
	Majors []int `yaml:"majors"`
	// Read is the newest provider version whose source or changelog the rows were checked against.
	Read string `yaml:"read"`
	// States are the sets of names that the cloud uses for the state of a machine.
	States    []States `yaml:"states"`
	Resources []*Row   `yaml:"resources"`
	Data      []*Row   `yaml:"data"`

	// releases caches the results of Release by constraint.
	releases sync.Map
}

// States is one set of state names. Running is the state of a running machine. Live are the states of
// machines that exist but do not run.
type States struct {
	Running string   `yaml:"running"`
	Live    []string `yaml:"live"`
}

// Kind is the role of a resource type in a pool.
type Kind string

// The kinds.
const (
	// Group is a scaling group, which maintains a number of machines (its members).
	Group Kind = "group"
	// Machine is a single machine.
	Machine Kind = "machine"
	// Launch is a template from which a group starts machines.
	Launch Kind = "launch"
	// Scaler changes the size of a group.
	Scaler Kind = "scaler"
	// Store keeps objects that machines fetch.
	Store Kind = "store"
	// Other is a known type without a role of its own.
	Other Kind = ""
)

// Row is what is known about one resource type or data source. This is a part of the row for an AWS Auto
// Scaling group:
//
//	type: aws_autoscaling_group
//	kind: group
//	replaces:
//	- arguments: [name, name_prefix]
//	size: {argument: desired_capacity, computed: true}
//	bounds: {min: min_size, max: max_size}
//
// Argument paths are dotted and leave list indexes out: launch_template.version, metadata.user-data.
type Row struct {
	Type string `yaml:"type"`
	// Same lists further types with the same facts.
	Same []string `yaml:"same"`
	Kind Kind     `yaml:"kind"`
	// Source is the provider version, and the file or folder in its repository, in which the facts were
	// read.
	Source string `yaml:"source"`
	// Unverified rows and facts only ever lead to "unknown" or warnings.
	Unverified bool `yaml:"unverified"`

	// Replaces are arguments whose change replaces the resource; "*" is all.
	Replaces []Effect `yaml:"replaces"`
	// MayReplace are arguments that may do so, depending on versions or values.
	MayReplace []string `yaml:"mayReplace"`
	// Updates are attributes that change when the resource is updated in place.
	Updates []Update `yaml:"updates"`
	// WriteOnly maps each argument that is not stored in the state to the argument whose change makes
	// the provider send it.
	WriteOnly map[string]string `yaml:"writeOnly"`
	// Mirrors maps attributes to the argument whose value they repeat.
	Mirrors map[string]string `yaml:"mirrors"`

	// Rolls lists the changes in place that replace or restart a machine, or the members of a group.
	Rolls []Effect `yaml:"rolls"`
	// Size is the argument for a group's desired size.
	Size *Size `yaml:"size"`
	// Bounds are the arguments for the smallest and the largest size.
	Bounds *Bounds `yaml:"bounds"`
	// Target is the argument of a scaler or scaling policy that names its group.
	Target string `yaml:"target"`
	// Scaling is what a group needs to scale by itself.
	Scaling *Scaling `yaml:"scaling"`
	// Service is set for the node pools of a managed Kubernetes service.
	Service *Service `yaml:"service"`
	// Launches lists the arguments by which a group refers to its launch template.
	Launches []LaunchReference `yaml:"launches"`
	// Payloads are the arguments that hold user data.
	Payloads []Payload `yaml:"payloads"`
	// Images are arguments that hold an image name or look one up.
	Images []string `yaml:"images"`
	// Named is how the resource gets its name.
	Named *Named `yaml:"named"`
	// Tags are the arguments that tag the resource itself.
	Tags []string `yaml:"tags"`
	// Launched lists what is created with each machine, such as volumes, and how it is tagged.
	Launched []Launched `yaml:"launched"`
	// Waits is the argument that makes an apply wait for machines.
	Waits *Waits `yaml:"waits"`
	// Members says how a data source selects the machines it lists.
	Members *Members `yaml:"members"`
	// Renders says which attribute of a data source repeats its arguments.
	Renders *Renders `yaml:"renders"`
	// Reads is true for data sources whose result depends on their arguments.
	Reads bool `yaml:"reads"`
	// Moves lists the ways in which attributes change although no argument does, as when a new image is
	// published.
	Moves []Move `yaml:"moves"`
}

// Scaling is what a group needs to scale by itself: a resource that targets it,
// or a setting of its own.
type Scaling struct {
	// By names the resource type or the setting in messages.
	By string `yaml:"by"`
	// AnyOf are settings of the group, each of which switches scaling on.
	AnyOf []Need `yaml:"anyOf"`
}

// Service describes a node pool of a managed Kubernetes service. The service joins the nodes, so they
// need no bootstrap data, and it may choose their patch release.
type Service struct {
	// NodeLabels is the argument that labels the Nodes.
	NodeLabels string `yaml:"nodeLabels"`
}

// Move is one way in which attributes change although no argument does. All of
// its conditions must hold.
type Move struct {
	// What names the value in messages: "the newest image".
	What       string   `yaml:"what"`
	Attributes []string `yaml:"attributes"`
	Needs      []Need   `yaml:"needs"`
	// With is an argument that must be set. If Containing is not empty, its text
	// must also contain one of those strings.
	With       string   `yaml:"with"`
	Containing []string `yaml:"containing"`
	// Without is an argument that selects one fixed result when it is set.
	Without string `yaml:"without"`
	// ExactFilters are names of filter blocks that select one fixed result unless
	// their values have a wildcard.
	ExactFilters []string `yaml:"exactFilters"`
}

// Effect describes a replacement or rollout that a change of one of Arguments causes, if all Needs are
// met:
//
//	arguments: [launch_template, launch_configuration, mixed_instances_policy]
//	listed: instance_refresh.triggers
//	name: instance refresh
//	needs:
//	- {block: instance_refresh}
type Effect struct {
	Arguments []string `yaml:"arguments"`
	// Listed is an argument whose value names further arguments that cause the effect.
	Listed string `yaml:"listed"`
	Needs  []Need `yaml:"needs"`
	// Name is how findings call the effect, such as "instance refresh".
	Name string `yaml:"name"`
	// Restart is true when members are restarted rather than replaced.
	Restart bool `yaml:"restart"`
	// Spares are the changes that existing members adopt without being replaced.
	Spares *Spares `yaml:"spares"`
	// Rule is the ID of the rule that reports when bootstrap data causes this effect. Empty means the
	// general rule.
	Rule string `yaml:"rule"`
	// At is the block or argument that enables the effect. Findings point to it.
	At string `yaml:"at"`
	// Unverified is true if the provider's source does not confirm the effect.
	Unverified bool `yaml:"unverified"`
}

// Spares is an exception to an Effect: the arguments of a launch template that can change without
// replacing members, if Needs are met and no other argument changes. Google Cloud applies new metadata
// to existing instances if update_policy.minimal_action is RESTART, and even without a restart if it is
// REFRESH.
type Spares struct {
	Arguments []string `yaml:"arguments"`
	Needs     []Need   `yaml:"needs"`
	// Live are the conditions under which members are not even restarted.
	Live []Need `yaml:"live"`
	// Note explains the exception in a finding.
	Note string `yaml:"note"`
}

// Need is one condition of an effect, such as {block: instance_refresh} or {argument:
// update_policy.type, in: [PROACTIVE]}.
type Need struct {
	// Block is a block that must be present, and Without one that must be absent.
	Block   string `yaml:"block"`
	Without string `yaml:"without"`
	// Since and Until are the first and last major version of the provider that has the effect. 0 means
	// no bound.
	Since int `yaml:"since"`
	Until int `yaml:"until"`
	// Argument must have one of the values In.
	Argument string   `yaml:"argument"`
	In       []string `yaml:"in"`
	// Feature is a flag in the features of the provider configuration, which
	// must be true.
	Feature string `yaml:"feature"`
	// Default is the value of an absent argument or flag; without one an absent
	// value leaves the effect unknown.
	Default string `yaml:"default"`
	// Unknown is true if the effect is unknown, rather than absent, when this condition fails.
	Unknown bool `yaml:"unknown"`
}

// Update says which attributes change with an update in place.
type Update struct {
	Attributes []string `yaml:"attributes"`
	// Except are arguments whose change does not count.
	Except []string `yaml:"except"`
	Needs  []Need   `yaml:"needs"`
}

// Size is the desired count of a group.
type Size struct {
	Argument string `yaml:"argument"`
	// Computed is true when null leaves the count to the cloud.
	Computed bool `yaml:"computed"`
}

// Bounds are the smallest and largest size.
type Bounds struct {
	Min string `yaml:"min"`
	Max string `yaml:"max"`
	// Or is another pair of arguments that may be used instead.
	Or *Bounds `yaml:"or"`
}

// LaunchReference is how a group names its launch template. Moving and Moves here concern the default
// version of the template, and are unrelated to the type Move:
//
//	arguments: [launch_template.id, launch_template.name]
//	version: launch_template.version
//	latest: [$Latest]
//	moving: [$Default, ""]
//	latestAttribute: latest_version
//	movingAttribute: default_version
//	moves: update_default_version
type LaunchReference struct {
	// Arguments hold the ID, name or link of the launch resource.
	Arguments []string `yaml:"arguments"`
	// Version is the argument that selects a version of the launch resource. It is "" if the resource
	// has no versions.
	Version string `yaml:"version"`
	// Latest are the values of Version that select the newest version, and Moving those that select the
	// default version.
	Latest []string `yaml:"latest"`
	Moving []string `yaml:"moving"`
	// LatestAttribute and MovingAttribute are the attributes of the launch
	// resource that hold the newest and the default version.
	LatestAttribute string `yaml:"latestAttribute"`
	MovingAttribute string `yaml:"movingAttribute"`
	// Moves is the argument of the launch resource that makes each new version the default.
	Moves string `yaml:"moves"`
	// Resolved is true if the cloud stores the number behind a value of Latest or
	// Moving. Every apply then updates the group to the version of that moment.
	Resolved bool `yaml:"resolved"`
}

// Encoding is the encoding that a user data argument expects.
type Encoding string

// The encodings.
const (
	Plain  Encoding = "plain"
	Base64 Encoding = "base64"
	// Either accepts plain text or base64, which is decoded once.
	Either Encoding = "either"
	// Free has no required encoding, as only a script of the module reads it.
	Free Encoding = ""
)

// Payload is an argument that holds user data.
type Payload struct {
	Argument string   `yaml:"argument"`
	Encoding Encoding `yaml:"encoding"`
	// SwitchedBy is an argument whose value "base64" makes the encoding base64.
	SwitchedBy string `yaml:"switchedBy"`
}

// Named is how a resource gets its name.
type Named struct {
	Argument string `yaml:"argument"`
	Prefix   string `yaml:"prefix"`
}

// Launched is something that is created together with a machine.
type Launched struct {
	// What names it in messages: instance, volume, network interface.
	What string `yaml:"what"`
	// Tags are the arguments that tag it.
	Tags []LaunchedTags `yaml:"tags"`
	// OnlyWith is a block without which it does not exist.
	OnlyWith string `yaml:"onlyWith"`
}

// LaunchedTags is an argument that tags something launched, here the volumes of an EC2 instance:
//
//	{on: launch, argument: tag_specifications.tags, block: tag_specifications, when: resource_type, is: volume}
type LaunchedTags struct {
	// On is group or launch: which resource has the argument.
	On       Kind   `yaml:"on"`
	Argument string `yaml:"argument"`
	// Block, When and Is restrict the entry to blocks of type Block whose argument When has the value
	// Is.
	Block string `yaml:"block"`
	When  string `yaml:"when"`
	Is    string `yaml:"is"`
}

// Waits is an argument that makes an apply wait for machines.
type Waits struct {
	Argument string `yaml:"argument"`
	// Off is the value that disables waiting. Default applies if the argument is absent.
	Off     string `yaml:"off"`
	Default string `yaml:"default"`
	// Zero is true when Off is a duration, so that "0s" is off too.
	Zero bool `yaml:"zero"`
}

// Members says which machines a data source lists.
type Members struct {
	// States is the argument that selects machines by state. Default applies if it is absent, and empty
	// means all states.
	States  string   `yaml:"states"`
	Default []string `yaml:"default"`
	// Filter is a block type with a name and values. Named are the filter names that select by state.
	Filter string   `yaml:"filter"`
	Named  []string `yaml:"named"`
	// Live are the states that a complete list of members must include.
	Live []string `yaml:"live"`
}

// Renders says which attribute of a data source repeats its arguments.
type Renders struct {
	Attribute string `yaml:"attribute"`
	// Base64 is the argument that encodes the result; Default its value.
	Base64  string `yaml:"base64"`
	Default bool   `yaml:"default"`
}
