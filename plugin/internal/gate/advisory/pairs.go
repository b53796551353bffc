package advisory

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An installation is an object that decides how a controller runs. The object before a change need not
// have the name or kind of the one after it. The HyperShift operator, for example, may be:
//
//   - a Deployment;
//   - a Job that runs the installer, and so generates that Deployment (InstallJob);
//   - installed by an add-on, which ConfigMaps give flags (InstallFlags) or images (ImageOverrides). For
//     these two, IsAddOnSetting is true.
//
// So the input may have a Job where the live base has only the Deployment. This file finds what to compare.

// pair is the installation of one controller before and after a change.
type pair struct {
	old, desired *install.Installation
	// settings are those with which the controller runs after the change.
	settings map[string]install.Setting
	// configMaps are those from which both installations take variables.
	configMaps []model.Reference
	// assumesDefaults is true if old is not from the base, but has the installer's default settings.
	assumesDefaults bool
}

// installationSets has the installations of the base (the old state) and of the desired objects.
type installationSets struct{ before, after []*install.Installation }

// pairInstallations finds what each desired installation replaces. A new or deleted ConfigMap of the add-on has
// no counterpart, so it is compared with the installer's defaults.
func pairInstallations(base, desired, deleted []*model.Object) []pair {
	all := installationSets{before: installations(base), after: installations(desired)}
	var out []pair
	for _, in := range all.after {
		if old := all.predecessor(in); old != nil {
			p := pairWithConfigMaps(old, in, base, desired)
			p.settings = all.settingsAfter(p.desired)
			out = append(out, p)
		} else if all.adjustsExistingController(in) {
			out = append(out, pair{old: in.Defaults(), desired: in, settings: all.settingsAfter(in), assumesDefaults: true})
		}
	}

	// Without its ConfigMap, the operator is installed again with the defaults, unless it is removed too.
	removed := lists.Filter(installations(deleted), all.isAbsentAfterChange)
	for _, old := range removed {
		if old.IsAddOnSetting() && !installsControllerOf(removed, old) {
			defaults := old.Defaults()
			out = append(out, pair{old: old, desired: defaults, settings: all.settingsAfter(defaults)})
		}
	}
	return out
}

// pairWithConfigMaps reads two installations again, with the variables that they take from ConfigMaps.
func pairWithConfigMaps(old, changed *install.Installation, base, desired []*model.Object) pair {
	oldRefs := old.ConfigMapReferences()
	newRefs := changed.ConfigMapReferences()
	before := findConfigMaps(oldRefs, base)
	after := findConfigMaps(newRefs, desired)

	var shared []model.Reference
	for _, ref := range newRefs {
		switch {
		case !slices.Contains(oldRefs, ref): // only the new installation reads it
		case before[ref.Name] != nil && after[ref.Name] != nil:
			shared = append(shared, ref)
		default: // its values would look changed if only one revision had the ConfigMap
			delete(before, ref.Name)
			delete(after, ref.Name)
		}
	}

	if len(before) > 0 {
		old = install.WithConfigMaps(old.Object, before)
	}
	if len(after) > 0 {
		changed = install.WithConfigMaps(changed.Object, after)
	}
	return pair{old: old, desired: changed, configMaps: shared}
}

func findConfigMaps(refs []model.Reference, objects []*model.Object) install.ConfigMaps {
	found := install.ConfigMaps{}
	for _, ref := range refs {
		if i := slices.IndexFunc(objects, func(o *model.Object) bool { return o.Reference() == ref }); i >= 0 {
			found[ref.Name] = objects[i]
		}
	}
	return found
}

func installations(objects []*model.Object) []*install.Installation {
	return lists.FilterMap(objects, func(o *model.Object) (*install.Installation, bool) {
		in := install.Of(o)
		return in, in != nil
	})
}

