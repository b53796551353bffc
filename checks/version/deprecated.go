package version

// Highest is the counterpart of Lowest.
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
