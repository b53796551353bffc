// Package renderversion is the `render-version` command.
//
// Some charts and operators replace machines only when a version number rises, so output that changes
// under the same version never reaches the machines. A pin file, of the kind RenderPin, says how to get
// the output and the version. It also stores the version and the digests of the output as last accepted.
//
// A case is one set of inputs, such as a values file, and a render is the output for it. Fields that
// differ between two renders of a case, such as generated passwords, are not compared.
//
// A comparison has two sides, each a version with its output: the head is new, and the base is old.
package renderversion
