package approve

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// approvalPlan lists the approvals that a run writes, and those that it leaves as they are.
type approvalPlan struct {
	toWrite, alreadyApproved []approvalRecord
	// keptWindows are those of toWrite that have taken over the window of an earlier approval.
	keptWindows []approval.Entry
}

// plan decides which approvals to write. It changes no file.
func (o *approveOptions) plan(run *gateRun) (approvalPlan, error) {
	switch {
	case o.removeExpired:
		return approvalPlan{}, nil
	case o.hasDigestArgs():
		records, err := o.recordsFromDigests()
		return approvalPlan{toWrite: records}, err
	}
	return o.planFromChange(run)
}

// planFromChange plans every approval that the change needs, or only those that the arguments name. A
// valid approval is kept, and a pool with a permission gets none, unless the user names it or gives a maintenance window.
func (o *approveOptions) planFromChange(run *gateRun) (approvalPlan, error) {
	allNeeded := run.releases.addNeededInCI(lists.FlatMap(run.managementClusters, neededApprovals))
	selectors := lists.Map(selectorsOf(o.subjectNames(run), allNeeded), run.releases.widen)

	// The command of a report names releases only to say that CI could not download them.
	narrowing := lists.Filter(selectors, func(by selector) bool { return !run.releases.isNamedBy(by) })
	if len(selectors) > 1 && len(narrowing) == 1 && narrowing[0].text == checkrun.EverythingElse {
		selectors = nil
	}

	plan := o.planPredictions(run, selectors)
	for _, inCluster := range lists.GroupBy(allNeeded, func(n neededApproval) *model.Snapshot { return n.desired }) {
		desired := inCluster[0].desired
		namespaces := namespacesInUse(desired)
		for _, needed := range inCluster {
			isNamed := slices.ContainsFunc(selectors, func(by selector) bool { return by.selects(needed) })
			userWantsRewrite := isNamed || o.hasWindow()
			if len(selectors) > 0 && !isNamed || needed.hasPermission && !needed.isApproved() && !userWantsRewrite {
				continue
			}
			if problem := whyNotInDir(needed, o.dir); problem != "" {
				o.warn("Left out " + needed.ID + ": " + problem + ".")
				continue
			}

			record := newRecord(run, desired, needed, namespaces)
			if needed.isApproved() && !userWantsRewrite {
				record.Reason = needed.existing.Reason
				plan.alreadyApproved = append(plan.alreadyApproved, record)
			} else {
				plan.toWrite = append(plan.toWrite, record)
			}
		}
	}
	for _, management := range run.managementClusters {
		for _, unreadable := range management.Change.Unseen {
			o.warn("Cannot be approved: " + run.Mask(unreadable.Message))
		}
	}

	// A new Cluster rolls nothing, but may have an error to accept.
	ofRollouts := lists.Filter(selectors, func(by selector) bool { return !slices.ContainsFunc(run.predictions, run.acceptedBy(by)) })
	return plan, requireMatches(ofRollouts, allNeeded, run.predictions)
}

// subjectNames returns the arguments that do not name a rule.
func (o *approveOptions) subjectNames(run *gateRun) []string {
	return lists.Filter(o.pools, func(arg string) bool { return !run.namedRules[arg] })
}

// neededApproval is a pool that the change may roll or delete. It can also be a HelmRelease or the like
// that the change edits and that cannot be rendered; pool and deliveredBy are then empty.
type neededApproval struct {
	approval.Subject
	existing gate.Approval
	pool     poolname.Pool
	// desired has the objects of its management cluster after the change.
	desired *model.Snapshot
	// followsFromRelease is true for an object whose effect is unknown only without the named releases.
	followsFromRelease bool
	// deliveredBy names what applies the pool, such as an Argo CD Application: first after the change,
	// then before it.
	deliveredBy []string
	// inherited are the sources that the entry takes over from the merged one.
	inherited []approval.Source
	// deletedCluster names the Cluster that goes with a deleted control plane, as "namespace/name".
	deletedCluster string
	// pace is a text such as ", all at once", or "".
	pace string
	// hasPermission is true if an entry of the setting ignore lets the change of the pool pass.
	hasPermission bool
}

func (s neededApproval) isApproved() bool { return s.existing.Reason != "" }

// neededApprovals lists what needs an approval in one management cluster. The Matcher has the evaluated change
// for that cluster, and finds the approvals that are already stored.
func neededApprovals(management *approval.Matcher) []neededApproval {
	permitted := lists.Set(lists.Map(management.Change.PoolsWithPermission(), nameOf))
	var out []neededApproval
	for _, r := range lists.Filter(management.Change.Rollouts, gate.NeedsApproval) {
		out = append(out, neededApproval{
			Subject:       management.PoolSubject(r),
			existing:      management.Change.Approval(r),
			desired:       management.Change.New,
			pool:          nameOf(r),
			deliveredBy:   management.DefiningUnits(r),
			inherited:     management.InheritedSources(r),
			pace:          rollout.PaceSuffixOf(r),
			hasPermission: permitted[nameOf(r)],
		})
		if r.WithCluster {
			out[len(out)-1].deletedCluster = r.Namespace + "/" + r.Cluster
		}
	}
	for _, unrendered := range management.Change.Units {
		out = append(out, neededApproval{
			Subject: management.UnitSubject(unrendered), existing: management.Change.UnitApproval(unrendered), desired: management.Change.New,
		})
	}
	return out
}

