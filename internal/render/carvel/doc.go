// Package carvel finds the inputs from which ytt and kapp-controller make machines. It runs neither:
// it reads which templates write machine-related objects, which data values and files those use, and
// which folders an App fetches.
//
// Nothing records how ytt is called, so any YAML or JSON mapping may be values, and an overlay is for
// pools unless its matcher names another kind.
//
//   - An edit of a data value, in a file, a ConfigMap or a Secret is unknown if any template for pools
//     reads that key, or takes all of data.values.
//   - An edit of a .star or .lib.yml file, or a file of data.read is unknown if a template for pools,
//     or its values, loads it.
//   - An edit of a template or overlay for pools is unknown if more than a comment changes. If its code
//     only fills in fields, the other fields get ordinary verdicts, so scaling passes.
//   - An edit of a kapp-controller App, or its values is unknown if it fetches pools from this
//     repository or has them inline. Removing it is unknown too; adding one, or editing syncPeriod or
//     paused, is not.
//   - An edit of a template with kapp.k14s.io/versioned is always unknown.
package carvel
