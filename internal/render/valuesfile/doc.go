// Package valuesfile tells from its keys whether a file may hold the values of a Helm chart.
//
// Keys are the top-level ones of YAML, JSON and their templates. One that the chart has too is
// evidence, but common keys prove less:
//
//   - A key of any chart, such as image or resources, counts only if it is edited, a template of
//     pools reads it, and its shape fits.
//   - A key of any file, such as name or version, counts only if the chart has most of the file's keys.
//   - For a chart that was not downloaded, the keys of its values files are used. Common ones then
//     count only for an entry of the setting releases.
//
// A chart that no unit installs is rendered with the files that it owns: those in its folder with
// "values" in their name, and those of which it has most keys, or two uncommon ones.
//
// The file of a well-known tool is never values. A name that values may have too, such as
// environment.yml, also needs that tool's keys.
package valuesfile
