package display

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWrapKeepsCommandsWhole(t *testing.T) {
	// The narrowest terminal breaks a text wherever it may.
	for name, parts := range map[string][]string{
		"in backticks":              {"run", "`kubectl delete nodepool web -n fleet`,", "and", "wait"},
		"in a sentence":             {"run", "kubectl delete machine -n fleet web-1", "and", "wait"},
		"in quotation marks":        {"run", "'kubectl explain machine.spec'", "first"},
		"in parentheses":            {"logs", "(journalctl -u kubelet)", "help"},
		"before a comma":            {"oc adm release info IMAGE -o jsonpath={.metadata.version},", "then", "retry"},
		"with a pipe":               {"kubectl rollout-pin admission print | kubectl apply -f -"},
		"with dots as paths":        {"kubectl rollout-pin approve -f . --base ../.. --reason 'WHY'"},
		"with quoted punctuation":   {"kubectl get secrets -o go-template='{kind: List, items: []}' -n a"},
		"with quoted spaces":        {"Details:", `kubectl rollout-pin explain a --context 'Jo'\''s,  lab' -n b`},
		"with names that are words": {"kubectl delete machine on -n in --context to"},
		"of another program":        {"`git submodule update --init`"},
		"of Talos":                  {"talosctl -n NODE services;", "talosctl -n NODE logs etcd"},
		"in a pod of etcd":          {"kubectl --kubeconfig FILE exec -n kube-system etcd-a -- etcdctl --cacert ca.crt member list"},
		"of k0s":                    {"k0s etcd leave --peer-address ADDRESS"},
		"of a renamed plugin":       {"see", "'rollout-pin preflight init flux --help'"},
		"of the demo":               {"run", "'make demo'", "there"},
		"a quoted subcommand":       {"`check -f NEW --base OLD --prune`", "or", "'check --values'"},
		"a bare subcommand":         {"run", "wait -f PATH --base-ref REF,", "or", "use", "lint modules --recursive", "there"},
		"a verb":                    {"check", "--context", "and", "'the", "quoted", "words'"},
		"a URL":                     {"see", "https://example.com/a-b?c=d,e"},
		"a mention":                 {"if", "git", "defines", "it,", "use", "kubectl", "instead"},
		"an open quotation mark":    {"`a", "(", "'"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.Join(parts, " ")
			assert.Equal(t, strings.Join(parts, "\n"), Style{Width: 1}.Wrap(text, "", ""))
			assert.Equal(t, text, Style{}.Wrap(text, "", ""))
		})
	}
}

func TestClosingCommandHasItsOwnLine(t *testing.T) {
	for _, want := range []string{
		"In the workload cluster:\n  kubectl get nodes",
		"export them with\n  kubectl get crds -o yaml",
		"add --show-managed-fields to kubectl get",
		"Its format is that of kubectl get -o yaml.",
	} {
		assert.Equal(t, want, Style{Width: 120}.Wrap(strings.ReplaceAll(want, "\n ", ""), "", "  "))
	}
}
