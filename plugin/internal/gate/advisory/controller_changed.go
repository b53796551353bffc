package advisory

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const safeUpgradeSteps = "to keep all clusters from rolling at once, pause them before you upgrade the controller; afterwards, see which pools would roll with `kubectl rollout-pin explain -A`, and resume one cluster as a test before the others"

// Changed names the controllers that findings report as changed.
func Changed(findings []model.Finding) []string {
	return lists.SortedUnique(lists.FilterMap(findings, func(f model.Finding) (string, bool) {
		return strings.TrimPrefix(f.Subject, subjectPrefix), f.Rule == controllerChangedRule.ID
	}))
}

const subjectPrefix = "controller/"

var controllerChangedRule = model.Rule[Assessment]{Meta: model.Meta{
	ID: "rollout/controller-changed", Severity: model.Warning, NeedsBase: true,
	Title:  "A controller that manages machines changes",
	Why:    "A new version, image or argument of a controller can replace machines although no pool is edited. For example, the new controller may add a default value, convert a field, or compare more fields than before. Such a change affects all clusters of the controller at once. Under a gate, a new minor release that the advisories do not cover also needs an approval, and so does an image without a version. For HyperShift, k0smotron and k0rdent, so does such a patch release.",
	Fix:    "Read the release notes. Then, " + safeUpgradeSteps + ".",
	Source: "upstream reports of rollouts after an upgrade; see docs/controller-upgrades.md",
	Fails:  example("v1.10.8", "v1.11.4"),
	Passes: example("v1.11.4", "v1.11.4"),
}, Check: func(a Assessment, out *model.Sink) {
	for _, u := range a.upgrades {
		// A distribution such as k0rdent upgrades its bundled providers along with itself. Only the
		// distribution is reported.
		if !u.isBundled {
			a.reportChangedController(&u, out)
		}
	}
}}

// reportChangedController gives the general warning about an upgrade. Upgrades that are known to replace
// machines are listed in advisories, which get findings of their own.
func (a Assessment) reportChangedController(u *upgrade, out *model.Sink) {
	f := u.finding(u.String(), u.withPauseCaution(safeUpgradeSteps))
	f.Subject = subjectPrefix + u.Controller.Name

	isOnlyPlanned := u.Object == nil // The user named it with --upgrade, so no manifest changes.
	switch {
	case !u.changesAnything(): // No image, version or setting is known to differ.
		f.Severity, f.Fix = model.Info, nil
	case u.whyNoReviewNeeded != "" && len(u.pools) == 0:
		f.Message += "; " + u.whyNoReviewNeeded
	case len(u.pools) > 0:
		f.Message += "; this controller manages " + describePools(u.pools) + a.describeEffect(u)
	case isOnlyPlanned:
		f.Message += "; this controller manages none of these pools"
		f.Severity, f.Fix = model.Info, nil
	default:
		f.Message += "; the input contains no pool that this controller manages, so the effect on machines was not checked"
	}
	if u.advisoryWarnsOfRollout() || len(u.lostEdits) > 0 {
		f.Fix = nil // another finding has more specific advice
	}

	// The lack of an advisory proves nothing for a release that nobody has reviewed.
	if why := u.whyNotCovered(); why != "" && f.Severity != model.Info {
		f.Statement = f.Message
		f.Message += ". This upgrade is not known to be safe, because " + why
		if f.Fix != nil { // The finding then says all that the note does.
			f.RepeatedNote, f.Fix = why, &model.Fix{Description: "read the release notes; " + f.Fix.Description}
		}
		out.Skip(model.NotEvaluated{ID: "provider", Object: f.Object, Because: why, How: "read the release notes, and try the upgrade on one cluster"})
	}
	out.Report(f)
}

func (u *upgrade) advisoryWarnsOfRollout() bool {
	mayRollPoolsOutsideInput := len(u.withoutVisiblePools) > 0
	return u.mayRollKnownPools() || mayRollPoolsOutsideInput
}

// describeEffect returns a clause on whether an upgrade replaces machines. It is "" if the advisories do
// not cover the upgrade, or if the finding of a bundled controller has the answer.
func (a Assessment) describeEffect(u *upgrade) string {
	bundledMayRoll := slices.ContainsFunc(a.upgrades, func(other upgrade) bool {
		return other.isBundled && other.mayRollKnownPools()
	})

	switch {
	case u.advisoryWarnsOfRollout():
		return "; a known issue with this change can replace machines"
	case u.whyNoReviewNeeded != "":
		return "; " + u.whyNoReviewNeeded
	case bundledMayRoll, u.whyNotCovered() != "":
		return ""
	}
	return "; this change is not known to replace any machine, but the plugin cannot rule that out"
}
