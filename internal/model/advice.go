package model

// Advice says what the user can do about a change that cannot be evaluated. It keeps a closing offer to review
// the change apart from its text, because a report makes that offer only once. Unlike a Fix, it is comparable.
type Advice struct {
	// Text may be empty if a review is the only remedy.
	Text string
	// OrReview makes ReviewAdvice the last remedy.
	OrReview bool
}

// Advise returns advice that is shown as it is.
func Advise(text string) Advice { return Advice{Text: text} }

// AdviseReview returns advice that knows nothing better than an approval.
func AdviseReview() Advice { return Advice{OrReview: true} }

// AdviseOrReview returns advice that offers text, such as "run with --fetch", and then ReviewAdvice.
func AdviseOrReview(text string) Advice { return Advice{Text: text, OrReview: true} }

// Fix returns the advice for a finding.
func (a Advice) Fix() *Fix {
	review := Remedy{Kind: RemedyReview, Text: ReviewAdvice}
	switch {
	case !a.OrReview:
		return &Fix{Description: a.Text}
	case a.Text == "":
		return NewFix(review)
	}
	return NewFix(Remedy{Text: a.Text}, review)
}

func (a Advice) String() string { return a.Fix().Description }

// FollowedBy continues the sentence with a clause, which may be empty. A review before that clause becomes a
// part of the text, since a report cannot leave it out.
func (a Advice) FollowedBy(clause string) Advice {
	if clause == "" {
		return a
	}
	return Advise(a.String() + clause)
}
