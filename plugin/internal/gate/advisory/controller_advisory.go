package advisory

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// AdvisoryRule is the id of the finding about a matching advisory.
const AdvisoryRule = "rollout/controller-advisory"

var controllerAdvisoryRule = model.Rule[Assessment]{Meta: model.Meta{
	ID: AdvisoryRule, Severity: model.Warning, NeedsBase: true,
	Title:  "This change of a controller is known to replace machines",
	Why:    "The controller's project has confirmed that this upgrade or setting replaces the machines of some pools. The gate blocks the change if one of your pools is affected or may be affected. If you change such a setting and the checked manifests contain no pools, the gate blocks the change too, because it cannot tell which pools are affected.",
	Fix:    "Upgrade to a release that fixes the issue, or apply the workaround; docs/controller-upgrades.md lists the known issues. To accept the rollout, run `kubectl rollout-pin approve`.",
	Source: "the advisories in docs/controller-upgrades.md",
	Fails:  example("v1.10.8", "v1.11.3"),
	Passes: example("v1.10.8", "v1.11.4"),
}, Check: func(a Assessment, out *model.Sink) {
	type outcome struct {
		*provider.Advisory
		rolls rollout.Answer
	}
	for _, u := range a.upgrades {
		for _, group := range lists.GroupBy(u.matches, func(m match) outcome { return outcome{m.Advisory, m.rolls} }) {
			u.reportMatches(group, out)
		}
		for _, advisory := range u.withoutVisiblePools {
			consequence := ", which may roll pools that are not in the input"
			if advisory.Setting != "" {
				consequence = ", which may roll " + u.poolsAtRisk(advisory)
			}
			out.Report(u.advisoryFinding(advisory, consequence, u.remedy(advisory)))
		}
	}
}}

// consequenceText says whether a pool rolls. For a pool that an advisory matches, No only means "not yet".
var consequenceText = map[rollout.Answer]string{
	rollout.Yes:     ", which rolls ",
	rollout.Unknown: ", which may roll ",
	rollout.No:      ", and the HyperShift operator postpones the effect until the next rollout of ",
}

// reportMatches reports the pools for which one advisory gives the same answer, in a single finding. If that
// answer is unknown, it adds a note on the evidence that would settle it.
func (u upgrade) reportMatches(matches []match, out *model.Sink) {
	m := matches[0]
	pools := describePools(lists.Map(matches, func(m match) *pool { return m.pool }))
	f := u.advisoryFinding(m.Advisory, consequenceText[m.rolls]+pools, u.remedy(m.Advisory))
	if m.rolls != rollout.Yes { // a report keeps one finding for each subject
		f.Subject += "/" + string(m.rolls)
	}
	if m.rolls == rollout.No {
		f.Severity, f.Fix = model.Info, nil
	}
	out.Report(f)
	if m.rolls != rollout.Unknown {
		return
	}
	note := model.NotEvaluated{ID: "provider", Object: f.Object, Because: "it is unknown whether the problem in advisory " + m.ID + " rolls " + pools, How: "try the change on one cluster first"}
	if i := slices.IndexFunc(matches, func(m match) bool { return m.missing.what != "" }); i >= 0 {
		note.Because, note.How = note.Because+": "+matches[i].missing.what, matches[i].missing.how
	}
	out.Skip(note)
}

// remedy returns the advice for an advisory. HyperShift's is always to pause the pools.
func (u upgrade) remedy(a *provider.Advisory) string { return u.withPauseCaution(a.Remedy(u.To)) }

// PoolFindings returns a finding for each pool that a change rolls or may roll, by the pool's object.
func (a Assessment) PoolFindings() map[*model.Object][]model.Finding {
	out := map[*model.Object][]model.Finding{}
	for _, u := range a.upgrades {
		for _, m := range u.matches {
			if m.rolls == rollout.No {
				continue
			}
			o := m.pool.object
			f := controllerAdvisoryRule.Finding(fmt.Sprintf("%s%sthis pool (advisory %s): %s", u, consequenceText[m.rolls], m.ID, m.Summary))
			f.Fix = &model.Fix{Description: u.remedy(m.Advisory) + "; see " + m.Source}
			f.Object, f.Position, f.About = o.Ref(), o.At(o.Value), u.identity()
			f.Subject = "advisory/" + m.ID + "/" + string(m.rolls)
			out[o] = append(out[o], *f)
		}
	}
	return out
}

// AnswerFromFindings returns whether a pool rolls according to its PoolFindings, which end their Subject with
// the answer. It is No if there are none.
func AnswerFromFindings(findings []model.Finding) rollout.Answer {
	for _, answer := range []rollout.Answer{rollout.Yes, rollout.Unknown} {
		hasAnswer := func(f model.Finding) bool {
			return f.Rule == AdvisoryRule && strings.HasSuffix(f.Subject, "/"+string(answer))
		}
		if slices.ContainsFunc(findings, hasAnswer) {
			return answer
		}
	}
	return rollout.No
}

func (u upgrade) advisoryFinding(a *provider.Advisory, consequence, remedy string) model.Finding {
	change := u.String()
	if a.Setting != "" {
		change = u.describeSettings(a.Setting)
	}

	f := u.finding(change+consequence+": "+a.Summary, remedy+"; see "+a.Source)
	f.Subject = "advisory/" + a.ID
	return f
}
