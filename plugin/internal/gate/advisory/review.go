package advisory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A release is reviewed if its changes were searched for advisories. For any other release, the lack of an
// advisory proves nothing. This file decides which upgrades therefore need an approval.

// WhyUnreviewed says why the effect of a controller's new build is unknown, or returns "". Another name of
// the image does not count, or a webhook that rewrites it would block every sync.
func (a Assessment) WhyUnreviewed(object model.Reference) string {
	for _, u := range a.upgrades {
		if why := u.whyNotCovered(); why != "" && u.comesFrom(object) && !a.isHarmlessPatch(&u) && !u.mayKeepImage {
			return u.String() + ", and it is unknown whether that replaces machines, because " + why
		}
	}
	return ""
}

// MayGoUnreviewed reports whether a report may advise to let all later releases of an object's controller pass. It may
// for a new release of one provider. It may not for Cluster API itself, which manages every pool, nor for a project
// whose patch releases have replaced machines, nor for an object that may install more than that provider.
func (a Assessment) MayGoUnreviewed(object model.Reference) bool {
	upgrades := lists.Filter(a.upgrades, func(u upgrade) bool { return u.comesFrom(object) })
	if len(upgrades) != 1 || a.WhyUnreviewed(object) == "" {
		return false
	}
	u := &upgrades[0]
	isKnownToHarm := u.advisoryWarnsOfRollout() || len(u.lostEdits) > 0
	isNewRelease := !u.To.IsZero() && u.fork == u.formerFork
	return isNewRelease && !isKnownToHarm && u.Object.Reference() == object && installsOneController(u.Object) && !alwaysNeedsReview(u.Controller)
}

func installsOneController(o *model.Object) bool {
	in := install.Of(o)
	return in != nil && (in.Form == install.ProviderObject || in.Form == install.Workload)
}

// alwaysNeedsReview goes by the repository, because the controllers of k0smotron, for example, are one program.
func alwaysNeedsReview(c *provider.Controller) bool {
	isStrict := func(other *provider.Controller) bool {
		return other.PatchesMayRoll || len(other.Bundles) > 0 || other.Name == "cluster-api"
	}
	return isStrict(c) || c.Repository != "" && slices.ContainsFunc(provider.Controllers(), func(other *provider.Controller) bool {
		return other.Repository == c.Repository && isStrict(other)
	})
}

// isHarmlessPatch reports whether a patch release passes without a review. Nearly all advisories begin with
// a minor release, and the controllers for which that is not true have PatchesMayRoll.
func (a Assessment) isHarmlessPatch(u *upgrade) bool {
	switch {
	case !u.staysInMinorRelease() || u.formerFork != u.fork:
		return false
	case !u.Controller.PatchesMayRoll:
		return true
	case len(u.Controller.Bundles) == 0:
		return version.SameRelease(u.From, u.To)
	}

	// The patch release of a distribution is harmless if it is known to bring only patch releases. Those are
	// upgrades of their own, with their own advisories.
	bringsMinorRelease := slices.ContainsFunc(a.upgrades, func(bundled upgrade) bool {
		return bundled.isBundled && bundled.Object == u.Object && !bundled.staysInMinorRelease()
	})
	return u.editsOnlyRelease && !u.Controller.IsUnreviewed(u.From) && !u.Controller.IsUnreviewed(u.To) && !bringsMinorRelease
}

func (c Change) staysInMinorRelease() bool {
	return !c.From.IsZero() && !c.To.IsZero() && c.From.MinorString() == c.To.MinorString()
}

// whyNotCovered says why the advisories do not cover the new build, or returns "".
func (u *upgrade) whyNotCovered() string {
	c := u.Controller
	isNewer := func(release version.Version) string {
		return release.String() + " is newer than " + c.Reviewed + ", the last release of " + c.Name + " that has been reviewed for changes that replace machines"
	}
	isFork := func(owner string) string {
		return "the builds of " + owner + " are not the releases of " + c.Repository + " that have been reviewed for changes that replace machines"
	}

	switch {
	case u.newBuild == "", u.whyNoReviewNeeded != "":
		return ""
	case len(c.Bundles) > 0:
		return "the plugin's list of upgrades that replace machines covers only some of the controllers that " + c.Name + " installs"
	case c.Reviewed == "":
		return "the plugin has no advisories (known upgrades that replace machines) for " + c.Name + u.whyReviewNeeded
	case u.fork != "":
		return isFork(u.fork)
	case u.formerFork != "":
		return isFork(u.formerFork)
	case u.To.IsZero():
		return "the new version of " + c.Name + " is unknown"
	case c.IsUnreviewed(u.To):
		return isNewer(u.To)
	case c.PatchesMayRoll && c.IsUnreviewed(u.From): // A downgrade takes back changes that nobody has read.
		return isNewer(u.From)
	}
	return ""
}
