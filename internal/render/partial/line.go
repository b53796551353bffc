package partial

import "slices"

// line is a line of template output, with the unknown values and conditions that shape it.
type line struct {
	// path is the line's field. fullPath also continues into list items of branches that are not taken.
	path, fullPath []string
	// knownText has unknownMark for each unknown value, and renderedText has its stand-in.
	knownText, renderedText string
	dependencies            []dependency
	// notTaken is true in a branch that is not rendered, but may be with the real values.
	notTaken          bool
	inMultilineScalar bool
	// blank is true for an empty line within a multi-line scalar.
	blank bool
	// opensPath is true if the line has the last key or item of its path.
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

// digest returns a dependency through which another field depends on this line.
func (l line) digest() dependency {
	digest := dependency{role: placementRole, layout: hash(l.knownText)}
	for _, dep := range l.dependencies {
		digest.layout, digest.causes = hash(digest.layout, dep.id, dep.layout), digest.causes.With(dep.causes)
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
	// id is a digest of the value or condition, and layout describes how it is placed in the text. They are
	// hashed into Field.Token and Field.Layout, by which revisions are compared. Either may be empty.
	id, layout string
	causes     Causes
	// standIn is true if it makes the line's rendered text a mere placeholder.
	standIn bool
	// closes is the condition of the branch that ends here, if any.
	closes string
}

type dependencyRole uint8

const (
	// valueRole is for a value that supplies part of the line's text.
	valueRole dependencyRole = iota
	// guardRole is for the condition of a branch around the line.
	guardRole
	// placementRole is for what decides where the line belongs.
	placementRole
)

func hasGuard(guards []dependency, guard dependency) bool {
	return slices.ContainsFunc(guards, func(other dependency) bool { return other.id == guard.id })
}
