package said

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	pin   = "pin the pool to its present version before the upgrade"
	raise = "raise the pin only after the control plane runs that version"
)

func TestAdviceIsGivenOnce(t *testing.T) {
	const listSecrets = `kubectl get secrets -o go-template='{kind: List, items: [a b c d e f g h], more: 1}' -n `
	first, second, other := Entry("a/b", "at x:1"), Entry("a/b", "at x:2"), Entry("c/d", "")
	for _, test := range []struct {
		name    string
		earlier []advice
		next    advice
		want    string
	}{
		{"the previous finding of the rule has it", []advice{{pin, first}}, advice{pin, second}, "as above"},
		{"another rule has it", []advice{{pin, first}}, advice{pin, other}, "as for a/b above"},
		{"other advice stands between", []advice{{pin, first}, {"wait", other}}, advice{pin, second}, "as for a/b above"},
		{"the rule gave different advice too", []advice{{pin, first}, {raise, second}}, advice{pin, other}, "as for a/b at x:1 above"},
		{"no name tells the sources apart", []advice{{pin, other}, {raise, other}}, advice{pin, first}, `see "pin the pool..." above`},
		{"it is short", []advice{{"use --base live", first}}, advice{"use --base live", second}, "use --base live"},
		{"it has a further alternative", []advice{{pin, first}}, advice{pin + ", or wait", other}, "as for a/b above, or wait"},
		{"it lacks an alternative", []advice{{pin + ", or wait", first}}, advice{pin, other}, `see "pin the pool..." above`},
		{"it shares a sentence", []advice{{"wait; " + raise, first}}, advice{"stop. R" + raise[1:], other}, `stop. See "raise the pin..." above`},
		{"only its first step differs", []advice{{"set v1, and " + raise, first}}, advice{"set v2, and " + raise, second}, "set v2, and continue as above"},
		{"its clause goes on", []advice{{pin, first}}, advice{pin + " of rome", other}, pin + " of rome"},
		{"the earlier clause goes on", []advice{{pin + " of rome", first}}, advice{pin, other}, pin},
		{"it introduces another command", []advice{{pin + ": edit a", first}}, advice{pin + ": edit b", other}, pin + ": edit b"},
		{"its command differs in one word", []advice{{listSecrets + "a", first}}, advice{listSecrets + "b", other}, listSecrets + "b"},
		{"its command is the same", []advice{{"list them: " + listSecrets + "a", first}}, advice{"add them: " + listSecrets + "a", other}, "add them: as for a/b above"},
	} {
		t.Run(test.name, func(t *testing.T) {
			record := New()
			for _, earlier := range test.earlier {
				assert.Equal(t, earlier.text, record.Advice(earlier.text, earlier.source))
			}
			assert.Equal(t, test.want, record.Advice(test.next.text, test.next.source))
		})
	}
}

func TestShortenedFixKeepsItsCommand(t *testing.T) {
	record := New()
	record.Advice(pin, Section("next"))
	fix := model.NewFix(model.Remedy{Text: pin}, model.Remedy{Text: "accept it"}, model.Remedy{Kind: model.RemedyCommand, Text: "`approve -f 'a  b'`"})

	prose, command := model.CutCommand(record.Fix(fix, Entry("a/b", "")))
	assert.Equal(t, `see "next" above, or accept it:`, prose)
	assert.Equal(t, "approve -f 'a  b'", command)
}

func TestShownFindingsAndTheRemainderAddUp(t *testing.T) {
	findings := []*model.Finding{
		{Rule: "a/shown-twice", Severity: model.Warning},
		{Rule: "a/shown-twice", Severity: model.Warning},
		{Rule: "a/shown-twice", Severity: model.Warning},
		{Rule: "a/other", Severity: model.Warning},
		{Rule: "a/suppressed", Severity: model.Error, Suppressed: &model.Suppression{}},
		{Rule: "a/hidden", Severity: model.Info},
		{Rule: "a/hidden", Severity: model.Info},
	}
	record := New()
	record.Show(findings[0], 2)

	assert.Equal(t, "Not listed above: 2 warnings (a/other, a/shown-twice), 2 infos (a/hidden).", record.Remainder(findings))
	assert.Empty(t, record.Remainder(findings[:2]))
}

func TestFactIsReplacedOnlyForItsOwnSubject(t *testing.T) {
	const reason = "the release is too old, so the operator stops reconciling the pool"
	record := New()
	record.Fact("NodePool a/web", reason+" until it is reverted", Entry("a/b", ""))

	assert.Equal(t, "as for a/b above", record.Fact("NodePool a/web", reason, PoolCause()))
	assert.Equal(t, reason, record.Fact("NodePool a/db", reason, PoolCause()))
	assert.Equal(t, reason, record.Fact("NodePool a/web", reason, Entry("a/b", "")), "a namesake in another folder")
	assert.Equal(t, "the release is too old", record.Fact("NodePool a/web", "the release is too old", PoolCause()))

	record.Fact("NodePool a/web", "its namesake has another fault, which the same rule reports", Entry("a/b", ""))
	assert.Equal(t, reason, record.Fact("NodePool a/web", reason, PoolCause()))
}

func TestQuotationIsReplacedOnlyWhereItIsQuoted(t *testing.T) {
	const message = "no new machine has reached the ignition server"
	record := New()
	record.Quote(message)

	assert.Equal(t, "Ready is False: (see above)", record.Message("Ready is False: "+message))
	assert.Equal(t, message+" for 2h", record.Message(message+" for 2h"))
}
