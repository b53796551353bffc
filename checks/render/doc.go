// Package render finds changes of rendered output that nobody declared.
//
// A renderer (a node configuration operator, a chart, a code generator) carries
// an integer render version that is part of what its machines hash. Output that
// changes under an unchanged version looks like drift on every node and is never
// corrected. The package fingerprints rendered output with its
// secrets left out, and judges a pair of version and output against a pin or
// against the output that was there before.
//
// Case.Merge keeps the values on which all secrets bundles agree, Digest makes the
// fingerprint of every key path, and Comparison.Verdict decides.
//
// A renderer written in Go can use it in a unit test of its own: see Fingerprint
// and Verify.
//
// Objects are matched by API version, kind, namespace and name, apart from a hash in the name.
// Documents without metadata, as in Talos, are matched by kind and name; their order is part of the
// fingerprint.
//
// Comments do not count, but a first line such as #cloud-config or "## template: jinja" does, because
// cloud-init acts on it. Its path is /~first-line.
package render