func nameOf(r rollout.Rollout) poolname.Pool {
	return poolname.Pool{Kind: r.Kind, Namespace: r.Namespace, Cluster: r.Cluster, Name: r.Name, Entry: r.Pool}
}

// newRecord chooses where an approval is stored. Approvals are entries of ConfigMap manifests, with one
// ConfigMap for all pools of a Cluster.
func newRecord(run *gateRun, desired *model.Snapshot, needed neededApproval, namespaceInUse map[string]bool) approvalRecord {
	record := approvalRecord{Entry: needed.Entry(), configMapName: approval.ManifestName(needed.Target, needed.Namespace, needed.Owner)}
	record.subject = needed.Subject
	record.namedAfter = needed.Namespace + "/" + needed.Owner
	record.Sources = append(record.Sources, needed.inherited...)
	record.deletedCluster, record.deliveredBy, record.pace = needed.deletedCluster, needed.deliveredBy, needed.pace
	if len(needed.deliveredBy) > 0 {
		// The preflight Job of an Argo CD Application needs the approval in a folder that this Application applies.
		applier := needed.deliveredBy[0]
		record.deliveredDir = deliveredDir(run, desired, applier, record.fileName())
		record.assumedHook = run.preflights.assumedHookFor(applier, run.Policy)
	}
	// Put the approval into the pool's namespace, unless the change may delete that namespace.
	poolRemains := needed.Action == approval.Replace
	if poolRemains || namespaceInUse[needed.Namespace] {
		record.namespace = needed.Namespace
	}
	return record
}

// namespacesInUse returns the namespaces that have objects other than approvals.
func namespacesInUse(objects *model.Snapshot) map[string]bool {
	inUse := map[string]bool{}
	for _, obj := range objects.All() {
		if !approval.IsManifest(obj) {
			inUse[obj.Namespace] = true
		}
	}
	return inUse
}

// requireMatches fails if an argument selects nothing, as after a typo.
func requireMatches(selectors []selector, needed []neededApproval, predictions []evaluate.Prediction) error {
	for _, by := range selectors {
		if !slices.ContainsFunc(needed, by.selects) {
			if rule, isRule := catalog.Lookup(by.text); isRule {
				return unusedRuleError(rule, predictions)
			}
			ids := lists.Map(needed, func(n neededApproval) string { return n.ID })
			return fmt.Errorf("%q names nothing that this change rolls; the change needs approval for: %s", by.text, cmp.Or(lists.JoinAtMost(ids, cli.DefaultLimit), "nothing"))
		}
	}
	return nil
}

// failsDespiteApproval leaves out the findings about windows, because they are about the approvals before this run.
func failsDespiteApproval(f *model.Finding) bool {
	return f.Severity == model.Error && f.Suppressed == nil && !gate.Approvable(f.Rule) && f.Rule != delivery.WindowNotOpenID
}

// recordsFromDigests reads the arguments POOL@DIGEST, which the user has copied from the log of the
// preflight Job that blocked a Flux or Argo CD sync.
func (o *approveOptions) recordsFromDigests() ([]approvalRecord, error) {
	var records []approvalRecord
	for _, arg := range o.pools {
		subject, digest, _ := strings.Cut(arg, "@")
		e := approval.EntryFromDigest(subject, digest, o.reason)
		if err := e.Validate(); err != nil {
			return nil, fmt.Errorf("%q is not POOL@DIGEST as a preflight Job prints it: %w", arg, err)
		}
		parts := strings.Split(subject, "/")
		namespace, owner := parts[1], parts[2] // The kind comes first.
		if name, isPrediction := approval.ObjectOfPrediction(subject); isPrediction {
			e.Action, owner = approval.Accept, name
		}
		const unknownManagementCluster = ""
		records = append(records, approvalRecord{Entry: e, namespace: namespace, configMapName: approval.ManifestName(unknownManagementCluster, namespace, owner)})
	}
	return records, nil
}

// planMoveToDir moves existing approvals to --dir, with their reasons and windows. A preflight asks for
// that if the approvals are not among the manifests that it sees.
func planMoveToDir(approved []approvalRecord, store *approvalStore) approvalPlan {
	var plan approvalPlan
	for _, r := range approved {
		old, found := store.findReplaced(r)
		if !found || filepath.Dir(workdir.RelativePath(old.Position.File)) == store.dir {
			plan.alreadyApproved = append(plan.alreadyApproved, r)
			continue
		}
		r.Reason, r.NotBefore, r.Until = old.Reason, old.NotBefore, old.Until
		r.staysUnmarked = !old.HasMarker()
		plan.toWrite = append(plan.toWrite, r)
	}
	return plan
}
