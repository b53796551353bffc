package locate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Trace returns the causes of a pool, with those in templated output at the edited line. A template
// does not say where a value came from, so Trace looks for the value among the edited lines.
func (l *Locator) Trace(r *rollout.Rollout) []rollout.Cause {
	outcomes := l.sides.Delivery.Outcomes()
	if len(outcomes) == 0 || len(r.Because) == 0 {
		return r.Because
	}

	pool := l.sides.Delivery.Outcome(verdict.DefinitionOf(r))
	causes := slices.Clone(r.Because) // equal Clusters share them
	for i, cause := range causes {
		u := templating(cause, pool, outcomes)
		if u == nil {
			continue
		}

		causes[i].Position = l.editInUnit(u, r, cause)
		if cause.Inside || r.How == rollout.Deleted {
			continue
		}
		if bump := chartBump(u); bump != "" {
			causes[i].Via = append([]string{bump}, cause.Via...)
		}
	}
	return causes
}

// editInUnit finds the likeliest edit among the sources of a unit. A cause that has a line of
// its own gives way only to an edit with its value.
func (l *Locator) editInUnit(u *target.Unit, r *rollout.Rollout, cause rollout.Cause) model.Position {
	best := u.Position()
	most := -1
	if cause.Line > 0 && !outside(u, cause) {
		best = cause.Position
		most = valueMatch - 1
	}

	clues := valueClues(cause.Path, l.changedInputs(r))
	for _, e := range lists.Concat(sourcesOf(u.Unit), l.diffs.editsOf) {
		if score := e.score(cause, r, clues); score > most {
			best = e.Position
			most = score
		}
	}

	best.Template = cause.Template
	if best.Template == "" && outside(u, cause) {
		best.Template = cause.File
	}
	return best
}

// chartBump is empty unless a release gets another version of its chart.
func chartBump(u *target.Unit) string {
	hadVersion := u.Peer != nil && u.Peer.ChartVersion != ""
	if !hadVersion || u.Peer.ChartVersion == u.ChartVersion {
		return ""
	}
	return "chart " + u.Chart + " " + u.Peer.ChartVersion + " -> " + u.ChartVersion
}

// templating finds the unit whose chart, variables, pinned source or ApplicationSet
// produced a cause, if one did.
func templating(cause rollout.Cause, pool *apply.Outcome, all []*apply.Outcome) *target.Unit {
	isDelivered := pool != nil && len(pool.Head) > 0
	if isDelivered && producedByUnitOf(pool.Head[0], cause) {
		return pool.Head[0].Unit
	}
	if !isFromChart(cause) {
		return nil
	}

	for _, o := range all {
		if !o.Changes() || len(o.Head) == 0 {
			continue
		}
		if o.Head[0].Origin.Template == cause.Template {
			return o.Head[0].Unit
		}
	}
	return nil
}

func isFromChart(cause rollout.Cause) bool { return cause.Template != "" && cause.Line == 0 }

func producedByUnitOf(pool target.Member, cause rollout.Cause) bool {
	u := pool.Unit
	isCause := func(p model.Placeholder) bool { return p.Position == cause.Position }
	switch {
	case isFromChart(cause):
		return u.Chart != "" && u.Changed()
	case u.Owner != nil && u.Owner.Kind == manifest.ApplicationSet.Kind:
		return true
	case u.Definition != nil && slices.ContainsFunc(pool.Placeholders, isCause):
		return true
	case cause.Line == 0 && u.Changed():
		return true
	}
	return outside(u, cause)
}

// outside reports whether a cause lies in a pinned revision, which is no part of the diff.
func outside(u *target.Unit, cause rollout.Cause) bool {
	return slices.ContainsFunc(u.Revisions, func(r render.Revision) bool { return r.Exact && strings.Contains(cause.File, r.Ref+":") })
}

// sourcesOf lists the files that may hold a unit's values, the likeliest first.
func sourcesOf(u *render.Unit) []string {
	files := slices.Clone(u.Inputs)
	slices.Reverse(files) // values files are read after the chart
	for _, provider := range u.Providers {
		files = append(files, provider.Inputs...)
	}
	if u.Definition != nil {
		files = append(u.Definition.Files(), files...)
		if len(u.Definition.Placeholders) > 0 || u.Definition.Origin.Template != "" {
			files = append(files, sourcesOf(cmp.Or(u.Parent, new(render.Unit)))...)
		}
	}
	return files
}