// predecessor returns the installation of the base that another one changes, or nil if the base has none.
func (s installationSets) predecessor(in *install.Installation) *install.Installation {
	if in.Form == install.InstallJob {
		if old := s.predecessorOfJob(in); old != nil {
			return old
		}
	}
	if old := withReference(s.before, in.Object.Reference()); old != nil {
		return old
	}

	if in.IsAddOnSetting() { // A new ConfigMap is compared with the settings that the operator runs with.
		return s.generatedDeployment(in)
	}

	// The controller may move to another kind of object, as a provider does to the Cluster API Operator.
	for _, old := range s.before {
		if old.Controller.Name == in.Controller.Name && !old.IsAddOnSetting() && s.isAbsentAfterChange(old) {
			return old
		}
	}
	return nil
}

// predecessorOfJob prefers the Deployment that an installer has generated to an earlier Job. It shows best
// what runs, because a finished Job may be gone, and a failed one has installed nothing.
func (s installationSets) predecessorOfJob(job *install.Installation) *install.Installation {
	deployment := s.generatedDeployment(job)
	// If the desired objects have that Deployment too, it is just another manifest in git.
	if deployment != nil && s.isAbsentAfterChange(deployment) {
		return deployment
	}
	return cmp.Or(s.earlierJob(job), deployment)
}

// adjustsExistingController reports whether an installation is a ConfigMap with settings for a controller
// that the same change does not install.
func (s installationSets) adjustsExistingController(in *install.Installation) bool {
	isFirstInstallation := installsControllerOf(s.after, in) && !installsControllerOf(s.before, in)
	return in.IsAddOnSetting() && !isFirstInstallation
}

// earlierJob returns the Job of the base that another one succeeds. A Job cannot be edited, so its
// successor often has another name, and the earlier ones may stay.
func (s installationSets) earlierJob(job *install.Installation) *install.Installation {
	if old := withReference(s.before, job.Object.Reference()); old != nil {
		return old
	}

	target, _ := job.GeneratedDeployment()
	candidates := lists.Filter(s.before, func(old *install.Installation) bool { return old.Form == install.InstallJob })
	candidates = preferring(candidates, func(old *install.Installation) bool {
		oldTarget, _ := old.GeneratedDeployment()
		return oldTarget == target
	})
	candidates = preferring(candidates, func(old *install.Installation) bool { return old.Object.Namespace == job.Object.Namespace })
	candidates = preferring(candidates, s.isAbsentAfterChange)
	if len(candidates) == 0 {
		return nil
	}
	return candidates[len(candidates)-1]
}

// preferring returns the installations that pass a test, or all of them if none does.
func preferring(list []*install.Installation, passes func(*install.Installation) bool) []*install.Installation {
	if preferred := lists.Filter(list, passes); len(preferred) > 0 {
		return preferred
	}
	return list
}

// generatedDeployment returns the Deployment that a Job or ConfigMap leads to, if the base has it.
func (s installationSets) generatedDeployment(in *install.Installation) *install.Installation {
	ref, generates := in.GeneratedDeployment()
	if !generates {
		return nil
	}
	return withReference(s.before, ref)
}

// settingsAfter returns the settings of a controller after the change. The ConfigMap with the image has
// none itself, so they come from the ConfigMap with the flags, or else from the Deployment.
func (s installationSets) settingsAfter(in *install.Installation) map[string]install.Setting {
	if in.Form != install.ImageOverrides {
		return in.Settings
	}
	for _, other := range slices.Concat(s.after, s.before) {
		if other.Form == install.InstallFlags && other.Object.Namespace == in.Object.Namespace {
			return other.Settings
		}
	}
	if deployment := s.generatedDeployment(in); deployment != nil {
		return deployment.Settings
	}
	return nil
}

func (s installationSets) isAbsentAfterChange(old *install.Installation) bool {
	return withReference(s.after, old.Object.Reference()) == nil
}

// installsControllerOf reports whether a list has an object that installs the controller which a ConfigMap adjusts.
func installsControllerOf(list []*install.Installation, configMap *install.Installation) bool {
	return slices.ContainsFunc(list, func(in *install.Installation) bool {
		return in.Controller == configMap.Controller && !in.IsAddOnSetting()
	})
}

func withReference(list []*install.Installation, ref model.Reference) *install.Installation {
	for _, in := range list {
		if in.Object.Reference() == ref {
			return in
		}
	}
	return nil
}
