package delivery

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func nodeClassExample(image string) model.Example {
	files := func(image string) string {
		return examplePool("prod-md-0", "prod") + "---\n" +
			model.ExampleObject("karpenter.k8s.aws/v1", "EC2NodeClass", "general", "spec:\n  amiSelectorTerms:\n  - alias: "+image+"\n")
	}
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml",
		Files: "-- new.yaml --\n" + files(image) + "-- base.yaml --\n" + files("al2023@v20250101"),
	}
}

var notCovered = model.Meta{
	ID: "rollout/not-covered", Severity: model.Warning,
	Title: "The change edits an object of another node manager, such as Karpenter",
	Why: "Karpenter, the Machine Config Operator, OpenShift's Machine API and cluster upgrades, Hive, Gardener, Crossplane, kOps, the clouds' own operators and the ClusterCurator of Advanced Cluster Management replace or restart nodes by their own rules. " +
		"The plugin does not know those rules, so its verdict says nothing about the nodes that these tools manage. " +
		"Under a gate, a change that may reach a running node gets the error rollout/not-known instead, and needs an approval. " +
		"The warning remains for a new pool or cluster, and if the base is the live cluster, from which these objects are not read.",
	Fix:    "Read the documentation of the tool that manages these nodes to find out which nodes the change replaces.",
	Source: "our own: a gate says what it leaves out",
	Fails:  nodeClassExample("al2023@v20250601"),
	Passes: nodeClassExample("al2023@v20250101"),
}

// NotCovered reports a changed object of a node manager that is not evaluated.
func NotCovered(o *model.Object, why string) model.Finding {
	f := notCovered.Finding(o.Kind + " " + o.Name + " is not evaluated: " + why)
	f.Object, f.Position = o.Ref(), o.At(o.Value)
	return *f
}
