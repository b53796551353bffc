package delivery

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func machineTemplate(name string) string {
	return model.ExampleObject(wellknown.InfrastructureV1Beta2, "DockerMachineTemplate", name, "spec:\n  template:\n    spec: {}\n")
}

// templateRefExample adds the template prod-2, and makes the pool refer to the given name.
func templateRefExample(name string) model.Example {
	return model.Example{
		Args: "check -f new.yaml --base base.yaml",
		Files: "-- new.yaml --\n" + examplePool("prod-md-0", name) + "---\n" + machineTemplate("prod-2") +
			"-- base.yaml --\n" + examplePool("prod-md-0", "prod-1") + "---\n" + machineTemplate("prod-1"),
	}
}

var missingTemplate = model.Meta{
	ID: "rollout/missing-template", Severity: model.Warning, Assumes: model.AssumesState,
	Title: "A pool, control plane or ClusterClass names a template that does not exist",
	Why: "The API server does not check that a referenced template exists, so it accepts the change. Running machines stay, but without the template the pool cannot roll, scale up or replace an unhealthy machine. " +
		"If the checked manifests contain none of the templates that an object refers to, the rule assumes that you apply the templates separately, and does not report a new reference. " +
		"However, a gate that compares git revisions fails if the repository had the template that the reference named before. " +
		"To move templates to another repository, approve the error by the name of this rule.",
	Fix:    "Correct the reference, or add the template. Delete a template only when no object refers to it any more.",
	Source: "the MachineDeployment, control plane and ClusterClass controllers of Cluster API",
	Fails:  templateRefExample("prod-02"),
	Passes: templateRefExample("prod-2"),
}

// Absence says why a reference does not resolve, and how certain that is.
type Absence int

// The absences.
const (
	// NotInInput is for an object that may reach the cluster in another way.
	NotInInput Absence = iota
	// NotInRepository is for an object that a git revision lacks, although the base revision had the object
	// that the reference named before.
	NotInRepository
	// NotInCluster is for an object that the input and the cluster both lack.
	NotInCluster
	// MayBePruned is for an object that leaves the input, and may stay in the cluster or come back.
	MayBePruned
	// Pruned is for an object that the change deletes.
	Pruned
	// Unpruned is for an object that the change would delete, but that Argo CD keeps if it has an owner.
	Unpruned
)

// Unresolved is a reference to an object that is missing after the change.
type Unresolved struct {
	// From is the object that has the reference.
	From    *model.Object
	Part    kinds.Part
	Absence Absence
	// Removed is the missing object as the base had it, and Similar a new one that may be meant. Both may be nil.
	Removed, Similar *model.Object
}

// MissingTemplate returns the finding for an unresolved reference.
func MissingTemplate(u Unresolved) model.Finding {
	f := missingTemplate.Finding(u.message())
	if u.Absence == Pruned || u.Absence == Unpruned || u.Absence == NotInCluster || u.Absence == NotInRepository {
		f.Severity = model.Error
	}
	f.Fix = cmp.Or(u.adviceForMove(), f.Fix)

	name := u.Part.At.Get("name")
	f.Object = u.From.Ref()
	f.Field = name.Path()
	f.Position = u.From.At(name)

	if u.Removed != nil {
		f.Related = append(f.Related, related(u.Removed, "is removed"))
	}
	if u.Similar != nil {
		f.Related = append(f.Related, related(u.Similar, "is new, and no object refers to it"))
	}
	return *f
}

// adviceForMove returns advice that also serves a team which moves its templates to another repository. It
// is nil if the rule's general advice suffices.
func (u Unresolved) adviceForMove() *model.Fix {
	switch u.Absence {
	case NotInRepository:
		return &model.Fix{Description: "correct the name, or add the " + u.Part.Kind + " to git and to its kustomization.yaml, if there is one, unless you now apply it from another repository"}
	case Pruned, Unpruned:
		return &model.Fix{Description: "correct the reference, or restore the " + u.Part.Kind + ". " +
			"To move it to another repository, first switch off pruning for it, and remove its manifest only after that commit has synced"}
	default:
		return nil
	}
}

func (u Unresolved) message() string {
	from := u.From.Kind + " " + u.From.Name
	part := u.Part.Kind + " " + u.Part.Name

	var text string
	switch u.Absence {
	case Pruned:
		text = "the change deletes " + part + ", which " + from + " still refers to, so " + u.effect()
	case MayBePruned, Unpruned:
		text = "the change removes " + part + ", which " + from + " still refers to; once the " + u.Part.Kind + " is deleted from the cluster, " + u.effect()
	case NotInCluster:
		text = from + " refers to " + part + ", which is in neither the input nor the cluster, so " + u.effect()
	case NotInInput, NotInRepository:
		text = from + " refers to " + part + ", which is not in the input; unless that object exists in the cluster, " + u.effect()
	}

	if u.Similar != nil {
		text += " (did you mean " + u.describeSimilar() + "?)"
	}
	return text
}

func (u Unresolved) effect() string {
	switch kinds.RoleOf(u.From.GroupKind()) {
	case kinds.Class:
		return "the Clusters of this ClusterClass cannot be reconciled"
	case kinds.Cluster:
		return "the Cluster cannot be provisioned"
	}
	return "no new machine can be created"
}

// describeSimilar names the similar object by what distinguishes it from the missing one.
func (u Unresolved) describeSimilar() string {
	o := u.Similar
	switch {
	case o.Namespace != u.Part.Namespace:
		return "the " + o.Kind + " in namespace " + o.Namespace
	case o.Group() != u.Part.Group:
		return o.Kind + " " + o.Name + " of " + o.Group()
	}
	return o.Kind + " " + o.Name
}

func related(o *model.Object, message string) model.Related {
	return model.Related{Subject: o.Kind + "/" + o.Name, Position: o.At(o.Get("metadata", "name")), Message: message}
}
