package argocd

import (
	"errors"
	"slices"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// An ApplicationSet may generate Applications from data outside the repository:
//
//	generators: [{clusters: {}}]
//	template: {spec: {source: {path: "clusters/{{name}}"}}}
//
// Without Argo CD's cluster Secrets, those Applications cannot be rendered, so they become a gap that
// fails `check` if its digest changes. If that digest covered all of clusters/, every edit of an add-on
// would fail. So each folder that the path can match (a possible source) is examined, and the digest covers
// only the possible sources that can affect machines.

// generationResult says how completely the generators of a set could be run.
type generationResult int

const (
	generatedAll generationResult = iota
	// mayLackClusters means that the input has cluster Secrets, but Argo CD may have more of them.
	mayLackClusters
	// needsClusters means that a clusters generator found no cluster Secret in the input.
	needsClusters
	// needsExternalData means that a generator asks a service, as pullRequest and plugin do.
	needsExternalData
	// generationFailed means that the set is invalid, or reads a repository that is not available.
	generationFailed
)

func (set *applicationSet) classifyGeneration(err error) generationResult {
	external, needsData := errors.AsType[*appset.ExternalError](err)
	switch {
	case err == nil && len(set.clusters) == 0:
		return generatedAll
	case err == nil:
		return mayLackClusters
	case needsData && external.Generator == "clusters":
		return needsClusters
	case needsData:
		return needsExternalData
	}
	return generationFailed
}

// recordUngenerated adds the gaps for the Applications that may be missing from the generators' result.
func (set *applicationSet) recordUngenerated(generated []appset.Application, err error) {
	result := set.classifyGeneration(err)
	if result == generatedAll {
		return
	}
	gap, isBroken := set.brokenFileGap(err)
	if !isBroken {
		gap = ungeneratedGap(result, generated, err)
	}

	if result != generationFailed {
		// Listing the possible sources also extends what an approval of the set covers.
		if possible, ok := set.planPossibleSourcesWithApproval(result); ok {
			// A set that is marked Remote is rendered only on demand, which saves downloads. That is no option if it
			// has generated some Applications, because only rendering outputs them.
			needsDownloads := slices.ContainsFunc(possible, func(p possibleSource) bool { return p.job.Remote })
			set.Remote = needsDownloads && len(generated) == 0
			set.RecordInCacheKey(gap.Reason)
			set.AddStep(func(out *render.Output) { out.Gaps = append(out.Gaps, set.gapsOfPossibleSources(gap, possible)...) })
			return
		}
	}

	// The possible sources cannot be listed, so the gap depends on every file that the set's paths match.
	_, isOtherRepository := errors.AsType[*render.RemoteError](err)
	set.readGlobs(isOtherRepository)
	set.AddGap(gap)
}

// ungeneratedGap says why Applications may be missing, and what the user can do about it.
func ungeneratedGap(result generationResult, generated []appset.Application, err error) render.Gap {
	switch result {
	case mayLackClusters:
		gap := render.Gap{Reason: "the clusters generator may also find clusters whose Secrets are not in the input"}
		gap.Advice.Remedy = model.AdviseReview()
		gap.Advice.MayBeUnrelated = true
		gap.Advice.UnrelatedWording = ", or name the ApplicationSet with --unrelated if the input has the Secrets of all its clusters"
		// The missing Applications are assumed to differ from the generated ones only in the values of fields.
		if len(generated) > 0 {
			gap.Cause = render.MattersIfChanged
			gap.Extent = render.OnlyFields
		}
		return gap
	case needsClusters:
		gap := render.NewGap(err.Error(), "add Argo CD's cluster Secrets to the input, without credentials, and where no sync applies them over the real ones "+
			"(the base needs them too, so approve and merge them first, in a separate change; "+project.FileURL("docs/repositories.md")+"#cluster-secrets has an example)")
		gap.Advice.MayBeUnrelated = true
		gap.Advice.UnrelatedWording = render.OrMarkSetUnrelated
		return gap
	default:
		return render.UnavailableGap(err)
	}
}

// gapsOfPossibleSources divides the gap of the ungenerated Applications. All possible sources that may make
// machines share one gap. An add-on gets its own if it has objects that a pool may refer to, and
// otherwise none.
func (set *applicationSet) gapsOfPossibleSources(ungenerated render.Gap, possible []possibleSource) []render.Gap {
	def := set.Definition()
	specWithoutSyncSettings := manifest.Canonical(def.Find("spec"), "syncPolicy", "strategy")
	digestOfUnreadableFields := def.Tokens()
	spec := specWithoutSyncSettings + digestOfUnreadableFields

	var gaps, missingDownloads []render.Gap
	var machineDigests []string
	var machineItems []render.GapItem
	var withMachines []possibleSource
	for _, p := range possible {
		examined := p.examine()
		digest := manifest.Hash(examined.digest, p.application, spec)
		switch {
		case examined.mayMakeMachines():
			withMachines = append(withMachines, p)
			machineDigests = append(machineDigests, digest)
			machineItems = append(machineItems, p.items(examined, spec)...)
			if missing, found := p.missingDownload(examined); found {
				missingDownloads = append(missingDownloads, missing)
			}
		case len(examined.bounds.Listed) > 0:
			addOn := ungenerated
			addOn.Cause = render.MattersIfChanged
			addOn.Bounds = examined.bounds
			addOn.Digests.Inputs = digest
			render.SetPossibleSources(&addOn, set.listForComparison(p))
			if p.buildsExactly(examined) {
				addOn.Items = p.items(examined, spec)
			}
			gaps = append(gaps, addOn)
		}
	}
	if len(machineDigests) == 0 {
		return gaps
	}

	machines := ungenerated
	machines.Digests.Inputs = manifest.Hash(lists.SortedUnique(machineDigests)...)
	machines.Items = machineItems
	render.SetPossibleSources(&machines, set.listForComparison(withMachines...))
	hasOwnError := machines.Err != nil
	if len(missingDownloads) > 0 && !hasOwnError {
		inGit := slices.IndexFunc(missingDownloads, func(gap render.Gap) bool { return gap.Kind == render.SourceUnread })
		machines = withDownloadAdvice(machines, missingDownloads[max(inGit, 0)]) // A git source can hide more than a chart.
	}
	return append(gaps, machines)
}

// withDownloadAdvice advises a missing download, which may show that the source makes no machines.
func withDownloadAdvice(gap, missing render.Gap) render.Gap {
	gap.Reason += ", and " + missing.Reason
	gap.Kind = missing.Kind
	gap.Err = missing.Err
	gap.Advice.Remedy = missing.Advice.Remedy
	gap.Advice.UnrelatedWording = render.OrMarkSetUnrelated
	return gap
}

// readGlobs makes the set depend on every file that its Applications may read. set.globs are patterns for those,
// such as clusters/*/config.json. isOtherRepository is true if a generator failed on a repository that we lack.
func (set *applicationSet) readGlobs(isOtherRepository bool) {
	repo := set.Graph.WorkTree()
	repo.Root, _ = set.RootOf(set.probePath())
	repo.Own = false // the set does not deliver these files, so they are still checked by themselves
	for _, pattern := range set.globs {
		pattern = repo.Path(pattern)
		fixedFolder, _ := doublestar.SplitPattern(pattern)
		startsAtRoot := fixedFolder == repo.Root
		if isOtherRepository && startsAtRoot {
			continue // nothing suggests that the pattern means files of this repository
		}
		if !repo.Tree.Confines(fixedFolder) { // The folder is not in the input.
			continue
		}
		set.Read(repo, lists.Filter(repo.Tree.Files(fixedFolder), func(name string) bool {
			if startsAtRoot && !discover.IsManifest(name) {
				return false // The pattern would otherwise take in the whole repository.
			}
			return render.MayAffectOutput(name) && doublestar.MatchUnvalidated(pattern, name)
		})...)
	}
}

// planPossibleSourcesWithApproval is planPossibleSources, and also extends the digest that approvals of the set hold.
func (set *applicationSet) planPossibleSourcesWithApproval(result generationResult) (possible []possibleSource, canBeListed bool) {
	if !set.approvalCoversPossibleSources(result) {
		set.addFixedSourceToApproval()
		return set.planPossibleSources()
	}

	possible, canBeListed = set.planPossibleSources()
	set.addPossibleSourcesToApproval(possible)
	return possible, canBeListed
}
