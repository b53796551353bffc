package html

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestProse(t *testing.T) {
	for text, want := range map[string]string{
		"run `kubectl get md`, then `wait`": "run <code>kubectl get md</code>, then <code>wait</code>",
		"`<script>$1</script>` & <b>":       "<code>&lt;script&gt;$1&lt;/script&gt;</code> &amp; &lt;b&gt;",
		"one ` stays":                       "one ` stays",
	} {
		assert.Equal(t, want, string(prose(text)))
	}
}
