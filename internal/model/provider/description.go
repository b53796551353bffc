package provider

// Object is a Kubernetes object, or a part of one, as decoded JSON.
type Object = map[string]any

// Provider is one file in data/. It describes what the controllers and webhooks of a Cluster API provider
// do with an edit, so that a rollout can be predicted without running them.
type Provider struct {
	Name    string   `json:"name"`
	Sources []Source `json:"sources"`
	// Since is the oldest API version that the description covers; empty means all. Older objects are
	// evaluated by the Cluster API contract alone, and never refused.
	Since string  `json:"since"`
	Kinds []*Kind `json:"kinds"`
	// ImageNames lists, by kind, the fields whose text names the image of a machine. A field may
	// be a list of texts, and have one "*" for the items of a list. The kind needs no description.
	ImageNames map[string][]string `json:"imageNames"`
	// FixedImages lists, by kind, the fields that select an image whatever the Kubernetes version is.
	// They have the form of ImageNames, and may hold any value. FIELD#WORD means the lines of a text with that word.
	FixedImages map[string][]string `json:"fixedImages"`
	// Arguments say where kinds keep the flags and feature gates of Kubernetes' components.
	Arguments []*Configuration `json:"arguments"`
}

// Source is the upstream code that a description was read from.
type Source struct {
	// Repository is OWNER/NAME on GitHub.
	Repository string   `json:"repository"`
	Revision   string   `json:"revision"`
	Files      []string `json:"files"`
	// Compared lists the kinds whose refusals were compared with the running admission code of this revision.
	Compared []string `json:"compared"`
	// ComparedEffects lists the kinds whose Effects were compared with the running code by which this revision
	// decides that a machine is outdated.
	ComparedEffects []string `json:"comparedEffects"`
}

// Role is what a kind is to Cluster API.
type Role string

// The roles. Field paths start at spec.template.spec for a template, else at spec.
const (
	RoleControlPlane Role = "controlPlane"
	// RoleHosted is a control plane without machines: pods, or a cloud service.
	RoleHosted      Role = "hostedControlPlane"
	RoleMachinePool Role = "machinePool"
	// RoleCluster is what the infrastructureRef of a Cluster names.
	RoleCluster  Role = "cluster"
	RoleTemplate Role = "template"
	RoleOther    Role = "other"
)

// Kind describes one kind of a provider. For example, KThreesControlPlane has these effects, among others:
//
//	effects:
//	- effect: replace
//	  fields: [version, kthreesConfigSpec]
//	- effect: scheduled
//	  fields: [rolloutAfter]
//
// A field is a dotted path and includes everything below it. "*" stands for any key
// or list item. A machine pool has two more top-level fields: MachinePool is the spec
// of its owner, and BootstrapConfig that of the owner's bootstrap configuration. In Effects, the
// top-level field Annotations has those of the object's annotations that the kind lists.
type Kind struct {
	Name string `json:"kind"`
	// Group is the API group without ".cluster.x-k8s.io".
	Group string `json:"group"`
	Role  Role   `json:"role"`
	// Versions are the API versions that Moved converts between.
	Versions []string `json:"versions"`
	// Note is printed in the documentation.
	Note string `json:"note"`

	// Moved, Inherits, Defaults and Formats are applied in this order before a comparison.
	Moved []Move `json:"moved"`
	// Inherits maps a pool's field to the field of the cluster that fills it in. Maps
	// are merged, and the pool's keys win. Settings that a pool cannot override go below
	// the top-level field Cluster.
	Inherits map[string]string `json:"inherits"`
	// Defaults fill absent fields. A parent field whose name ends in "?" is not created.
	Defaults map[string]any `json:"defaults"`
	// Formats maps a field to the normalizer that makes its equivalent spellings equal.
	Formats map[string]string `json:"formats"`
	// Quantities are the fields that the server rewrites in canonical form, so that 0.04 and 40m are equal.
	// Unlike Formats, this leaves the spelling in reports as it is.
	Quantities []string `json:"quantities"`
	// VersionSuffix is appended to a version without build metadata.
	VersionSuffix string `json:"versionSuffix"`
	// Nullable fields differ when one side is absent and the other is empty, false or 0, like pointers
	// and map entries in Go. This does not extend to the fields below them.
	Nullable []string `json:"nullable"`
	// KeepsEmptyLists are the fields in or below which the controller tells an empty list from an absent one. Its
	// record of a Machine omits the list, so no Machine would ever match. That holds only for StorageVersions,
	// because a conversion drops the list.
	KeepsEmptyLists []string `json:"keepsEmptyLists"`
	// StorageVersions are the API versions that releases in use store without a conversion. The default is the
	// last of Versions.
	StorageVersions []string `json:"storageVersions"`
	// Annotations are the keys of the annotations that the controller reads like fields of the spec. They have no dots.
	Annotations []string `json:"annotations"`
	// Sensitive lists field names below which no value is printed. Package data reads it.
	Sensitive []string `json:"sensitive"`

	// Effects are tried in order, then those of the Cluster API contract. A field that
	// none covers is Unknown.
	Effects []Rule `json:"effects"`
	// Strategy is the field that may say OnDelete.
	Strategy string `json:"strategy"`
	// ManualReplacementChecks lists the states in which the controller leaves replacement to the user.
	ManualReplacementChecks []Check `json:"manual"`
	// DataLossChecks lists the states of a control plane in which replacing its machines loses the cluster's data.
	DataLossChecks []Check `json:"losesData"`
	// ImageField is the field of a pool that overrides the image lookup by version.
	ImageField string `json:"image"`
	// Scaling lists where a machine pool may keep the limits of its size.
	Scaling []Scaling `json:"scaling"`
	// IgnoresReplicasManagedBy is true if the provider applies a MachinePool's replicas even if the
	// annotation cluster.x-k8s.io/replicas-managed-by hands them to an autoscaler.
	IgnoresReplicasManagedBy bool `json:"ignoresReplicasManagedBy"`
	// AutoscalesByAnnotations is true if the provider disregards replicas exactly while the pool has a valid minimum and
	// maximum in the annotations of the cluster autoscaler.
	AutoscalesByAnnotations bool `json:"autoscalesByAnnotations"`
	// CreatesWithReplicas is true if the provider honors that annotation only once the pool exists in the cloud.
	CreatesWithReplicas bool `json:"createsWithReplicas"`
	// CopiesDesiredSize is true if the provider writes the size that an autoscaler asks for to the
	// MachinePool's replicas. Fewer instances than replicas then mean that some do not start.
	CopiesDesiredSize bool `json:"copiesDesiredSize"`

	// Harmless are the fields of a cluster or hosted control plane whose edit replaces no machine, such as
	// an AWSCluster's bastion. Immutable fields count too. An unlisted field has the effect Unknown.
	Harmless []string `json:"harmless"`
	// ReachesPools are those that MachinePools inherit, such as additionalTags. The Effects of the pool's
	// kind then decide, even if Harmless lists a parent field.
	ReachesPools []string `json:"reachesPools"`
	// NewMachinesOnly are fields of a cluster that choose the image of future Machines.
	NewMachinesOnly []string `json:"newMachinesOnly"`

	// UpdateHook is the runtime hook that may turn a replacement into an in-place update.
	UpdateHook string `json:"updateHook"`
	// ConfigRecords says where a Machine keeps the configuration that it was created with.
	ConfigRecords []Record `json:"recorded"`

	Immutable Immutable `json:"immutable"`
	// RefusalChecks lists the other states and transitions that admission refuses.
	RefusalChecks []Check `json:"refused"`
	// DoubtChecks lists those that it may refuse. Each message says what the answer depends on.
	DoubtChecks []Check `json:"mayBeRefused"`

	// contract is the fallback for this role; nil for the contracts themselves.
	contract *Kind
	// since is the Since of the kind's Provider.
	since string
}

