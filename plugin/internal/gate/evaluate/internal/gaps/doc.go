// Package gaps finds the parts of a Kustomization, HelmRelease or other unit that could not be
// rendered. Without --fetch, the remote base in this kustomization is one:
//
//	resources:
//	- https://git.example.com/team/addons//base?ref=v1
//
// Its objects cannot be compared, so the gaps of the two revisions are compared instead:
//
//	Base      Head      Result
//	?ref=v1   ?ref=v1   an unchanged gap, which normally passes
//	?ref=v1   ?ref=v2   a changed gap of the head, which normally needs an approval
//	?ref=v1   no entry  a changed gap of the base, whose objects may be pruned
//
// # Files
//
//	find.go, in_head.go, in_base.go         which gaps a change has
//	rules.go, risks.go, assumptions.go      whether a gap passes
//	build_errors.go, ignorable.go           whether it ends the run with an error, or can be left out
//	digests.go, downloads.go                what its approval stores
//	broken_units.go, stops.go               units that do not build, or are not applied
//	*dependenc*.go, unit_values.go          whether pools need what was not rendered
//	unrelated*.go, add_on*.go               whether they need the objects of an add-on
//	generator_*.go, configs.go              ApplicationSets that need data from outside git
//	latent*.go                              charts whose output may not show a change
//	moved.go, removed_folders.go            files and folders that are gone
package gaps
