package mask

import (
	"encoding/base64"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Collect adds the secret values of documents, which are usually Kubernetes objects, so that a report can
// hide them wherever a template has copied them. It finds SECRET in each of these:
//
//	bindpw: SECRET                                    by its key
//	env: [{name: SSHPASS, value: SECRET}]             by the name beside it
//	args: [--password, SECRET]                        in a command that is written as a list
//	commands: ["vault write login secret_id=SECRET"]  in a script or a file
//
// It also adds the words of a script that look generated, and the topology variables that a ClusterClass
// patches into a script or a credential.
func (s *Secrets) Collect(documents []model.Value) {
	c := collector{secrets: s, variableUses: findVariableUses(documents), seenScripts: map[string]bool{}}
	for _, root := range documents {
		c.collectDocument(root)
	}
}

type collector struct {
	secrets *Secrets
	// variableUses says where ClusterClass patches put each variable, by its dotted path.
	variableUses map[string]variableUse
	// seenScripts spares a second search of a script that many pools share.
	seenScripts map[string]bool
}

func (c *collector) collectDocument(root model.Value) {
	kind := root.Find("kind").Text()
	// Reports show the names of objects, so these stay visible even if a secret is a part of one.
	c.secrets.addObjectNames(root.Find("metadata", "name").Text(), root.Find("metadata", "namespace").Text())
	for key, field := range root.Fields() {
		switch {
		case key == "status":
			// Controllers write it, and their messages are masked separately.
		case key == "metadata":
			c.walk(field.Find("annotations"), fieldRole{})
		case key == "data" && kind == "Secret":
			c.collectSecretData(field)
		default:
			rootRole := fieldRole{schemaless: kind == ""} // such as the values of a chart
			c.walk(field, rootRole.child(key))
		}
	}

	switch kind {
	case "Cluster":
		c.collectTopology(root.Find("spec", "topology"))
	case "ClusterClass":
		for _, variable := range root.Find("spec", "variables").Items() {
			c.collectDefaults(variable.Find("name").Text(), variable.Find("schema", "openAPIV3Schema"))
		}
	}
}

// collectSecretData takes only credential keys, since Secrets also hold regions, versions and images.
func (c *collector) collectSecretData(data model.Value) {
	for key, v := range data.Fields() {
		if !roleOf(key).holdsCredential() || len(v.Text()) > 2*maxSecretLength {
			continue
		}
		if plain, err := base64.StdEncoding.DecodeString(v.Text()); err == nil {
			c.secrets.Add(string(plain))
		}
	}
}

// walk adds the secrets in a value. r is what the enclosing field names imply, such as a password or a
// script.
func (c *collector) walk(v model.Value, r fieldRole) {
	switch {
	case v.IsMap():
		c.collectBesideCredentialName(v, r)
		if command := v.Find("command"); command.Exists() {
			c.collectArguments(slices.Concat(itemsOrSelf(command), v.Find("args").Items()))
		}
		for key, field := range v.Fields() {
			if isValueKey(key) {
				c.collectPairValue(v, field, r)
			} else {
				c.walk(field, r.child(key))
			}
		}
	case v.IsList():
		items := v.Items()
		c.collectArguments(items)
		for _, item := range items {
			c.walk(item, r)
		}
	default:
		c.collectScalar(v.Text(), r)
	}
}

func (c *collector) collectScalar(text string, r fieldRole) {
	switch {
	case r.class == passwordName:
		c.secrets.addEvenIfNumber(text)
	case r.holdsCredential(), r.holdsUserAndPassword(text):
		c.secrets.Add(text)
	case r.holdsScript():
		c.collectScript(text)
	}
}

func itemsOrSelf(v model.Value) []model.Value {
	if v.IsList() {
		return v.Items()
	}
	return []model.Value{v}
}

func (c *collector) collectArguments(items []model.Value) {
	for _, found := range secretsInCommand(lists.Map(items, model.Value.Text)) {
		c.secrets.addEvenIfNumber(found.value)
		c.secrets.Add(found.argument)
	}
}

// collectPairValue handles the value of a pair such as {name: DB_PASSWORD, value: x}.
func (c *collector) collectPairValue(pair, value model.Value, r fieldRole) {
	valueRole := r.asValue()
	for _, key := range nameKeys {
		valueRole = valueRole.withName(pair.Find(key).Text())
	}
	// Reports hide a script by its path. But the path to {key: startup-script, value: x} does not show
	// that x is a script, so all of x must count as a secret.
	if valueRole.holdsScript() && !r.inScript {
		c.secrets.Add(value.Text())
	}
	c.walk(value, valueRole)
}

func (c *collector) collectScript(text string) {
	if c.seenScripts[text] {
		return
	}
	c.seenScripts[text] = true
	for _, value := range spansMarkedAsCredential(text) {
		c.secrets.addEvenIfNumber(text[value.start:value.end])
	}
	c.secrets.AddGenerated(text)
}
