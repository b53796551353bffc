package valuesfile

import (
	"maps"
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// commonChartKeys are keys that say nothing about which chart a file is for.
var commonChartKeys = []string{
	"affinity", "autoscaling", "commonAnnotations", "commonLabels", "config", "controller", "crds", "enabled", "extraArgs", "extraEnv",
	"extraManifests", "extraObjects", "extraVolumeMounts", "extraVolumes", "fullnameOverride", "global", "image", "imagePullPolicy",
	"imagePullSecrets", "images", "ingress", "installCRDs", "logLevel", "metrics", "monitoring", "nameOverride", "namespaceOverride",
	"nodeSelector", "persistence", "podAnnotations", "podLabels", "podSecurityContext", "priorityClassName", "rbac", "replicaCount",
	"replicas", "resources", "securityContext", "service", "serviceAccount", "serviceMonitor", "tolerations",
}

// commonFileKeys are keys that do not even say that a file holds values.
var commonFileKeys = []string{
	"annotations", "apiVersion", "data", "description", "env", "id", "labels", "metadata", "name", "namespace", "spec", "tags", "title",
	"type", "url", "version",
}

func isCommon(key string) bool {
	return slices.Contains(commonChartKeys, key) || slices.Contains(commonFileKeys, key)
}

// Chart is what is known of the top-level keys that a Helm chart reads. It is used to guess whether a
// changed YAML file that nothing refers to holds values for that chart. The zero value knows no keys.
type Chart struct {
	// AnyKeyReachesPools is true if the templates of machine pools use .Values as a whole, or are not known.
	AnyKeyReachesPools bool

	keys map[string]keyUsage
}

type keyUsage struct {
	// reachesPools is true if a template that affects machine pools names the key.
	reachesPools bool
	// isUsedWhole is true if such a template takes it without naming a field.
	isUsedWhole bool
	// scalars and fields are what values files set it to.
	scalars, fields []string
	// readFields are the fields that such a template names.
	readFields []string
}

func (c *Chart) set(key string, u keyUsage) {
	if c.keys == nil {
		c.keys = map[string]keyUsage{}
	}
	c.keys[key] = u
}

// Clone returns a chart to which keys can be added without changing c.
func (c *Chart) Clone() *Chart {
	return &Chart{AnyKeyReachesPools: c.AnyKeyReachesPools, keys: maps.Clone(c.keys)}
}

// AddFile adds the keys of the chart's defaults, or of one of its values files.
func (c *Chart) AddFile(keys Keys) {
	for key, v := range keys {
		u := c.keys[key]
		if v.parsed.Exists() && v.parsed.IsScalar() {
			u.scalars = append(slices.Clip(u.scalars), v.parsed.Text())
		}
		for field := range v.parsed.Fields() {
			u.fields = append(slices.Clip(u.fields), field)
		}
		c.set(key, u)
	}
}

// AddSubchart adds the key under which a dependency gets its values.
func (c *Chart) AddSubchart(name string) { c.set(name, c.keys[name]) }

// valuesReference matches .Values with up to two keys, which may be arguments of index or get.
var valuesReference = regexp.MustCompile(`\.Values\b(?:(?:\.|\s+")([\w-]+)(?:(?:\.|"\s+")([\w-]+))?)?`)

// AddTemplate adds the keys that a template reads. The template must be one that affects machine pools.
func (c *Chart) AddTemplate(text string) {
	for _, match := range valuesReference.FindAllStringSubmatch(text, -1) {
		key, field := match[1], match[2]
		if key == "" {
			c.AnyKeyReachesPools = true
			continue
		}

		u := c.keys[key]
		u.reachesPools = true
		if field == "" {
			u.isUsedWhole = true
		} else if !slices.Contains(u.fields, field) {
			u.fields = append(slices.Clip(u.fields), field)
		}
		if field != "" && !slices.Contains(u.readFields, field) {
			u.readFields = append(slices.Clip(u.readFields), field)
		}
		c.set(key, u)
	}
}

// EditedValueOfTemplates returns an edited value that the added templates read, such as workers.image, or "". The
// file must evidently be for the chart.
func (c *Chart) EditedValueOfTemplates(before, after Keys) string {
	if !c.Owns(before) && !c.Owns(after) {
		return ""
	}
	return c.PossiblyEditedValue(before, after)
}

// PossiblyEditedValue is EditedValueOfTemplates for a file that may be for any chart.
func (c *Chart) PossiblyEditedValue(before, after Keys) string {
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		u := c.keys[key]
		if !u.reachesPools || before[key].equal(after[key]) {
			continue
		}
		if u.isUsedWhole || !before[key].parsed.IsMap() && !after[key].parsed.IsMap() {
			return key
		}
		for _, field := range slices.Sorted(slices.Values(u.readFields)) {
			if manifest.Canonical(before[key].parsed.Find(field)) != manifest.Canonical(after[key].parsed.Find(field)) {
				return key + "." + field
			}
		}
	}
	return ""
}

