package evaluate

// DigestOfDeletion returns the digest of the approval that a deleted object with an unknown effect needs.
func (c Change) DigestOfDeletion() (digest string, isDeletion bool) {
	if c.needed == nil {
		return "", false
	}
	return c.needed.request.Digest, c.needed.request.IsDeletion
}
