package compare

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// ambiguityNote returns a note for the first object with a duplicate YAML key or conflicting definitions.
func (m *assessment) ambiguityNote(objects ...*model.Object) (note model.NotEvaluated, found bool) {
	note = model.NotEvaluated{ID: "ambiguous", How: "remove one of the duplicate keys, and keep the value that you mean"}
	for _, o := range objects {
		if o != nil && len(o.Duplicates) > 0 {
			note.Because = "key " + o.Duplicates[0].Path + " appears twice, and tools disagree on which value counts"
			if model.JoinsDocuments(o) {
				note.How = `add a line with "---" between the two objects`
			}
			return note, true
		}
		if others, redefined := m.otherDefinitions[o]; redefined {
			note.Because = o.Kind + " " + o.Name + " is defined several times with different content, and the last one applied wins"
			note.How = model.ConflictAdvice(o, others)
			if len(others) == 0 {
				note.How = "use --base live; if the definitions belong to different environments, " + note.How
				note.Because = "the base defines " + o.Kind + " " + o.Name + " several times with different content, so it is unknown which definition to compare with"
			}
			return note, true
		}
	}
	return note, false
}
