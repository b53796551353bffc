package advisory

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

const procedure = "pause the clusters, upgrade, run `kubectl rollout-pin explain -A`, and resume one cluster first"

// namedPools is how many pools a message names.
const namedPools = 5

// Rules lists the rules in the order of the documentation.
func Rules() []model.Rule[Assessment] { return []model.Rule[Assessment]{changed, advised, unserved} }

// Result holds the findings, and the evidence that is missing.
func (a Assessment) Result() model.Result { return model.Run(Rules(), a) }

// Changed names the controllers that findings report as changed.
func Changed(findings []model.Finding) []string {
	return lists.Set(lists.Pick(findings, func(f model.Finding) (string, bool) {
		return strings.TrimPrefix(f.Subject, subjectPrefix), f.Rule == changed.ID
	}))
}

const subjectPrefix = "controller/"

var changed = model.Rule[Assessment]{Meta: model.Meta{
	ID: "rollout/controller-changed", Severity: model.Warning,
	Title:  "A controller that manages machines changes",
	Why:    "A new version, image or argument of a controller can replace machines although no pool is edited: it may add a default, convert a field or compare more than before. It reaches all of its clusters at once.",
	Fix:    "Read the release notes. Then " + procedure + ".",
	Source: "upstream reports of rollouts after an upgrade; see docs/controller-upgrades.md",
	Fails:  example("v1.10.8", "v1.11.4"),
	Passes: example("v1.11.4", "v1.11.4"),
}, Check: func(a Assessment, out *model.Sink) {
	for _, u := range a.upgrades {
		f := u.finding(u.String(), procedure)
		f.Subject = subjectPrefix + u.Controller.Name
		switch {
		case u.build == "" && len(u.edited) == 0:
			f.Severity, f.Fix = model.Info, nil
		case len(u.pools) > 0:
			f.Message += ", and it manages " + describe(u.pools)
		case u.Object == nil: // a planned upgrade is about the pools that were asked for
			f.Message, f.Severity, f.Fix = f.Message+", and it manages none of these pools", model.Info, nil
		default:
			f.Message += ", and the input has none of its pools"
		}
		if why := u.unchecked(); why != "" && f.Severity != model.Info {
			f.Message += "; " + why + ", so this upgrade is not known to be safe"
			out.Skip(model.NotEvaluated{ID: "provider", Object: f.Object, Because: why, How: "read the release notes, and try the upgrade on one cluster"})
		}
		out.Report(f)
	}
}}

// AdvisoryRule is the id of the finding about a matching advisory.
const AdvisoryRule = "rollout/controller-advisory"

var advised = model.Rule[Assessment]{Meta: model.Meta{
	ID: AdvisoryRule, Severity: model.Warning,
	Title:  "This change of a controller is known to replace machines",
	Why:    "Upstream has confirmed that this upgrade replaces the machines of pools like these. Their verdict is yes or unknown, so a gate refuses the change.",
	Fix:    "Take the release that the finding names, or apply its workaround. To accept the rollout, run `kubectl rollout-pin approve`.",
	Source: "the advisories in docs/controller-upgrades.md",
	Fails:  example("v1.10.8", "v1.11.3"),
	Passes: example("v1.10.8", "v1.11.4"),
}, Check: func(a Assessment, out *model.Sink) {
	type outcome struct {
		*provider.Advisory
		rolls rollout.Answer
	}
	for _, u := range a.upgrades {
		for _, same := range lists.Groups(u.matches, func(m match) outcome { return outcome{m.Advisory, m.rolls} }) {
			u.report(same, out)
		}
		for _, advisory := range u.unseen() {
			out.Report(u.advisoryFinding(advisory, ", which may roll pools that the input lacks", advisory.Remedy(u.To)))
		}
	}
}}

var outcomes = map[rollout.Answer]string{
	rollout.Yes: ", which rolls ", rollout.Unknown: ", which may roll ", rollout.No: ", and the operator defers the change until the next rollout of ",
}

