// Package helm renders charts in process with Helm's engine.
//
// Unlike `helm template`, rendering is deterministic, opens no connection, reads
// only the file system that it is given, and has limits on time and memory.
//
// A chart can be run in two ways. Helm's engine gives the text. If an input is unknown, such as an
// encrypted value, the evaluator of package partial runs the templates instead. It uses a made-up value,
// the stand-in, for that input, and also reports which fields depend on it.
package helm
