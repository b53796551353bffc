package mask

import (
	"regexp"
	"strings"
)

// passwordOfUser finds the password in a value such as that of --creds robot:x.
func (m mention) passwordOfUser() (password span, found bool) {
	if !m.takesUser() {
		return span{}, false
	}

	value := m.valueText()
	user := userBeforeColon.FindString(value)
	if user == "" || userWithColons.MatchString(value) {
		return span{}, false
	}

	password = span{m.value.start + len(user), m.value.end}
	if !m.quoted {
		password, _ = valueAt(m.text, password.start) // it may have quotes of its own
	}
	word := m.text[password.start:password.end]
	return password, len(word) >= minSecretLength && !isVariable(word)
}

// takesUser reports whether the value may be user:password.
func (m mention) takesUser() bool {
	if m.class == userName {
		return m.syntax == joinedByAssignment
	}
	return m.class == secretName && strings.Contains(strings.ToLower(m.name), "cred")
}

var (
	// userBeforeColon begins user:password. Kubernetes and AWS have colons in the names of users.
	userBeforeColon = regexp.MustCompile(`^[\w.@%+$-]+:`)
	userWithColons  = regexp.MustCompile(`^(?:system|kube|arn|urn|serviceAccount|\d+):|^[^:]*://`)
)
