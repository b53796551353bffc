package version

// Build is the build metadata without its plus sign.
//
// Deprecated: Use [Version.Printed].
func (v Version) Build() string { return v.parts().build }
