package render

import (
	"errors"
	"fmt"
	"strings"

	"github.com/go-openapi/jsonpointer"
)

// ConfigMapKey names one key of one ConfigMap.
type ConfigMapKey struct{ Namespace, Name, Key string }

// ParseConfigMapKey reads configmap/NAMESPACE/NAME:KEY.
func ParseConfigMapKey(text string) (ConfigMapKey, error) {
	object, key, ok := strings.Cut(text, ":")
	parts := strings.Split(object, "/")
	isConfigMapPath := len(parts) == 3 && strings.ToLower(parts[0]) == "configmap"
	if !ok || key == "" || !isConfigMapPath || parts[1] == "" || parts[2] == "" {
		return ConfigMapKey{}, errors.New("use configmap/NAMESPACE/NAME:KEY")
	}
	return ConfigMapKey{parts[1], parts[2], key}, nil
}

func (k ConfigMapKey) matches(c Content) bool {
	return c.Object != nil && c.Object.APIVersion == "v1" && c.Object.Kind == "ConfigMap" &&
		c.Object.Name == k.Name && c.Object.Namespace == k.Namespace
}

// Take is for a generator that writes its own version into a key of a ConfigMap. It returns that version, and
// the outputs without the key, so that raising the version does not itself count as changed output. If several
// outputs have the ConfigMap, the last one gives the version.
func (k ConfigMapKey) Take(outputs []Output) (Version, []Output, error) {
	version, err := Version{}, fmt.Errorf("there is no ConfigMap %s/%s", k.Namespace, k.Name)
	var rest []Output
	for _, out := range outputs {
		clone := out
		clone.Documents = nil
		for _, doc := range out.Documents {
			if k.matches(doc) {
				version, err = k.versionIn(doc)
				doc.Entries = dropIgnored(doc.Entries, Globs{"/data/" + escapeGlob(jsonpointer.Escape(k.Key))})
			}
			clone.Documents = append(clone.Documents, doc)
		}
		rest = append(rest, clone)
	}
	return version, rest, err
}

func (k ConfigMapKey) versionIn(doc Content) (Version, error) {
	v := doc.root.Get("data", k.Key)
	version, err := VersionOf(doc.File, v)
	if err != nil {
		return Version{}, fmt.Errorf("%s of ConfigMap %s/%s: %w", k.Key, k.Namespace, k.Name, err)
	}
	return version, nil
}
