package trial

import (
	"bytes"
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// placeholders holds the values for the templates in which a table.Platform describes the attributes of
// a simulated machine. For the first member of an Auto Scaling group, while it starts:
//
//	id: "i-0a00000000000{n}"    becomes i-0a000000000001000
//	instance_state: "{state}"   becomes pending
//	private_ip: "{address}"     becomes 10.0.0.10
type placeholders struct {
	member        Member
	number, state string
	// resource is nil for a member of a group.
	resource *Resource
}

// firstMemberNumber gives the members of a group numbers of equal length.
const firstMemberNumber = 1000

func (r *Run) placeholdersFor(p *table.Platform, m Member) placeholders {
	values := placeholders{member: m, number: strconv.Itoa(firstMemberNumber + m.Number), state: stateName(p, m.State)}
	if p.StatesInAnyCase && r.evaluator.usesUpperCaseStates() {
		values.state = strings.ToUpper(values.state)
	}
	return values
}

func stateName(p *table.Platform, state State) string {
	words := p.States
	return [...]string{Running: words.Running, Starting: words.Starting, Stopping: words.Stopping, Stopped: words.Stopped, Terminated: words.Terminated}[state]
}

// usesUpperCaseStates guesses which spelling a module expects, for clouds that report either.
func usesUpperCaseStates(root *module.Module) bool {
	found := false
	root.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			found = found || bytes.Contains(f.Source, []byte("RUNNING"))
		}
	})
	return found
}

func (p placeholders) attributes(texts map[string]string) map[string]cty.Value {
	fields := make(map[string]cty.Value, len(texts)+1)
	for name, text := range texts {
		if text == "{current}" { // whether it has the latest launch configuration
			fields[name] = cty.BoolVal(!p.member.Outdated)
		} else {
			fields[name] = cty.StringVal(p.fill(text))
		}
	}
	return fields
}

func (p placeholders) fill(text string) string {
	before, rest, found := strings.Cut(text, "{")
	if !found {
		return text
	}
	name, after, _ := strings.Cut(rest, "}")
	return before + p.valueOf(name) + p.fill(after)
}

func (p placeholders) valueOf(name string) string {
	switch name {
	case "n":
		return p.number
	case "state":
		return p.state
	case "address":
		return p.member.address()
	}
	if p.resource == nil { // It is a member of a group.
		return p.member.Zone // Its only other placeholder is {zone}.
	}
	// Any other name is an argument of the resource, such as {availability_zone}.
	return cmp.Or(KnownText(p.resource.Value(name)), UnknownMark)
}

func (m Member) address() string { return fmt.Sprintf("10.0.%d.%d", m.Number/200, 10+m.Number%200) }
