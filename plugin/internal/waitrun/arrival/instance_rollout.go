package arrival

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// The cloud replaces the instances of a MachinePool, and the pool may look Healthy all the while:
//
//	10:00  Flux applies a new version to an EKS node group.
//	10:10  Half of the nodes are new. No object has changed since the edit.
//	10:20  The update ends, and the provider lists the new instances.
//
// A refused update can look the same as the first twenty minutes. So if `check` is certain that the pool
// rolls, its health counts only once the provider has reported an update, or no old instance is left.

// instanceState says what the polls so far have shown of a MachinePool's predicted rollout.
//
// Each poll before the sync sets instancesAreOld or instancesInEarlierUpdate. If there was no such poll, stateSince
// chooses the first state from timestamps. After the sync, observe makes these transitions:
//
//	From                               To                When
//	instancesAreOld, instancesUndated  instancesRolled   the provider reports an update, or no old instance is left
//	instancesMayBeNew                  instancesRolled   the same, or no instance was replaced for InstanceTimeout
//	instancesInEarlierUpdate           instancesRolled   the provider has reported no update for ProviderGracePeriod
//	any                                as before a sync  the pool gets another version, as from its topology
type instanceState int

const (
	instancesNotPolled instanceState = iota
	// instancesAreOld means that every instance of instanceRollout.before has to be replaced.
	instancesAreOld
	// instancesMayBeNew means that the instances changed between the sync and the first poll, so that an
	// unknown number of them is new already.
	instancesMayBeNew
	// instancesUndated means that later writes have hidden whether the pool has rolled since the sync.
	instancesUndated
	// instancesInEarlierUpdate means that the provider reported an update before the sync. The change's own update
	// follows that one, perhaps without a pause that a poll could see.
	instancesInEarlierUpdate
	// instancesRolled means that the rollout is over, or that the pool's health shows the rest of it.
	instancesRolled
)

// instanceRollout follows one MachinePool through its predicted rollout.
type instanceRollout struct {
	state instanceState
	// before is from the last poll before the sync, or else from the first poll. previous is from the latest.
	before, previous instanceRecord
	// quietSince is when an instance was last replaced or, in the state instancesInEarlierUpdate, when an update ended.
	quietSince time.Time
	// errorPredatesSync is true if the provider failed before the sync. If no poll was that early, it is true if
	// the provider still shows an error from that time, or has recovered since.
	errorPredatesSync bool
}

// rollsInstances reports whether the change is certain to roll an existing MachinePool.
func (p *Pool) rollsInstances() bool {
	return p.Kind == model.MachinePoolKind.Kind && p.rolls && p.Effect == Changed && !p.isOnlyUnblocked()
}

// awaitInstances returns a delay for a MachinePool whose predicted rollout has not shown itself. isFollowed is
// false if the pool has no such rollout, or if its health and the fixed times of package propagation decide alone.
func (p *poll) awaitInstances(ctx context.Context, pool *Pool, live propagation.Pool) (_ propagation.Delay, isFollowed bool) {
	if !pool.rollsInstances() {
		return propagation.Delay{}, false
	}

	r := &p.follower.progressOfPool(live).instances
	current := p.instanceRecordOf(live)
	// A second commit may set yet another instance type, and the old instances must still be replaced.
	isOvertaken := slices.ContainsFunc(pool.edits, func(e *edit) bool { return p.follower.progressOf(e).wasOvertakenButNotUndone() })
	if !isOvertaken && !p.hasEditWithStatus(pool, applied) { // The sync has not begun.
		*r = instanceRollout{state: current.stateBeforeChange(), before: current, previous: current, errorPredatesSync: current.fails}
		return propagation.Delay{}, false
	}
	if r.state == instancesNotPolled {
		*r = p.rolloutAtFirstPoll(pool, live, current)
	}
	r.observe(current, p.input.Now)

	mustRoll := p.mustRoll(pool, live) || (isOvertaken && hasNodesToRoll(live))
	switch {
	case !mustRoll, pool.rollsOnlyForVersion && pool.showsEditedVersion(live):
		return propagation.Delay{}, false
	case r.state == instancesUndated, pool.rollsUnreported(current): // Nothing can show the rollout, so the fixed times apply.
		return propagation.Delay{}, false
	case r.state == instancesRolled:
		return propagation.Delay{}, true
	}
	if why := p.whyNoRolloutIsExpected(ctx, pool, r, current); why != "" {
		p.note("%s: %s", displayName(live.Reference()), why)
		return propagation.Delay{}, false
	}
	return propagation.Delay{Stage: propagation.Underway, Object: live.Kind + "/" + live.Name, Reason: "RolloutNotConfirmed", Message: r.describe(live)}, true
}

