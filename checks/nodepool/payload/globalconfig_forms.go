package payload

import "strings"

// globalConfigForms returns the texts that the HyperShift operator may have hashed for a HostedCluster's
// spec.configuration when it named a NodePool's Secrets: the JSON that the latest operator writes, that of
// older ones, and that from before the cluster had any such configuration.
func globalConfigForms(c Cluster, version string) ([]globalConfigForm, error) {
	elements := ElementsOf(version)
	currentForm, err := c.GlobalConfig(elements)
	if err != nil {
		return nil, err
	}

	list := []globalConfigForm{{text: currentForm}}
	if elements.TLSProfile {
		without, err := c.GlobalConfig(Elements{ProxyStatus: true})
		if err != nil {
			return nil, err
		}
		list = append(list, globalConfigForm{text: without, formulaNote: "no TLS profile in the hash"})
	}

	if withImportMode := withEmptyImportMode(currentForm); withImportMode != currentForm {
		list = append(list, globalConfigForm{text: withImportMode, formulaNote: "an empty imageStreamImportMode in the hash"})
	}

	unconfiguredForm, err := Cluster{}.GlobalConfig(elements)
	if err != nil {
		return nil, err
	}
	if unconfiguredForm != currentForm {
		list = append(list, globalConfigForm{text: unconfiguredForm, valueNote: "no proxy, image or TLS configuration"})
	}
	return list, nil
}

// globalConfigForm is one way in which the cluster configuration may have been hashed. The notes say
// how it differs from the current way.
type globalConfigForm struct {
	text                   string
	formulaNote, valueNote string
}

// withEmptyImportMode adds an empty imageStreamImportMode, which operators of early 2025 hashed:
//
//	..."registrySources":{}},"status":{}}
//	..."registrySources":{},"imageStreamImportMode":""},"status":{}}
func withEmptyImportMode(global string) string {
	const field = `"imageStreamImportMode"`
	end := `},"status":{}}` + "\n"
	i := strings.Index(global, `"registrySources"`)
	if i < 0 || strings.Contains(global, field) {
		return global
	}

	j := strings.Index(global[i:], end)
	if j < 0 {
		return global
	}
	return global[:i+j] + "," + field + `:""` + global[i+j:]
}
