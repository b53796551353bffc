package version

// Highest returns the highest of the versions, ignoring zero ones.
//
// Deprecated: Use [Newer].
func Highest(versions ...Version) Version {
	var high Version
	for _, v := range versions {
		if !v.IsZero() && (high.IsZero() || Newer(v, high, BuildTags)) {
			high = v
		}
	}
	return high
}
