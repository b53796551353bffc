package predict

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// releaseStep is a change of a HostedCluster's release. Unknown versions are zero.
type releaseStep struct {
	cluster
	from, to version.Version
}

// releaseSteps lists the HostedClusters whose release changes, with or without pools.
func (in *Input) releaseSteps() []releaseStep {
	var out []releaseStep
	for _, o := range list(in.New, nodepool.HostedClusterKind) {
		s := releaseStep{cluster: cluster{object: o, old: get(in.Base, nodepool.HostedClusterKind, o.Namespace, o.Name)}}
		if !s.upgrades() {
			continue
		}

		// The operator compares with the release that it last accepted, finished or not.
		desired := s.old.Get("status", "version", "desired")
		if desired.Get("image").Text() == image(o) {
			continue
		}

		s.from = nodepool.Version(desired.Get("version").Text())
		s.to = nodepool.Version(nodepool.TagVersion(image(o)))
		if history := s.old.Get("status", "version", "history").Items(); s.from.IsZero() && len(history) > 0 {
			s.from = nodepool.Version(history[0].Get("version").Text())
		}
		if s.from.IsZero() {
			s.from = nodepool.Version(nodepool.TagVersion(image(s.old)))
			s.assumed = true
		}
		out = append(out, s)
	}
	return out
}

func (s releaseStep) known() bool { return !s.from.IsZero() && !s.to.IsZero() }

func (s releaseStep) minors() int { return nodepool.Minor(s.to) - nodepool.Minor(s.from) }

// refusal says why the operator refuses the step, "" when it does not.
func (s releaseStep) refusal() string {
	_, skipped := s.validating().Annotation(nodepool.AnnotationSkipValidation)
	switch {
	case skipped:
		return ""
	case s.minors() < 0:
		return fmt.Sprintf("release %s is an older minor than the HostedCluster's", s.to)
	case s.minors() > 0 && s.object.Get("spec", "networking", "networkType").Text() == "OpenShiftSDN":
		return fmt.Sprintf("release %s is a newer minor, which OpenShiftSDN does not allow", s.to)
	}
	return ""
}

func (s releaseStep) finding(message string) model.Finding {
	at := s.object.Get("spec", "release", "image")
	if s.assumed {
		message += " (the version that it runs is assumed from its release image in the base)"
	}
	return model.Finding{Object: s.object.Ref(), Field: at.Path(), Position: s.object.At(at), Message: message, Assumed: s.assumed}
}

// hostedExample takes a HostedCluster from 4.18.10 to a release.
func hostedExample(release string) model.Example {
	manifest, _, _ := strings.Cut(strings.TrimPrefix(sampleCluster, "---\n"), "status:")
	return example(manifest, sampleCluster, "4.18.10", release)
}
