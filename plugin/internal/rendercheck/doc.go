// Package rendercheck reads rendered output and its render version from files, git revisions and
// artifacts, and compares them, for `render-version` and for the gates.
//
// A pin is a RenderPin file. It says where the version is declared, lists cases, and stores the accepted
// fingerprint of their output. A case is one set of inputs, whose output is either read from files or
// rendered from a chart.
//
// The base is the repository before a change, and the head is the repository after it. A Reader turns a
// pin of either into a render.Side, which is a version with its output. The rules of package render then
// compare the two.
package rendercheck
