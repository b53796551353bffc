package render

// outputChange is how the new output of a chart or generator, the head, relates to an earlier one.
type outputChange int

const (
	// outputDiffers means that the same inputs give other output.
	outputDiffers outputChange = iota
	// outputIsSame means that the whole output is the same, so that a version bump is needless.
	outputIsSame
	// comparedPartIsSame means that the compared part is the same. The rest, such as a script that an
	// older RenderPin does not cover, may justify a bump.
	comparedPartIsSame
	// onlyCasesAdded means that there are new cases (sets of inputs), and that the others render as before.
	onlyCasesAdded
)

func (c *Comparison) outputChangeSince(earlier *Side) outputChange {
	head := c.headHashedLike(earlier)
	compared := c.partCoveredBy(earlier, head) // the head, without what the earlier side does not cover
	if len(compared.casesAddedSince(earlier)) > 0 {
		if compared.limitedToCasesOf(earlier).sameOutputAs(earlier) {
			return onlyCasesAdded
		}
		return outputDiffers
	}

	// partCoveredBy returns a copy only if it has left something out.
	isWholeHead := compared == head && !head.hasPartlyPinnedFile()
	switch {
	case !compared.sameOutputAs(earlier):
		return outputDiffers
	case !isWholeHead:
		return comparedPartIsSame
	case c.HasPin && !compared.sameFingerprint(earlier):
		return comparedPartIsSame // only the chart's version label differs, which the pin covers
	}
	return outputIsSame
}
