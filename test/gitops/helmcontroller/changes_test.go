package helmcontroller

// change is one commit to a repository with the pool web.
type change struct {
	name          string
	before, edits files
	// want is both our verdict, and the worst that Flux does in any order.
	want fate
	// ifChartIsLate is a known difference: what happens if the values arrive before source-controller has
	// packaged the chart of the same commit. docs/limits.md names that race.
	ifChartIsLate fate
}

var changes = []change{
	{
		name:   "a pool grows",
		before: repository(release(fromGit, web)),
		edits:  release(fromGit, "values: {pools: {web: {replicas: 6}}}"),
		want:   stays,
	},
	{
		name:   "a pool shrinks",
		before: repository(release(fromGit, web)),
		edits:  release(fromGit, "values: {pools: {web: {replicas: 2}}}"),
		want:   shrinks,
	},
	{
		name:   "an inline value overrides a targetPath",
		before: repository(valuesAndScalars("{}"), release(fromGit, from(zoneByPath), webInZone("a"))),
		edits:  release(fromGit, from(zoneByPath), webInZone("b")),
		want:   rolls,
	},
	{
		name:   "an inline value overrides a targetPath in the map of an earlier source",
		before: repository(valuesAndScalars("pools: {web: {replicas: 4}}"), release(fromGit, from(valuesFile, sizeByPath), web)),
		edits:  release(fromGit, from(valuesFile, sizeByPath), "values: {pools: {web: {replicas: 2}}}"),
		want:   shrinks,
	},
	{
		name:   "a later values file overrides a targetPath",
		before: repository(valuesAndScalars("zone: a"), release(fromGit, from(zoneByPath, valuesFile), web)),
		edits:  valuesAndScalars("zone: b"),
		want:   rolls,
	},
	{
		name:   "a targetPath overrides an inline value in a map that no other source has",
		before: repository(valuesAndScalars("{}"), release(fromGit, from(sizeByPath), web)),
		edits:  release(fromGit, from(sizeByPath), "values: {pools: {web: {replicas: 2}}}"),
		want:   stays,
	},
	{
		name:   "a pool is added",
		before: repository(release(fromGit, web)),
		edits:  release(fromGit, "values: {pools: {web: {replicas: 4}, gpu: {replicas: 1}}}"),
		want:   stays,
	},
	{
		name:   "a pool gets another zone",
		before: repository(release(fromGit, web)),
		edits:  release(fromGit, webInZone("b")),
		want:   rolls,
	},
	{
		name:   "a pool is removed",
		before: repository(release(fromGit, web)),
		edits:  release(fromGit),
		want:   deleted,
	},
	{
		name:   "a kept pool is removed",
		before: repository(release(fromGit, web), chart(gitChart, "1.0.0", keepsPools)),
		edits:  release(fromGit),
		want:   stays,
	},
	{
		name:   "the release is removed",
		before: repository(release(fromGit, web)),
		edits:  files{releaseFile: ""},
		want:   deleted,
	},
	{
		name:   "the release is renamed",
		before: repository(release(fromGit, web)),
		edits:  release(fromGit, web, "releaseName: store"),
		want:   deleted,
	},
	{
		name:   "a new chart edits an annotation",
		before: repository(release(fromGit, web)),
		edits:  chart(gitChart, "1.1.0", hasAnotherTeam),
		want:   stays,
	},
	{
		name:   "a new chart reads both names of a value",
		before: repository(release(fromGit, web)),
		edits:  chart(gitChart, "1.1.0", readsBoth),
		want:   stays,
	},
	{
		name:   "a new chart has another default",
		before: repository(release(fromGit, web)),
		edits:  chart(gitChart, "1.1.0", defaultsToB),
		want:   rolls,
	},
	{
		name:   "a new default is pinned in the same commit",
		before: repository(release(fromGit, web)),
		edits:  merge(chart(gitChart, "1.1.0", defaultsToB), release(fromGit, webInZone("a"))),
		want:   rolls,
	},
	{
		name:   "a value is renamed with a bump",
		before: repository(release(fromGit, web)),
		edits:  merge(chart(gitChart, "1.1.0", readsGroups), release(fromGit, webAsGroup)),
		want:   deleted,
	},
	{
		name:   "a value is renamed without a bump",
		before: repository(release(fromGit, web)),
		edits:  merge(chart(gitChart, "1.0.0", readsGroups), release(fromGit, webAsGroup)),
		want:   deleted,
	},
	{
		name:   "a value is renamed in a chart that follows revisions",
		before: repository(release(fromRevisions, web)),
		edits:  merge(chart(gitChart, "1.0.0", readsGroups), release(fromRevisions, webAsGroup)),
		want:   deleted,
	},
	{
		name:   "the size is renamed without a bump",
		before: repository(release(fromGit, web)),
		edits:  merge(chart(gitChart, "1.0.0", readsSize), release(fromGit, "values: {pools: {web: {size: 4}}}")),
		want:   shrinks,
	},
	{
		name:   "a value becomes the default without a bump",
		before: repository(release(fromGit, webInZone("b"))),
		edits:  merge(chart(gitChart, "1.0.0", defaultsToB), release(fromGit, web)),
		want:   rolls,
	},
	{
		name:          "a value becomes the default with a bump",
		before:        repository(release(fromGit, webInZone("b"))),
		edits:         merge(chart(gitChart, "1.1.0", defaultsToB), release(fromGit, web)),
		want:          stays,
		ifChartIsLate: rolls,
	},
	{
		name:   "a chart is renamed together with InPlaceUpdate",
		before: repository(release(fromGit, web)),
		edits:  merge(chart(gitChart, "1.1.0", hasAnotherName), release(fromGit, web, inPlace)),
		want:   deleted,
	},
	{
		name:   "a chart is renamed after InPlaceUpdate",
		before: repository(release(fromGit, web, inPlace)),
		edits:  chart(gitChart, "1.1.0", hasAnotherName),
		want:   stays,
	},
	{
		name:   "the version and the values change in one object",
		before: repository(release(fromRepository("1.0.0"), web)),
		edits:  release(fromRepository("2.0.0"), webAsGroup),
		want:   stays,
	},
	{
		name:   "an inline tag and the values change",
		before: repository(release(fromInlineOCI("1.0.0"), web)),
		edits:  release(fromInlineOCI("2.0.0"), webAsGroup),
		want:   stays,
	},
	{
		name:   "an OCIRepository and the values change",
		before: repository(ociSource("hub", "1.0.0"), release(fromOCI, web)),
		edits:  merge(ociSource("hub", "2.0.0"), release(fromOCI, webAsGroup)),
		want:   deleted,
	},
	{
		name:   "a HelmChart and the values change",
		before: repository(helmChart("1.0.0"), release(fromHelmChart, web)),
		edits:  merge(helmChart("2.0.0"), release(fromHelmChart, webAsGroup)),
		want:   deleted,
	},
	{
		name:   "the old chart rejects the new values",
		before: repository(ociSource("hub", "1.2.0"), release(fromOCI, web)),
		edits:  merge(ociSource("hub", "2.0.0"), release(fromOCI, webAsGroup)),
		want:   stays,
	},
	{
		name:   "the tag changes after the values have both names",
		before: repository(ociSource("hub", "1.0.0"), release(fromOCI, "values: {pools: {web: {replicas: 4}}, groups: {web: {replicas: 4}}}")),
		edits:  ociSource("hub", "2.0.0"),
		want:   stays,
	},
	{
		name:   "a new default is pinned beside the source",
		before: repository(ociSource("hub", "1.0.0"), release(fromOCI, web)),
		edits:  merge(ociSource("hub", "1.1.0"), release(fromOCI, webInZone("a"))),
		want:   stays,
	},
	{
		name:   "a new default is pinned apart from the source",
		before: repository(ociSource("other", "1.0.0"), release(fromOCI, web)),
		edits:  merge(ociSource("other", "1.1.0"), release(fromOCI, webInZone("a"))),
		want:   rolls,
	},
	{
		name:   "the release overrides an edit of watched values",
		before: repository(values("hub", watched, "zone: a"), release(fromGit, valuesFrom, web)),
		edits:  merge(values("hub", watched, "zone: b"), release(fromGit, valuesFrom, webInZone("a"))),
		want:   rolls,
	},
	{
		name:   "the release overrides an edit of unwatched values",
		before: repository(values("hub", "", "zone: a"), release(fromGit, valuesFrom, web)),
		edits:  merge(values("hub", "", "zone: b"), release(fromGit, valuesFrom, webInZone("a"))),
		want:   stays,
	},
	{
		name:   "the version changes with watched values",
		before: repository(values("hub", watched, "pools: {web: {replicas: 4}}"), release(fromRepository("1.0.0"), valuesFrom)),
		edits:  merge(values("hub", watched, "groups: {web: {replicas: 4}}"), release(fromRepository("2.0.0"), valuesFrom)),
		want:   deleted,
	},
	{
		name:   "the version changes with unwatched values",
		before: repository(values("hub", "", "pools: {web: {replicas: 4}}"), release(fromRepository("1.0.0"), valuesFrom)),
		edits:  merge(values("hub", "", "groups: {web: {replicas: 4}}"), release(fromRepository("2.0.0"), valuesFrom)),
		want:   stays,
	},
	{
		name:   "the version changes with the values of another Kustomization",
		before: repository(values("other", "", "pools: {web: {replicas: 4}}"), release(fromRepository("1.0.0"), valuesFrom)),
		edits:  merge(values("other", "", "groups: {web: {replicas: 4}}"), release(fromRepository("2.0.0"), valuesFrom)),
		want:   deleted,
	},
}