// Move converts a field of another API version. If both fields are set, To wins, unless Overwrites is true.
type Move struct {
	From string `json:"from"`
	To   string `json:"to"`
	// In lists the API versions that have From; empty means all.
	In []string `json:"in"`
	// Overwrites is true if a webhook copies From over To at every write. A stored object then has both, and To
	// is stale as soon as a manifest edits From.
	Overwrites bool `json:"overwrites"`
	// Implies are the values that conversion sets when From is not empty.
	Implies map[string]any `json:"implies"`
}

// Effect is what a changed field does to existing machines.
type Effect string

// The effects.
const (
	Replace Effect = "replace"
	// InPlace disrupts machines without replacing them.
	InPlace Effect = "inPlace"
	// Scheduled replaces the machines that are older than the time in the field.
	Scheduled Effect = "scheduled"
	None      Effect = "none"
	Unknown   Effect = "unknown"
)

// Rule gives some fields an effect.
type Rule struct {
	Effect Effect     `json:"effect"`
	Fields []string   `json:"fields"`
	When   *Condition `json:"when"`
	// IgnoredUntil is set, with the effect None, if existing machines do not get the edit at all.
	IgnoredUntil Occasion `json:"ignoredUntil"`
	// Note says When in words, for the documentation. For an ignored edit, it is the reason that
	// reports give.
	Note string `json:"note"`
	// Advice says how to settle the effect Unknown, if the provider's documentation cannot.
	Advice string `json:"advice"`
}

// Occasion is an event at which machines get an edit that the provider ignores before.
type Occasion string

// The occasions.
const (
	NextRollout Occasion = "rollout"
	NewPool     Occasion = "newPool"
)

// Check is a condition with the message to report when it holds.
type Check struct {
	// Field is a path in the spec, or metadata.annotations.
	Field   string     `json:"field"`
	When    *Condition `json:"when"`
	Message string     `json:"message"`
	// ManifestOnly exempts generated objects: a topology upgrades them one step at a
	// time, and the API server has already checked their template's required fields.
	ManifestOnly bool `json:"manifestOnly"`
}

// Record locates the copy of a control plane's configuration that a Machine has.
type Record struct {
	// Annotation of the Machine holds the copy as JSON. Without one, the copy is the
	// spec of the Machine's bootstrap configuration.
	Annotation string `json:"annotation"`
	// Field is what was copied; Inline lists top-level fields instead.
	Field  string   `json:"field"`
	Inline []string `json:"inline"`
	// MutatedIf is the annotation of a bootstrap configuration that another webhook
	// has edited, so that it is no longer a copy.
	MutatedIf string `json:"mutatedIf"`
}
