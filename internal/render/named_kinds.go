package render

import "slices"

// SetKindSearch sets the function that reports whether any source text of a unit names a kind.
// MayDeliverKinds calls it only if Recipe.Unrelated returns true.
func (r *Recipe) SetKindSearch(namesKind func(kind string) bool) { r.namesKind = namesKind }

// MayDeliverKinds reports whether a unit may deliver anything that affects Cluster API objects, or an
// object of one of the kinds. It searches the unit's texts and renders nothing.
func (u *Unit) MayDeliverKinds(kinds []string) bool {
	if !u.IsUnrelated() || u.node.namesKind == nil {
		return true
	}
	return slices.ContainsFunc(kinds, u.node.namesKind)
}
