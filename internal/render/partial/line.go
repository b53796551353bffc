package partial

import "slices"

// line is a line of YAML from a Helm chart that is rendered although some values are unknown, as when they are
// encrypted. Made-up values stand in for those, so the text alone cannot show whether the line changes between
// two revisions. Its dependencies are compared too.
type line struct {
	// path leads from the root of the document to the line's field. It ends at a list item that is not
	// rendered, whereas fullPath continues into it.
	path, fullPath []string
	// knownText has unknownMark for each unknown value, and renderedText has the made-up value there.
	knownText, renderedText string
	dependencies            []dependency
	// notTaken is true in a branch that is not rendered, but may be with the real values.
	notTaken          bool
	inMultilineScalar bool
	// blank is true for an empty line within a multi-line scalar.
	blank bool
	// opensPath is true if the field's key or "-" is on this line, and false if the line continues its value.
	opensPath bool
}

const unknownMark = "\x00"

// guards returns the conditions of the branches around the line.
func (l line) guards() []dependency {
	return slices.DeleteFunc(slices.Clone(l.dependencies), func(dep dependency) bool { return dep.role != guardRole })
}

func (l line) isBelow(path []string) bool {
	return len(l.path) >= len(path) && slices.Equal(l.path[:len(path)], path)
}

func (l line) isComputed() bool {
	return slices.ContainsFunc(l.dependencies, func(dep dependency) bool { return dep.role == valueRole })
}

// digest condenses the line's text and dependencies into one dependency, for a field that must change with
// the line. For example, a YAML alias depends on the lines of its anchor.
func (l line) digest() dependency {
	digest := dependency{role: placementRole, layout: hash(l.knownText)}
	for _, dep := range l.dependencies {
		digest.layout = hash(digest.layout, dep.id, dep.layout)
		digest.causes = digest.causes.With(dep.causes)
	}
	return digest
}

// dependency is an unknown value or condition that a line depends on. This line has two, .on in
// guardRole and .secret in valueRole:
//
//	{{- if .on }}
//	password: {{ .secret }}
//	{{- end }}
type dependency struct {
	role dependencyRole
	// id is a digest of the value or condition, such as that of a ciphertext. It may be empty.
	id string
	// layout describes how the value is placed in the text. It may be empty.
	layout string
	// causes say why it is unknown.
	causes Causes
	// isPlaceholder is true if the line's rendered text is made up because of it.
	isPlaceholder bool
	// closes is the id of the condition whose branch ends here, if any.
	closes string
}

type dependencyRole uint8

const (
	// valueRole is for a value that supplies part of the line's text.
	valueRole dependencyRole = iota
	// guardRole is for the condition of a branch around the line.
	guardRole
	// placementRole is for what decides which field the line belongs to, such as a branch that indents it.
	placementRole
)

func hasGuard(guards []dependency, guard dependency) bool {
	for i := range guards {
		if guards[i].id == guard.id {
			return true
		}
	}
	return false
}