// whyNoRolloutIsExpected says why the cloud may do nothing although `check` predicts a rollout, or returns "".
func (p *poll) whyNoRolloutIsExpected(ctx context.Context, pool *Pool, r *instanceRollout, current instanceRecord) string {
	switch {
	case pool.recordsAutomaticUpgrade(r.before):
		return "AKS has already upgraded the cluster to " + r.before.autoUpgradeVersion + ", so wait expects no further rollout"
	case pool.rollsOnlyForFirstValues && current.hasUpdateCondition(): // Without that condition, a real update would pass unseen.
		return "the pool may already have the value that the change adds, so wait expects a rollout only if the provider reports one"
	case p.revertsUpdateThatNeverBegan(ctx, pool, r):
		return "the change takes back an update that does not seem to have begun, so wait expects no rollout"
	}
	return ""
}

// rolloutAtFirstPoll is for a command that started after the sync. Only timestamps show what has happened since.
func (p *poll) rolloutAtFirstPoll(pool *Pool, live propagation.Pool, current instanceRecord) instanceRollout {
	earliest, latest := p.arrivalAtPool(pool, live)
	// Without an update condition, an autoscaler's instance from before the sync would pass for the rollout.
	if current.hasUpdateCondition() && pool.restoresReplicas(live) && !p.follower.history.Dirty && !p.commitTime().IsZero() {
		earliest = slices.MinFunc([]time.Time{earliest, p.commitTime()}, time.Time.Compare)
	}
	showsVersion := pool.showsEditedVersion(live)
	r := instanceRollout{
		state: current.stateSince(latest, showsVersion), before: current, previous: current,
		quietSince:        slices.MinFunc([]time.Time{current.listedAt, p.input.Now}, time.Time.Compare),
		errorPredatesSync: (current.fails && current.failsSince.Before(earliest)) || !current.readyAt.Before(earliest),
	}
	if r.state == instancesAreOld && current.stateSince(earliest, showsVersion) != instancesAreOld {
		r.state = instancesUndated
	}
	if r.state == instancesMayBeNew || r.state == instancesUndated {
		p.note("%s: it is unknown which instances are older than the change, because this command started after the sync", displayName(live.Reference()))
	}
	return r
}

// stateBeforeChange is the state of a pool whose instances the change has not reached.
func (r instanceRecord) stateBeforeChange() instanceState {
	if r.isUpdating {
		return instancesInEarlierUpdate
	}
	return instancesAreOld
}

// stateSince says what the timestamps of one poll show of a rollout that a sync has caused. The first arm that
// matches wins: an update condition says more than the list of instances, which an autoscaler changes too.
func (r instanceRecord) stateSince(synced time.Time, showsVersion bool) instanceState {
	blocks := provider.BlocksDuringUpdate(r.group.Kind)
	switch {
	case r.hasUpdateCondition() && !r.updatedAt.Before(synced): // Azure, GKE or ROSA has begun or ended an update.
		return instancesRolled
	case r.hasUpdateCondition(): // They have not, so only scaling has changed the instances.
		return r.stateBeforeChange()
	case r.listedAt.Before(synced): // EKS or a scaling group of AWS has listed nothing new.
		return instancesAreOld
	case blocks && r.listedAt.Sub(synced) < propagation.ProviderGracePeriod: // EKS wrote the list when it began the update.
		return instancesAreOld
	case blocks && r.fails: // EKS wrote it with an error, and may still be updating, or roll the update back.
		return instancesAreOld
	case blocks, showsVersion: // EKS wrote it when the update ended, or the kubelets show the rest.
		return instancesRolled
	case r.listedAt.Sub(synced) >= propagation.LongestRefresh(len(r.instances)): // An autoscaler has overwritten a scaling group's time.
		return instancesUndated
	}
	return instancesMayBeNew // A scaling group is in its instance refresh, or has just finished it.
}

// arrivalAtPool returns the earliest and the latest time at which the change can have reached a MachinePool.
func (p *poll) arrivalAtPool(pool *Pool, live propagation.Pool) (earliest, latest time.Time) {
	earliest, latest = p.earliestArrival(pool), p.latestArrival(pool)

	// A topology passes a version on only after its control plane has it, which may be long after the sync.
	_, editsVersion := pool.versionEdit()
	passedOn := conditions.FieldEditedAt(live.Object, "spec", "template", "spec", "version")
	switch {
	case !editsVersion || !pool.inTopology() || passedOn.Before(latest):
		return earliest, latest
	case len(p.follower.history.Later) > 0: // A later commit may have overwritten the time.
		return earliest, passedOn
	}
	return passedOn, passedOn
}

