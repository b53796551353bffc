package wording

// PatchEdits are the settings that differ inside a patch whose content is hidden. It has no exported field or
// method, so that a type of the public API can embed it.
type PatchEdits struct{ edits []Edit }

// NewPatchEdits wraps edits for embedding.
func NewPatchEdits(edits []Edit) PatchEdits { return PatchEdits{edits} }

func (p PatchEdits) editsInPatch() []Edit { return p.edits }

// PatchEditsOf returns the edits of a value that embeds PatchEdits.
func PatchEditsOf[T interface{ editsInPatch() []Edit }](holder T) []Edit {
	return holder.editsInPatch()
}
