package poolspec

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// instanceGroup is what the infrastructure of a MachinePool says about its size. Providers name the fields
// differently, so a provider.Scaling locates them. For example:
//
//	spec:
//	  scaling:                   # Section
//	    minCount: 1              # Min
//	    maxCount: 5              # Max
//	    enableAutoscaling: true  # Switch
type instanceGroup struct {
	limits     Limits
	autoscaler cloudAutoscaler
	// honorsManagedBy is true if the annotation ReplicasManagedBy makes the provider disregard replicas.
	honorsManagedBy bool
	// createsWithReplicas is true if that applies only after the group was created.
	createsWithReplicas bool
	// autoscalesByAnnotations is true if valid limits in the pool's annotations make it disregard replicas instead.
	autoscalesByAnnotations bool
	// omitsSection is true if the autoscaler is on only because that is the provider's default.
	omitsSection bool
}

// cloudAutoscaler says whether the cloud's own autoscaler sizes an instance group.
type cloudAutoscaler int

// The states are in ascending order of likelihood.
const (
	cloudAutoscalerOff cloudAutoscaler = iota
	// The autoscaler may be on if the provider is unknown, the switch is no boolean, or a patch writes it.
	cloudAutoscalerMaybe
	cloudAutoscalerOn
)

func groupOfPool(pool *model.Object, find Finder) instanceGroup {
	ref := referenceAt(pool.Find("spec", "template", "spec", "infrastructureRef"), pool.Namespace)
	return readGroup(provider.MachinePool(ref.Group, ref.Kind), find(ref), "spec")
}

// groupOfWorkerClass reads the infrastructure template of a worker class. It does not run the patches
// of the ClusterClass, so limits that a patch may overwrite are unknown.
func groupOfWorkerClass(class *model.Object, worker model.Value, find Finder) instanceGroup {
	ref := referenceAt(cmp.Or(worker.Find("infrastructure", "templateRef"), worker.Find("infrastructure", "ref")), class.Namespace)
	kind := provider.MachinePool(ref.Group, strings.TrimSuffix(ref.Kind, "Template"))
	group := readGroup(kind, find(ref), "spec", "template", "spec")

	for _, operation := range patchOperations(class, ref.Kind) {
		for _, fields := range kind.Scaling {
			if !mayWriteScaling(operation, fields, group) {
				continue
			}
			group.limits = Limits{}
			if fields.Autoscales != provider.AutoscalesNever {
				group.autoscaler = cloudAutoscalerMaybe
			}
		}
	}
	return group
}

func referenceAt(ref model.Value, namespace string) model.Reference {
	return model.Reference{GroupKind: model.RefKind(ref), Namespace: namespace, Name: ref.Find("name").Text()}
}

// readGroup reads an object, which is nil if the input lacks it.
func readGroup(kind *provider.Kind, o *model.Object, specPath ...string) instanceGroup {
	group := instanceGroup{
		honorsManagedBy:         !kind.IgnoresReplicasManagedBy,
		createsWithReplicas:     kind.CreatesWithReplicas,
		autoscalesByAnnotations: kind.AutoscalesByAnnotations,
	}
	if o == nil {
		return group
	}

	for _, fields := range kind.Scaling {
		sections := model.ValuesAt(o.Find(specPath...), fields.SectionPath())
		if len(sections) == 0 && fields.DefaultMax != 0 {
			group.omitsSection = true
			sections = []model.Value{{}}
		}
		for _, section := range sections {
			autoscaler := autoscalerIn(section, fields)
			group.autoscaler = max(group.autoscaler, autoscaler)

			// The limits of an autoscaler that is switched off bound nothing. Limits that belong to no
			// autoscaler always bound the replicas. The first maximum wins.
			limitsApply := autoscaler != cloudAutoscalerOff || fields.Autoscales == provider.AutoscalesNever
			if limitsApply && !group.limits.Max.Exists() {
				group.limits = Limits{Min: section.Find(fields.Min), Max: section.Find(fields.Max), Holder: o}
				if !group.limits.Max.Exists() && len(o.Placeholders) == 0 { // An unset variable may have been the maximum.
					group.limits.DefaultMax = fields.DefaultMax
				}
			}
		}
	}
	if !kind.Described() && group.autoscaler == cloudAutoscalerOn {
		group.autoscaler = cloudAutoscalerMaybe // the fields of an unknown provider are only guessed
	}
	return group
}

func autoscalerIn(section model.Value, fields provider.Scaling) cloudAutoscaler {
	enabled := fields.Autoscales == provider.AutoscalesAlways || fields.Autoscales == provider.AutoscalesUnlessDisabled
	if written := section.Find(fields.Switch); written.Exists() {
		var readable bool
		if enabled, readable = Bool(written); !readable {
			return cloudAutoscalerMaybe
		}
	}
	if enabled {
		return cloudAutoscalerOn
	}
	return cloudAutoscalerOff
}

// patchOperations lists the JSON patches that a ClusterClass has for the templates of one kind.
func patchOperations(class *model.Object, templateKind string) []model.Value {
	var operations []model.Value
	for _, definition := range model.ValuesAt(class.Value, []string{"spec", "patches", "*", "definitions", "*"}) {
		if definition.Find("selector", "kind").Text() == templateKind {
			operations = append(operations, definition.Find("jsonPatches").Items()...)
		}
	}
	return operations
}

// mayWriteScaling reports whether a JSON patch may change the maximum or the autoscaler of a template.
func mayWriteScaling(operation model.Value, fields provider.Scaling, template instanceGroup) bool {
	path := strings.Split(strings.TrimPrefix(operation.Find("path").Text(), "/"), "/")
	section := slices.Concat([]string{"spec", "template", "spec"}, fields.SectionPath())
	for i := range min(len(path), len(section)) {
		if section[i] != "*" && section[i] != path[i] {
			return false
		}
	}
	if len(path) > len(section) {
		field := path[len(section)]
		return field == fields.Max || field == fields.Switch
	}

	// The patch writes the whole section. That changes nothing if neither it nor the template has limits.
	return mayContainField(operation, fields.Max) || template.limits.hasMaximum()
}

// mayContainField reports whether the value that a JSON patch writes may have a field of this name.
func mayContainField(operation model.Value, name string) bool {
	if operation.Find("valueFrom", "variable").Exists() {
		return true
	}
	omitNothing := func(string, model.Value) bool { return false }
	wholeText := operation.Canonical(omitNothing)
	return strings.Contains(wholeText, name)
}
