package mask

import (
	"path"
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// collectBesideCredentialName adds the secrets of a map in which one field names a credential, and another
// holds it. Where users choose the keys, as in a topology variable (r.schemaless), that can be any field.
// In a map with a schema, it is only "value" or "values":
//
//	{header: Authorization, value: x}  x is secret anywhere
//	{env: DB_PASS, text: x}            x is secret only without a schema
//	{env: DB_PASS, from: {name: x}}    x is a reference, and not secret
func (c *collector) collectBesideCredentialName(object model.Value, r fieldRole) {
	var namingKeys []string
	for key, field := range object.Fields() {
		if NamesCredential(key, field.Text()) || isFileOfCredential(key, object) {
			namingKeys = append(namingKeys, key)
		}
	}
	if len(namingKeys) == 0 {
		return
	}

	for key, field := range object.Fields() {
		// If two fields look like names, either may be the credential.
		isTheName := len(namingKeys) == 1 && namingKeys[0] == key
		if isTheName || !r.mayHoldCredentialNamedBeside(key) {
			continue
		}
		c.collectNamedValue(field, r)
	}
}

// collectNamedValue adds the texts of a value at any depth, except references such as secretKeyRef.
func (c *collector) collectNamedValue(v model.Value, r fieldRole) {
	c.secrets.Add(v.Text())
	for _, item := range v.Items() {
		c.collectNamedValue(item, r)
	}
	for key, field := range v.Fields() {
		if r.mayHoldCredentialNamedBeside(key) {
			c.collectNamedValue(field, r)
		}
	}
}

func (r fieldRole) mayHoldCredentialNamedBeside(key string) bool {
	if isValueKey(key) {
		return true
	}
	identifies := roleOf(key).isReference || key == "key" || key == "apiVersion"
	return r.schemaless && !identifies
}

// bareName is the name of a flag, a header, a variable or a prompt.
var bareName = regexp.MustCompile(`^-{0,2}[A-Za-z][\w.-]{0,63}( [A-Za-z]+){0,2}[:=]?$`)

// NamesCredential reports whether a field says that a value beside it is a credential, as
// {flag: --password} does. One such as {secretName: registry-token} names an object instead.
func NamesCredential(key, text string) bool {
	if !mayNameCredential(text) || !bareName.MatchString(text) {
		return false
	}
	if roleOf(key).underSecretName || booleanFlagPrefix.MatchString(text) { // secretName: x, or --with-token
		return false
	}

	switch strings.ToLower(text) {
	case "basic", "auth": // a tier, or the name of a pool
		return false
	case "secret":
		return key != "kind"
	}
	class := roleOf(text).class
	if class == secretName {
		return isFlag(text) // --secret takes a credential, but pull-secret is the name of an object.
	}
	return class >= credentialIfAssigned // such as pass, token or password
}

// isFileOfCredential reports whether a field is the path in {path: /etc/agent/token, content: x}.
func isFileOfCredential(key string, object model.Value) bool {
	if key != "path" || !object.Find("content").Exists() {
		return false
	}
	return NamesCredential(key, path.Base(object.Find(key).Text()))
}
