package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var topologyAdded = Rule{Meta: model.Meta{
	ID: "topology/added-to-existing", Severity: model.Error, Assumes: model.AssumesState, RefusedBy: model.RefusedByTopology, NeedsBase: true,
	Title: "spec.topology is added to an existing Cluster",
	Why: "Cluster API's webhook refuses to add spec.topology to a Cluster that was created without a ClusterClass. " +
		"If the Cluster has the annotation " + skipClassAnnotation + ", the webhook accepts the update, but does not check the Kubernetes version in the new topology.",
	Fix: "Create a new Cluster with spec.topology. " +
		"To convert the existing Cluster instead, add the annotation " + skipClassAnnotation + ", and compare spec.topology.version with the running versions yourself.",
	Source: "webhook of Cluster API",
	Fails:  example(sampleArgs, []string{cluster("v1.32.1", "md-0").manifest()}, clusterWithoutTopology),
	Passes: updateExample(cluster("v1.32.1", "md-0"), cluster("v1.31.4", "md-0")),
}, Check: func(c *Change, out *model.Sink) {
	if !c.topologyAdded {
		return
	}
	f := c.newFinding(c.New.topology, "spec.topology cannot be added to an existing Cluster")
	if _, ok := c.New.annotation(skipClassAnnotation); ok {
		f = c.newFinding(c.New.topology, "the annotation %s lets you add spec.topology to an existing Cluster, but Cluster API then skips all version checks", skipClassAnnotation)
		f.Severity = model.Warning
		out.Skip(c.newNote(stabilityNoteID, "compare spec.topology.version with the versions of the running control plane and pools yourself",
			"the Cluster had no spec.topology before the change, so there is no old version to compare the new version with"))
	}
	out.Report(f)
}}
