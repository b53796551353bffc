package helm

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	releaseutil "helm.sh/helm/v4/pkg/release/v1/util"
)

func TestDocumentsAreThoseOfHelm(t *testing.T) {
	parts := []string{"\n", "\n", "\r\n", " ", "\t", "---", "\n---", "-", "a: b", "# c"}
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		var text strings.Builder
		for range 10 {
			text.WriteString(parts[random.IntN(len(parts))])
		}
		var want []string
		split := releaseutil.SplitManifests(text.String())
		for i := range len(split) {
			if document := split[fmt.Sprint("manifest-", i)]; hasContent(document) {
				want = append(want, document+"\n")
			}
		}
		require.Equal(t, strings.Join(want, "---\n"), string(normalizeDocuments(text.String())), "%q", text.String())
	}
}