// report tells of matches with the same outcome.
func (u upgrade) report(same []match, out *model.Sink) {
	m := same[0]
	pools := describe(lists.Map(same, func(m match) *pool { return m.pool }))
	remedy := m.Remedy(u.To)
	if slices.ContainsFunc(same, func(m match) bool { return m.needsTwoSteps }) {
		remedy = twoSteps + "; or " + remedy
	}
	f := u.advisoryFinding(m.Advisory, outcomes[m.rolls]+pools, remedy)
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
	n := model.NotEvaluated{ID: "provider", Object: f.Object, Because: "it is unknown whether advisory " + m.ID + " rolls " + pools, How: m.Remedy(u.To)}
	if i := slices.IndexFunc(same, func(m match) bool { return m.lacks.what != "" }); i >= 0 {
		n.Because, n.How = n.Because+": "+same[i].lacks.what, same[i].lacks.how
	}
	out.Skip(n)
}

// PoolFindings has a finding for each pool that a change rolls or may roll, by the pool's object.
func (a Assessment) PoolFindings() map[*model.Object][]model.Finding {
	out := map[*model.Object][]model.Finding{}
	for _, u := range a.upgrades {
		for _, m := range u.matches {
			if m.rolls == rollout.No {
				continue
			}
			o := m.pool.object
			f := advised.Finding(fmt.Sprintf("%s%sthis pool (advisory %s)", u, outcomes[m.rolls], m.ID))
			f.Object, f.Position, f.About = o.Ref(), o.At(o.Value), u.identity()
			f.Subject = "advisory/" + m.ID + "/" + string(m.rolls)
			out[o] = append(out[o], *f)
		}
	}
	return out
}

// RollsBy reads the answer back from the findings of one pool. It is No if they have none.
func RollsBy(findings []model.Finding) rollout.Answer {
	for _, answer := range []rollout.Answer{rollout.Yes, rollout.Unknown} {
		says := func(f model.Finding) bool {
			return f.Rule == AdvisoryRule && strings.HasSuffix(f.Subject, "/"+string(answer))
		}
		if slices.ContainsFunc(findings, says) {
			return answer
		}
	}
	return rollout.No
}

func (u upgrade) advisoryFinding(a *provider.Advisory, consequence, remedy string) model.Finding {
	message := fmt.Sprintf("%s%s: %s; %s", u, consequence, a.Summary, remedy)
	f := u.finding(message, remedy+"; see "+a.Source)
	f.Subject = "advisory/" + a.ID
	return f
}

func (u upgrade) finding(message, fix string) model.Finding {
	f := model.Finding{Message: message, About: u.identity(), Fix: &model.Fix{Description: fix}}
	if u.Object != nil {
		f.Object, f.Field, f.Position = u.Object.Ref(), u.Field.Path(), u.Object.At(u.Field)
	}
	return f
}

// describe is "2 pools with 7 machines (shop/control-plane, shop/md-0)".
func describe(pools []*pool) string {
	machines, atLeast := 0, ""
	var names []string
	for _, p := range pools {
		if p.verdict.Machines == nil {
			atLeast = "at least "
		} else {
			machines += *p.verdict.Machines
		}
		names = append(names, wording.Pool(p.verdict.Owner(), p.verdict.Label()))
	}
	size := " with " + atLeast + plural.Count(machines, "machine")
	if machines == 0 {
		size = ""
	}
	return plural.Count(len(pools), "pool") + size + " (" + lists.Few(names, namedPools) + ")"
}

// example upgrades the kubeadm control plane provider.
func example(from, to string) model.Example {
	plane := model.ExampleObject("controlplane.cluster.x-k8s.io/v1beta1", "KubeadmControlPlane", "prod", `spec:
  replicas: 3
  version: v1.32.1
  machineTemplate:
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: prod}
  kubeadmConfigSpec:
    clusterConfiguration:
      apiServer: {timeoutForControlPlane: 20m}
`)
	side := func(version string) string {
		operator := model.ExampleObject("operator.cluster.x-k8s.io/v1alpha2", "ControlPlaneProvider", "kubeadm", "spec:\n  version: "+version+"\n")
		return strings.Join([]string{operator, plane}, "---\n")
	}
	return model.Example{Args: "check -f new.yaml --base base.yaml", Files: "-- new.yaml --\n" + side(to) + "-- base.yaml --\n" + side(from)}
}
