package model

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRemediesAreReplacedByKindAndNotByText(t *testing.T) {
	fix := NewFix(Remedy{Text: "revert approve.yaml"}, Remedy{Kind: RemedyApprove, Text: "approve"}, Remedy{Kind: RemedyCaveat, Text: "annotations are ignored"})

	edited := SubstituteRemedy(PrependRemedy(fix, "use --fetch"), RemedyApprove, Remedy{Text: "see below"})

	assert.Equal(t, "use --fetch, or revert approve.yaml, or see below; annotations are ignored", edited.Description)
	assert.Equal(t, "approve", fix.Remedies[1].Text, "other formats still read the original")
}

func TestAdviceWithoutRemediesKeepsItsDescription(t *testing.T) {
	fix := &Fix{Description: "sync again"}

	assert.Equal(t, "sync again", SubstituteRemedy(fix, RemedyApprove, Remedy{Text: "see below"}).Description)
	assert.Equal(t, "use --fetch, or sync again", PrependRemedy(fix, "use --fetch").Description)
}

func TestAdviceKeepsAClosingReviewApart(t *testing.T) {
	review := Remedy{Kind: RemedyReview, Text: ReviewAdvice}
	for name, c := range map[string]struct {
		advice Advice
		want   Fix
	}{
		"no review":     {Advise("use --fetch"), Fix{Description: "use --fetch"}},
		"only a review": {AdviseReview(), Fix{Description: ReviewAdvice, Remedies: []Remedy{review}}},
		"a review at the end": {
			AdviseOrReview("use --fetch").FollowedBy(""),
			Fix{Description: "use --fetch, or " + ReviewAdvice, Remedies: []Remedy{{Text: "use --fetch"}, review}},
		},
		"a review before a clause": {AdviseReview().FollowedBy(", or use --unrelated"), Fix{Description: ReviewAdvice + ", or use --unrelated"}},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, &c.want, c.advice.Fix()) })
	}
}
