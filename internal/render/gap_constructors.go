package render

import (
	"errors"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
)

// A Gap is a part of the manifests that could not be rendered, and so may hide a rollout. If its advice is
// MayBeUnrelated, reports also propose --unrelated, with which users declare that it makes no machines.

// NewGap returns a gap that may contain any object.
func NewGap(reason, remedy string) Gap {
	return Gap{Reason: reason, Advice: Advice{Remedy: model.Advise(remedy)}}
}

// UnsupportedGap describes the output of a tool that is not run here, such as Jsonnet or helmfile.
func UnsupportedGap(reason string) Gap {
	return Gap{Reason: reason, Advice: Advice{Remedy: model.Advise(model.RenderAdvice), MayBeUnrelated: true}}
}

// ReviewGap describes an input whose effect the rendered output does not show, such as an encrypted
// values file. The output stays usable, but a change of that input needs an approval.
func ReviewGap(reason string) Gap {
	return Gap{Reason: reason, Cause: MattersIfChanged, Advice: Advice{Remedy: model.AdviseReview(), MayBeUnrelated: true}}
}

// BrokenGap describes input that the real tool would refuse too.
func BrokenGap(err *manifest.Error) Gap {
	gap := NewGap(err.Problem, repairIt)
	gap.Position = err.Position
	gap.Cause = Broken
	gap.Err = err.Err
	return gap
}

// RemoteError says that something from outside the repository is not available.
type RemoteError struct {
	// What says what is missing. Name is the chart or URL, as --unrelated would name it.
	What, Name string
	// URL is the address for which --source takes a local copy. It is empty if no copy can stand in.
	URL string
	// Detail becomes Gap.Detail.
	Detail string
	// Remedy, if set, replaces the advice about downloads.
	Remedy string
	Err    error
}

func (e *RemoteError) Error() string {
	downloadsAreOff := errors.Is(e.Err, fetch.ErrDisabled)
	localCopyLacksVersion := errors.Is(e.Err, fetch.ErrNotInCopy)
	if downloadsAreOff && !localCopyLacksVersion {
		return e.What // the error would only repeat the advice to use --fetch
	}
	return e.What + ": " + e.Err.Error()
}

// advice says how the user can make the missing source or chart available.
func (e *RemoteError) advice() string {
	step, sourceFlag := e.remedies()
	if sourceFlag == "" {
		return step
	}
	return step + orGiveLocalCopy + sourceFlag
}

const orGiveLocalCopy = ", or give a local copy with "

// remedies returns the best step, and the flag for a local copy if that is a further remedy.
func (e *RemoteError) remedies() (step, sourceFlag string) {
	if e.URL != "" {
		sourceFlag = fetch.SourceFlag(e.URL)
	}
	dependency, lacksDependency := errors.AsType[*fetch.DependencyError](e.Err)
	downloadsAreOff := errors.Is(e.Err, fetch.ErrDisabled)
	switch {
	case e.Remedy != "":
		return e.Remedy, ""
	case downloadsAreOff && lacksDependency:
		return "give a copy of that dependency with " + fetch.SourceFlag(dependency.Repository) + ", or run with --fetch", ""
	case downloadsAreOff && errors.Is(e.Err, fetch.ErrUnusableTag):
		return "the git tag of that version has no usable chart, so put the published archive (helm pull) into the folder that --source names, or run with --fetch", ""
	case downloadsAreOff && errors.Is(e.Err, fetch.ErrNotInCopy):
		return "add that version to the folder that --source names (in a git clone, fetch the tags), or run with --fetch", ""
	case downloadsAreOff:
		return "run with --fetch to download what is missing", sourceFlag
	case errors.Is(e.Err, fetch.ErrHostNotAllowed):
		return "allow the host with --fetch-allow", ""
	case fetch.IsOutage(e.Err):
		return "run the job again when the server is available", sourceFlag
	}
	return "check the URL, version and credentials of the download", sourceFlag
}

// UnavailableGap describes a source or chart that could not be downloaded.
func UnavailableGap(err error) Gap {
	if crash, ok := errors.AsType[*panics.Error](err); ok {
		return panicGap(crash)
	}
	remote, ok := errors.AsType[*RemoteError](err)
	if !ok {
		return UnsupportedGap(err.Error())
	}

	gap := NewGap(remote.Error(), remote.advice())
	gap.Detail = remote.Detail
	gap.Name = remote.Name
	gap.Err = remote.Err
	gap.remote = remote
	gap.Advice.MayBeUnrelated = true
	return gap
}

// Malformed returns a gap for an object that no rule can inspect, so that it does not pass unseen.
func Malformed(o *model.Object) (Gap, bool) {
	switch {
	case strings.Contains(o.Namespace, "{{") || strings.Contains(o.Name, "{{"):
		gap := NewGap("the file is a template that is not rendered", model.RenderAdvice+", or leave the file out with --ignore if it affects no machines")
		gap.Position = o.At(o.Value)
		return gap, true
	case o.Name == "" && !o.Find("metadata", "generateName").Exists():
		gap := NewGap(
			"a "+o.Kind+" without metadata.name cannot be compared with anything",
			"give the object a name, or leave the file out with --ignore if it affects no machines",
		)
		gap.Position = o.At(o.Value)
		gap.Cause = NamelessObject
		return gap, true
	case o.GroupKind() == model.ClusterKind:
		return malformedTopology(o)
	}
	return Gap{}, false
}

// malformedTopology returns a gap if a field on the way to a Cluster's pools has the wrong type.
func malformedTopology(o *model.Object) (Gap, bool) {
	workers := o.Find("spec", "topology", "workers")
	for _, v := range []model.Value{o.Find("spec"), o.Find("spec", "topology"), workers} {
		if v.Exists() && !v.IsMap() {
			return BrokenGap(manifest.Errorf(o.At(v), "%s must be a map", v.Path())), true
		}
	}
	for _, v := range []model.Value{workers.Find("machineDeployments"), workers.Find("machinePools")} {
		if v.Exists() && !v.IsList() {
			return BrokenGap(manifest.Errorf(o.At(v), "%s must be a list", v.Path())), true
		}
	}
	return Gap{}, false
}
