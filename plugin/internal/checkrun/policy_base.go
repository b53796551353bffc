package checkrun

// Against returns the policy with another base revision. It keeps the settings of the first one, such
// as the allowed hosts.
func (p Policy) Against(baseRef string) Policy {
	p.baseRef = baseRef
	return p
}
