// Package fetch provides remote charts, artifacts, files and git revisions: from a local
// copy, from the cache or, if that is enabled, from the hosts that are allowed.
//
// Up to eight downloads run at a time. A server that sends nothing for 30 seconds is not contacted again.
//
// An OCIRepository follows Flux's rules: a range also matches tags that begin with v, and semverFilter
// and layerSelector.mediaType apply. Without a selector, the chart layer or else the first layer is
// used. If the artifact is built from this repository, the work tree is used instead, unless the source
// names an exact version or a digest.
//
// # Charts from the tags of a clone
//
// The version that a tag supplies depends on its Chart.yaml:
//
//   - If it has a real version, the tag supplies that version. If several tags have it, the one named
//     after it counts. Without such a tag, all must have the same chart.
//   - If it has 0.0.0, or the same 0.1.0 or 0.0.x at every tag, the tag supplies the version in the
//     tag's name, unless that name is for another chart.
//
// The second case needs a sign that the chart is not a vendored copy: it is at the top of the
// repository, a tag has its name, or it changes between tags outside a folder such as vendor or
// third_party. The publisher then sets the version when packaging, and so does check. It also sets that
// of file:// dependencies with the same placeholder, and an appVersion such as main. Other dependencies
// come from --source, the cache or --fetch, and the report names one that is missing.
//
// An exact version is found quickly if a tag is named after it, however many tags the clone has. A
// range, a version that may be a placeholder, and one without such a tag need a look at every tag. That
// is done once for all charts of the clone.
package fetch
