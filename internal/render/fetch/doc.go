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
// In the second case, the publisher sets the version when it packages the chart, and so does check. For
// example, the tag v1.4.2 has a Chart.yaml with "version: 0.0.0", and supplies version 1.4.2. A file://
// dependency with the same placeholder gets that version too, and so does an appVersion such as main.
// Other dependencies come from --source, the cache or --fetch, and the report names one that is missing.
//
// The tags of a repository say nothing about a chart that it has only copied from elsewhere. So the second
// case needs one of these signs that the chart is the repository's own:
//
//   - It is at the top of the repository.
//   - A tag has its name, as pools-1.4.2 does for the chart pools.
//   - It changes between tags, and is in no folder such as vendor or third_party.
//
// An exact version is found quickly if a tag is named after it, however many tags the clone has. A
// range, a version that may be a placeholder, and one without such a tag need a look at every tag. That
// is done once for all charts of the clone.
package fetch