// latestArrival returns the latest time at which one of a pool's edits can have been applied.
func (p *poll) latestArrival(pool *Pool) time.Time {
	times := []time.Time{p.earliestArrival(pool)}
	for _, e := range pool.edits {
		if progress := p.follower.progressOf(e); progress.status == applied {
			for _, f := range e.fields { // Nobody owns a removed field.
				times = append(times, cmp.Or(f.lastWritten(progress.lastSeen.live), lastApplyTime(progress.lastSeen.live)))
			}
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// observe moves the state on after a poll that followed the sync.
func (r *instanceRollout) observe(current instanceRecord, now time.Time) {
	if current.version != r.previous.version {
		// A topology passes a version on only after its control plane has it, so earlier signs had other causes.
		r.state, r.before = r.previous.stateBeforeChange(), r.previous
	}
	old := current.countAlsoIn(r.before)
	if old < r.previous.countAlsoIn(r.before) {
		r.quietSince = timestamps.Latest(now, current.listedAt) // The provider may have written while the poll was reading.
	}
	wasUpdating := r.previous.isUpdating
	r.previous = current

	if r.state == instancesInEarlierUpdate {
		if wasUpdating {
			r.quietSince = timestamps.Latest(now, current.updatedAt)
		}
		if !current.isUpdating && now.Sub(r.quietSince) >= propagation.ProviderGracePeriod {
			r.state = instancesRolled
		}
		return
	}

	reportsUpdate := current.isUpdating || current.updatedAt.After(r.before.updatedAt)
	allAreNew := old == 0 && len(current.instances) > 0
	hasSettled := r.state == instancesMayBeNew && now.Sub(r.quietSince) >= propagation.InstanceTimeout
	if reportsUpdate || allAreNew || hasSettled {
		r.state = instancesRolled
	}
}

// showsEditedVersion reports whether the change edits the pool's version, and the pool's health shows which
// machines have it.
func (p *Pool) showsEditedVersion(live propagation.Pool) bool {
	_, editsVersion := p.versionEdit()
	return editsVersion && !live.MayUpgradeUnseen
}

// recordsAutomaticUpgrade reports whether the pool rolls only for a version that AKS had reached before the change.
// The provider gives a pool the higher of the two versions, so it sends no update.
func (p *Pool) recordsAutomaticUpgrade(before instanceRecord) bool {
	f, editsVersion := p.versionEdit()
	wanted, reached := version.ParseOrZero(f.new.Text()), version.ParseOrZero(before.autoUpgradeVersion)
	return editsVersion && p.rollsOnlyForVersion && !wanted.IsZero() && !reached.IsZero() && !version.Newer(wanted, reached, version.CoreOnly)
}

// restoresReplicas reports whether the manifest sets replicas that an autoscaler changes. Each sync then restores
// them, which renews the time of all the manifest's fields in managedFields.
func (p *Pool) restoresReplicas(live propagation.Pool) bool {
	setsReplicas := func(manifest *model.Object) bool { return poolspec.SizeOf(manifest).Replicas.Exists() }
	return poolspec.SizeOf(live.Object).Autoscaled() && slices.ContainsFunc(p.manifests, setsReplicas)
}

// rollsUnreported reports whether the cloud rolls the pool for an edit of its control plane, such as a new network
// mode of AKS. The pool's provider takes no part in that, and the instances may keep their names.
func (p *Pool) rollsUnreported(current instanceRecord) bool {
	editsPool := func(e *edit) bool { return e.ref == p.Definition || e.ref == current.group }
	mayEditPool := p.inTopology() || slices.ContainsFunc(p.edits, editsPool) // A topology passes on the edits of its class.
	return current.hasUpdateCondition() && !mayEditPool
}

// describe says what the command waits for, and where to look if that does not happen.
func (r *instanceRollout) describe(live propagation.Pool) string {
	current := r.previous
	old := fmt.Sprintf("%d of %d instances", current.countAlsoIn(r.before), len(current.instances))
	whereToLook := "if this lasts, look at the pool in the cloud, the provider's log, and the Events: " +
		shell.Command("kubectl describe %s %s -n %s", strings.ToLower(current.group.Kind), current.group.Name, current.group.Namespace) + model.ContextFlag(live.Object)

	switch {
	case r.state == instancesMayBeNew:
		return fmt.Sprintf("up to %s may still be replaced, and no status tells whether the rollout has finished; waiting up to %s for the next one", old, propagation.InstanceTimeout)
	case r.state == instancesInEarlierUpdate:
		return fmt.Sprintf("an earlier update was running when the change arrived; waiting until the provider has reported no update for %s", propagation.ProviderGracePeriod)
	case current.hasUpdateCondition():
		return "the change rolls this pool, but the provider reports no update, and no status tells a finished update from a refused one; " + whereToLook
	case provider.BlocksDuringUpdate(current.group.Kind):
		return old + " are from before the change, and the provider shows no progress until the update has finished; " + whereToLook
	}
	return old + " are from before the change, and no status tells whether the update is running, finished or refused; " + whereToLook
}
