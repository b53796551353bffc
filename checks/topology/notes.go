package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A note tells the user that a check lacked input, and how to supply it. Most ask for more objects in
// --base, the state before the change. These are the ids of the notes.
const (
	controlPlaneNoteID   = "control-plane-version"
	workerVersionsNoteID = "running-worker-version"
	stabilityNoteID      = "cluster-stability"
	kubeletsNoteID       = "machine-pool-kubelets"
	classNoteID          = "class-kubernetes-versions"
	planExtensionNoteID  = "upgrade-plan-extension"
	featureGateNoteID    = "feature-gate-state"
	crdSchemaNoteID      = "crd-serves-pin"
	bootstrapKindNoteID  = "bootstrap-kind"
	baseNotLiveNoteID    = "persisted-is-live"
)

func (c *Change) newNote(id, advice, format string, args ...any) model.NotEvaluated {
	text := fmt.Sprintf(format, args...)
	if denied := c.inventory.readErrors(id); denied != "" {
		text += " (" + denied + ")"
	}
	return model.NotEvaluated{ID: id, Because: text, How: advice, Object: c.New.Ref()}
}

// readErrors describes the failures to list objects in the cluster, such as denied access, that explain
// the note with the given id.
func (inv *inventory) readErrors(id string) string {
	if inv.base == nil {
		return ""
	}
	return abbreviateReasons(lists.FilterMap(inv.base.Problems(), func(p model.Problem) (string, bool) {
		return p.Message, p.Kind.Kind != "" && noteConcernsKind(id, p.Kind)
	}))
}

func noteConcernsKind(id string, gk model.GroupKind) bool {
	worker := gk == workerGroupKinds[MachineDeployment] || gk == workerGroupKinds[MachinePool]
	switch id {
	case controlPlaneNoteID:
		return isControlPlaneKind(gk)
	case workerVersionsNoteID:
		return worker
	case stabilityNoteID:
		return worker || gk == model.MachineKind || isControlPlaneKind(gk)
	case classNoteID:
		return gk == model.ClusterClassKind
	case crdSchemaNoteID:
		return gk == model.CRDKind
	}
	return false
}

func (c *Change) missingControlPlaneNote() model.NotEvaluated {
	return c.newNote(controlPlaneNoteID, "add the control plane object to --base, or use --base live",
		"the control plane object is not in the base, so it is assumed to run the Cluster's current version. If it runs another version, Cluster API refuses to change the version of the Cluster or of a pinned pool")
}

func (c *Change) missingClassNote() model.NotEvaluated {
	return c.newNote(classNoteID, "add the ClusterClass to --filename or --base, or use --base live",
		"ClusterClass %s was not found. If it lists kubernetesVersions, Cluster API refuses any version that is not in the list", c.New.class)
}

func (c *Change) planExtensionNote() model.NotEvaluated {
	return c.newNote(planExtensionNoteID, "check which upgrade steps your GenerateUpgradePlan extension returns for this change",
		"ClusterClass %s lets a runtime extension choose the steps of an upgrade, so the steps are unknown", c.New.class)
}

func (c *Change) unknownGateNote() model.NotEvaluated {
	return model.NotEvaluated{
		ID: featureGateNoteID, How: "pass --feature-gates " + PinningGate + "=true or =false, as in your Cluster API controllers",
		Because: "it is unknown whether the feature gate " + PinningGate + " is on in your Cluster API controllers. While it is off, Cluster API refuses any edit of a pool's pinned version",
	}
}

// noteInvalidOldVersions adds a note if the old Cluster has an invalid topology version or pinned
// version. Unresolved variables are reported elsewhere.
func (c *Change) noteInvalidOldVersions(out *model.Sink) {
	invalid := lists.Map(c.poolNames(func(p *Pool) bool { return p.Old != nil && p.Old.pin.isMalformed() }),
		func(pool string) string { return "the pinned version of " + pool })
	if c.Old != nil && !c.Old.version.isValid() && !c.Old.version.isPlaceholder {
		invalid = append([]string{"spec.topology.version"}, invalid...)
	}
	if len(invalid) > 0 {
		note := c.newNote(baseNotLiveNoteID, "correct the base, or use --base live",
			"%s in the base is not a valid version, so it cannot be compared with the new version", abbreviateNames(invalid))
		note.InvalidBase = true
		out.Skip(note)
	}
}

func (c *Change) manifestBaseNote() model.NotEvaluated {
	return c.newNote(baseNotLiveNoteID, "use --base live, or pass objects that you saved from the management cluster to --base",
		"the state before the change (the base) is a manifest without status, so the real cluster is assumed to match that manifest")
}

// noteMissingWorkersIfNeeded adds a note if the base may lack the object of a relevant pool.
func (c *Change) noteMissingWorkersIfNeeded(out *model.Sink, isRelevant func(*Pool) bool) {
	if slices.ContainsFunc(c.Pools, func(p *Pool) bool { return isRelevant(p) && c.isWorkerUnknown(p) }) {
		c.noteMissingWorkers(out)
	}
}

// isWorkerUnknown reports whether a pool's object may exist although the base lacks it.
func (c *Change) isWorkerUnknown(p *Pool) bool {
	return p.Old != nil && !c.baseHasAll(workerGroupKinds[p.Lane])
}

func (c *Change) noteMissingWorkers(out *model.Sink) {
	if pools := c.poolNames(c.isWorkerUnknown); len(pools) > 0 {
		out.Skip(c.newNote(workerVersionsNoteID, "add the MachineDeployments and MachinePools of the cluster to --base, or use --base live",
			"the running version of these pools is unknown: %s", abbreviateNames(pools)))
	}
}

func (c *Change) noteMissingControlPlane(out *model.Sink) {
	if !c.isCreate() && !c.controlPlane.canCheckStability() {
		out.Skip(c.missingControlPlaneNote())
	}
}

func (c *Change) noteMissingClass(out *model.Sink) {
	if c.class != nil {
		return
	}
	// An update is refused anyway if its class is known not to exist.
	refused := c.isClassMissing() && !c.isCreate()
	if !refused && c.Kind != Unchanged {
		out.Skip(c.missingClassNote())
	}
}

// notesAffectPlan reports whether the input that the notes ask for could change the plan.
func (c *Change) notesAffectPlan(notes []model.NotEvaluated) bool {
	hasUpgrade := len(c.plan.Steps) > 0 || c.whyStepsUnknown() != ""
	return hasUpgrade && slices.ContainsFunc(notes, func(n model.NotEvaluated) bool { return n.ID != bootstrapKindNoteID })
}

// noteUnknownStability adds a note if an upgrade in progress cannot be ruled out.
func (c *Change) noteUnknownStability(out *model.Sink) {
	if missing := strings.Join(c.stability.missingInput, ", "); missing != "" {
		out.Skip(c.newNote(stabilityNoteID, "add "+missing+" to --base, or use --base live",
			"without %s, it is unknown whether an upgrade is still in progress. During an upgrade, Cluster API refuses to change the version of the Cluster or of a pinned pool", missing))
	}
}

func (c *Change) noteMissingKubelets(out *model.Sink) {
	if len(c.stability.poolsWithUnknownNodes) > 0 {
		out.Skip(c.newNote(kubeletsNoteID, "save the Nodes of the workload cluster with kubectl get nodes -o yaml, and add the file to --base",
			"the kubelet versions of %s are unknown. Cluster API refuses a version change while any kubelet has not finished the previous upgrade", abbreviateNames(c.stability.poolsWithUnknownNodes)))
	}
}
