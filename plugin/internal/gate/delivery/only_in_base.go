package delivery

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var onlyInBase = model.Meta{
	ID: "rollout/only-in-base", Severity: model.Error, Assumes: model.AssumesNothing, NeedsBase: true,
	Title:  "A pool exists only in the base",
	Why:    "With --base FILE, you may be checking only some of your manifests, so a pool that is missing from them may stay in the cluster. But if the manifests are complete and you apply them with pruning, the pool and its machines are deleted. A gate cannot tell which is the case, unless you say so. The same holds for a HostedCluster, and for an object of another node manager, such as Karpenter or Hive.",
	Fix:    "Pass --prune if a missing pool is deleted, and --prune=false if it stays. In the KRM function, set `prune: true` or `prune: false`.",
	Source: "our own: a gate says what it assumes",
	Fails:  renamedPoolExample("prod-md-1"),
	Passes: renamedPoolExample("prod-md-0"),
}

func renamedPoolExample(name string) model.Example {
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml --no-rollout",
		Files: "-- new.yaml --\n" + examplePool(name, "prod") + "-- base.yaml --\n" + examplePool("prod-md-0", "prod"),
	}
}

// OnlyInBase reports a pool that the input lacks, if the user has not said what happens to it.
func OnlyInBase(o *model.Object) model.Finding {
	return missingPoolFinding(o, ", so it is unknown whether it is deleted")
}

// KeptInBase warns of a pool that the input lacks, and that is assumed to stay.
func KeptInBase(o *model.Object) model.Finding {
	f := missingPoolFinding(o, "; `check` assumed that it stays in the cluster")
	f.Severity = model.Warning
	f.Fix = &model.Fix{Description: "if you apply these manifests with pruning, turn on --prune, or `prune` in the KRM function"}
	return f
}

func missingPoolFinding(o *model.Object, consequence string) model.Finding {
	f := onlyInBase.Finding(o.Kind + " " + o.Name + " is in the base (the state before the change) but not in the new manifests" + consequence)
	f.Object, f.Position = o.Ref(), o.At(o.Value)
	return *f
}