// IdentifyingKey returns a key that shows that a changed file may be for the chart, or "". Any key that
// is specific to the chart will do. A common key counts only if it is edited and can change pools.
//
// For a chart with the defaults {controlPlane: {}, image: ami-1, resources: {cpu: 1}}, whose pools read
// .Values.image, these new files give:
//
//	{controlPlane: {size: 3}}       "controlPlane"
//	{image: ami-2, other: 1}        "image"
//	{image: nginx:1.27, port: 80}   "", since it looks like the values of an application
//	{image: {tag: 2}}               "", since the chart expects a scalar
//	{resources: {cpu: 2}}           "", since no pool reads it
func (c *Chart) IdentifyingKey(before, after Keys) string {
	for _, fileKeys := range []Keys{after, before} {
		if specific := c.specificKeys(fileKeys); len(specific) > 0 {
			return firstChanged(specific, before, after)
		}
	}

	for _, fileKeys := range []Keys{after, before} {
		for _, key := range slices.Sorted(maps.Keys(fileKeys)) {
			if c.canChangePools(key, fileKeys) && !before[key].equal(after[key]) { // Comparing a large value is slow.
				return key
			}
		}
	}
	return ""
}

// Owns reports whether a file is evidently for the chart, which is stricter than IdentifyingKey.
func (c *Chart) Owns(keys Keys) bool {
	if len(c.specificKeys(keys)) > 1 {
		return true
	}
	return c.knowsMostOf(keys) && c.IdentifyingKey(nil, keys) != ""
}

// specificKeys lists the keys of a file that the chart has too, except for the common ones.
func (c *Chart) specificKeys(keys Keys) []string {
	var out []string
	for key := range keys {
		if _, known := c.keys[key]; known && !isCommon(key) {
			out = append(out, key)
		}
	}
	slices.Sort(out)
	return out
}

// firstChanged prefers the key that the user edited.
func firstChanged(candidates []string, before, after Keys) string {
	for _, key := range candidates {
		if !before[key].equal(after[key]) {
			return key
		}
	}
	return candidates[0]
}

func (c *Chart) knowsMostOf(keys Keys) bool { return 2*c.countKnownKeys(keys) > len(keys) }

func (c *Chart) countKnownKeys(keys Keys) int {
	known := 0
	for key := range keys {
		if _, has := c.keys[key]; has {
			known++
		}
	}
	return known
}

// canChangePools reports whether a common key, such as image, counts: it must reach a pool and have the
// shape that the chart expects. The image of a machine is not that of a container.
func (c *Chart) canChangePools(key string, keys Keys) bool {
	u, known := c.keys[key]
	if !known {
		return false
	}
	if !u.reachesPools && !c.AnyKeyReachesPools {
		return false
	}
	if slices.Contains(commonFileKeys, key) && !c.knowsMostOf(keys) {
		return false
	}
	isUnexpectedImage := containerImage.MatchString(keys[key].parsed.Text()) && u.takesNoContainerImage()
	hasForeignKeys := c.countKnownKeys(keys) < len(keys)
	if isUnexpectedImage && hasForeignKeys {
		return false
	}
	return u.hasSameShape(keys[key])
}

// containerImage matches a repository with a tag or digest.
var containerImage = regexp.MustCompile(`^[a-z0-9][a-z0-9._/-]*(:[\w.-]+|@sha256:\w+)$`)

// takesNoContainerImage reports whether the chart is known to get another sort of name, such as an AMI.
func (u keyUsage) takesNoContainerImage() bool {
	hasExample := slices.ContainsFunc(u.scalars, func(text string) bool { return text != "" })
	return hasExample && !slices.ContainsFunc(u.scalars, containerImage.MatchString)
}

// hasSameShape reports whether v fits how the chart uses the key: as a scalar, or as a map with its fields.
func (u keyUsage) hasSameShape(v value) bool {
	seenAsScalar, seenAsMap := len(u.scalars) > 0, len(u.fields) > 0
	switch {
	case !v.parsed.Exists():
		return true // a template, or a null that removes a default
	case !v.parsed.IsMap():
		return seenAsScalar || !seenAsMap
	case !seenAsMap:
		return !seenAsScalar
	}

	for field := range v.parsed.Fields() {
		if slices.Contains(u.fields, field) {
			return true
		}
	}
	return u.isUsedWhole
}
