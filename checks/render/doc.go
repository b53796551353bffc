// Package render finds changes of rendered output that nobody declared.
//
// A renderer (a node configuration operator, a chart, a code generator) has a render version,
// which is part of what its machines hash. Output that changes while the version stays looks like
// drift on every node and is never corrected. The package fingerprints rendered output without its
// secrets, and compares version and output with a pin (the stored fingerprint) or with earlier output.
//
// A case is one set of inputs. It is rendered once for each bundle (set of secret values), and the
// values on which those renders disagree are taken to be secrets. Case.Merge leaves them out,
// NewSide computes the fingerprint, and Comparison.Verdict decides. Of a script that contains a secret,
// only the words that differ are left out, also if the script is encoded.
//
// A Comparison has up to three sides, each with a version and a fingerprint: the head is the new
// output, the base is the output before the change, and the pin is what a RenderPin file recorded. A pin
// has only digests, so it shows which documents changed, but not which fields.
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
