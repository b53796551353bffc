package hooks

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Bypass is a way for a change to reach machines without passing a preflight.
type Bypass struct{ Problem, Fix string }

// Deliveries tells which live Kustomizations, HelmReleases and Applications reach machines.
type Deliveries struct {
	read  Reader
	pools []*model.Object
}

// ReadDeliveries lists the pools, whose labels stand in for a missing inventory.
func ReadDeliveries(ctx context.Context, cluster *source.Cluster) (*Deliveries, error) {
	pools, err := live.Prunable(ctx, cluster)
	return &Deliveries{read: NewReader(cluster), pools: pools}, err
}

// ReachesMachines reports whether a unit itself applies machine-related objects to this cluster.
func (d *Deliveries) ReachesMachines(unit *model.Object) bool {
	if isRemote(unit) {
		return false
	}
	refs, _ := inventory.Entries(unit) // the Job reports an invalid one
	return slices.ContainsFunc(refs, func(ref model.Reference) bool { return kinds.Describes(ref.GroupKind) }) ||
		slices.ContainsFunc(d.pools, (&owner{Object: unit}).installed)
}

// UnitsOf returns a live Kustomization or Application, followed by the units below it.
func UnitsOf(ctx context.Context, read Reader, root *model.Object) ([]*model.Object, error) {
	follow := isFluxUnit
	if root.GroupKind() == manifest.Application {
		follow = func(ref model.Reference) bool {
			return ref.GroupKind == manifest.Application || ref.GroupKind == manifest.ApplicationSet
		}
	}
	owners, err := readOwners(ctx, read, root, follow)
	return lists.Map(owners, func(o *owner) *model.Object { return o.Object }), err
}

// fluxAudit looks for bypasses of one gate.
type fluxAudit struct {
	*Deliveries
	target *model.Object
	runner model.Reference
	units  []*model.Object
	get    getter
	found  []Bypass
}

// FluxBypasses returns the ways around a gate. units are those of the gated Kustomization,
// and runner runs its Job.
func (d *Deliveries) FluxBypasses(ctx context.Context, units []*model.Object, runner model.Reference) (_ []Bypass, err error) {
	target := units[0]
	a := &fluxAudit{Deliveries: d, target: target, runner: runner, units: units}
	a.get = func(ref model.Reference) *model.Object {
		object, failed := d.read(ctx, ref)
		err = cmp.Or(err, failed)
		return object
	}
	if !dependsOn(target, a.get, runner) {
		a.add(target, "does not wait for the preflight", waitAdvice(target, runner))
	}
	for _, unit := range units[1:] {
		if d.ReachesMachines(unit) {
			a.auditSource(unit)
			a.auditValues(unit)
		}
	}
	if err != nil {
		return nil, err
	}
	return a.found, nil
}

func (a *fluxAudit) add(unit *model.Object, problem, fix string) {
	a.found = append(a.found, Bypass{Problem: describe(unit.Reference()) + " " + problem, Fix: fix})
}

func (a *fluxAudit) auditSource(unit *model.Object) {
	if dependsOn(unit, a.get, a.runner, a.target.Reference(), runnerOf(unit)) {
		return
	}
	ref, chart := SourceOf(unit), unit.Get("spec", "chart", "spec")
	if kind := unit.Get("spec", "chart", "kind").Text(); kind == "OCIRepository" {
		if !isPinned(kind, chart) {
			a.add(unit, "has an inline OCI chart with a version range or a moving tag, so Flux installs new versions without a commit", "pin spec.chart.spec.ref to a version tag or a digest")
		}
		return
	}

	source := a.get(ref)
	if source != nil && ref.Kind == "HelmChart" {
		ref, chart = SourceOf(source), source.Get("spec")
		source = a.get(ref)
	}
	switch {
	case ref == SourceOf(a.target):
		a.add(unit, "reads the source by itself, without waiting for the preflight", waitAdvice(unit, a.runner))
	case ref.Kind == "HelmRepository":
		if version := cmp.Or(chart.Get("version").Text(), "*"); !isExactVersion(version) {
			a.add(unit, fmt.Sprintf("has the chart version range %q, so Flux installs new versions without a commit", version), "pin an exact chart version")
		}
	case source == nil || isPinned(source.Kind, source.Get("spec")):
	case unit.Group() == kustomizeGroup:
		a.add(unit, "follows "+describe(ref)+", which moves without a commit to the gated source",
			"pin that source, or run kubectl rollout-pin preflight init flux --kustomization "+unit.Namespace+"/"+unit.Name)
	default:
		a.add(unit, "takes its chart from "+describe(ref)+", which moves without a commit to the gated source", "pin that source to a version tag, a commit or a digest")
	}
}

// auditValues finds values that a unit outside the gate delivers. The Job waits for those
// of the gated Kustomization, but a nested unit applies its own as soon as they change.
func (a *fluxAudit) auditValues(unit *model.Object) {
	for _, ref := range valueRefs(unit) {
		values := a.get(ref)
		if values == nil {
			continue
		}
		from, applied := AppliedBy(values)
		if applied && !slices.ContainsFunc(a.units, func(u *model.Object) bool { return u.Reference() == from }) {
			a.add(unit, "takes values from "+describe(ref)+", which "+describe(from)+" applies outside the gate", "move that "+ref.Kind+" into "+describe(a.target.Reference()))
		}
	}
}

// isPinned reports whether a source names one revision. Flux ranks the fields of spec.ref in this order.
func isPinned(kind string, spec model.Value) bool {
	field := func(name string) string { return spec.Get("ref", name).Text() }
	switch {
	case field("digest") != "" || field("commit") != "":
		return true
	case field("name") != "":
		return strings.HasPrefix(field("name"), "refs/tags/")
	case field("semver") != "":
		return isExactVersion(field("semver"))
	case kind == "OCIRepository":
		// A tag such as latest or stable is meant to move. Helm writes + as _ in tags.
		return isExactVersion(strings.ReplaceAll(field("tag"), "_", "+"))
	}
	return field("tag") != ""
}

func isExactVersion(version string) bool {
	_, err := semver.StrictNewVersion(strings.TrimLeft(version, "=v "))
	return err == nil
}
