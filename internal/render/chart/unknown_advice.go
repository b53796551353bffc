package chart

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// This file tells the user why a field of a chart's output is unknown, and how to make it known. The
// causes are a `lookup` without an answer, an encrypted value, a value that an unreadable file may
// override (partial.Assumed), the cluster's capabilities, or a random function.

// reason words the causes as the end of a sentence about a field.
func (u *unknownMarker) reason(causes partial.Causes) wording.Reason {
	switch {
	case causes.Has(partial.Lookup):
		calls := causes.CallsIn(u.rendered.Unanswered)
		reason := dependsOnLookup.With(describeCalls(calls))
		if exceedsLookupLimit(u.out, calls) {
			return wording.New(reason.Key(), fmt.Sprintf("%s (the release exceeds the plugin's limit of %d different `lookup` calls)", reason, maxLookups))
		}
		return reason
	case causes.Has(partial.Encrypted):
		return dependsOnHiddenValue
	case causes.Has(partial.Assumed):
		return dependsOnAssumedValues
	case causes.Has(partial.Capability):
		return dependsOnCapabilities
	}
	return dependsOnChance
}

// advice says how the user can supply the unknown inputs, or else asks for a review.
func (u *unknownMarker) advice(causes partial.Causes) render.Advice {
	calls := causes.CallsIn(u.rendered.Unanswered)
	commands := lists.Distinct(lists.FilterMap(calls, kubectlCommandFor))
	switch {
	case exceedsLookupLimit(u.out, calls): // --lookup would not answer them either.
		return render.Advice{Remedy: model.AdviseReview().FollowedBy(", or let the chart look up one list instead of each object")}
	case u.staysUnanswered(causes):
		return render.Advice{Remedy: model.AdviseReview(), MayBeUnrelated: true}
	case len(commands) > 0:
		return render.Advice{Remedy: model.Advise("save the output of `" + strings.Join(commands, "` and `") + "` to a file, and pass that file with --lookup")}
	case causes.Sources == partial.Capability:
		return render.Advice{Remedy: model.Advise("describe the cluster with --kube-version and --api-versions, or use --base live")}
	case u.valuesRemedy(causes) != "":
		return render.Advice{Remedy: model.Advise(u.valuesRemedy(causes) + ", or review the change and approve it")}
	case causes.Has(partial.Assumed) && u.rel.HasValuesOutsideGit:
		return render.Advice{Remedy: model.Advise(model.RealValuesAdvice), MayBeUnrelated: true}
	}
	return render.Advice{Remedy: model.AdviseReview(), MayBeUnrelated: true}
}

// staysUnanswered reports whether a `lookup` among the causes would have no answer with --lookup either.
func (u *unknownMarker) staysUnanswered(causes partial.Causes) bool {
	calls := causes.CallsIn(u.rendered.Unanswered)
	return slices.ContainsFunc(calls, isSecret) || exceedsLookupLimit(u.out, calls)
}

// untracedAdvice is for a release whose unknown values the evaluator could not follow. With fewer of
// them, it has less to follow.
func (rel *Release) untracedAdvice() render.Advice {
	switch {
	case rel.ValuesRemedy != "":
		return render.Advice{Remedy: model.Advise(rel.ValuesRemedy + ", or review the change and approve it")}
	case rel.OrderRemedy != "":
		return render.Advice{Remedy: model.AdviseReview().FollowedBy("; to leave fewer values unknown in later changes, " + rel.OrderRemedy + ", unless they must override the others")}
	}
	return render.Advice{Remedy: model.AdviseReview(), MayBeUnrelated: true}
}

// valuesRemedy is empty unless a source of values that cannot be read is among the causes.
func (u *unknownMarker) valuesRemedy(causes partial.Causes) string {
	if !causes.Has(partial.Assumed) {
		return ""
	}
	return u.rel.ValuesRemedy
}

// describeCalls names the objects that the first few calls ask for.
func describeCalls(calls []partial.Call) wording.Reason {
	const limit = 3 // users' baselines store a hash of the result's key, so this must not change
	named := lists.Distinct(lists.Map(calls, describeCall))
	return wording.New(lists.JoinAtMost(lists.Map(named, wording.Reason.Key), limit), lists.JoinAtMost(lists.Map(named, wording.Reason.String), limit))
}

func describeCall(call partial.Call) wording.Reason {
	switch {
	case call.Indirect: // its arguments are themselves unknown
		return lookupOfUnknownName.With(call.Kind)
	case call.Name == "":
		return lookupOfList.With(call.Kind)
	}
	return wording.Name(call.Kind + " " + strings.TrimPrefix(call.Namespace+"/", "/") + call.Name)
}

// kubectlCommandFor returns the command that prints the answer to a call, and whether it may be suggested.
func kubectlCommandFor(call partial.Call) (string, bool) {
	words := []string{call.Kind}
	if group, version, ok := strings.Cut(call.APIVersion, "/"); ok {
		words[0] += "." + version + "." + group
	}
	if call.Name != "" {
		words = append(words, call.Name)
	}
	if call.Namespace != "" {
		words = append(words, "-n", call.Namespace)
	} else if call.Name == "" {
		words = append(words, "-A")
	}
	// A chart chooses the words. One that is no name, such as a flag or a placeholder, would find nothing.
	hasOnlyNames := !slices.ContainsFunc(words, func(word string) bool { return word != "-n" && word != "-A" && !plainName.MatchString(word) })
	return "kubectl get" + shell.Suffix(words) + " -o yaml", hasOnlyNames && !call.Indirect && !isSecret(call)
}

var plainName = regexp.MustCompile(`^\w[\w.:-]*$`)
