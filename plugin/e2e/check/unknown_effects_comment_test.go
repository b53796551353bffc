package check

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

var foldedPart = regexp.MustCompile(`<details>.*?</details>`)

func karpenterPools(prefix string, count int, expireAfter string) string {
	var text strings.Builder
	for i := range count {
		fmt.Fprintf(&text, "---\n{apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: %s%d}, spec: {template: {spec: {expireAfter: %s}}}}\n", prefix, i, expireAfter)
	}
	return text.String()
}

func TestCommentShowsEveryUnknownEffectOrSaysSo(t *testing.T) {
	const incomplete = "<!-- rollout-pin: incomplete -->"
	for _, tc := range []struct {
		name            string
		edited, deleted int
		settings        string
		flags           []string
		wantIncomplete  bool
	}{
		{name: "the limit cuts edits", edited: 30, deleted: 1},
		{name: "the limit cuts deletions", edited: 2, deleted: 12},
		{name: "the budget of the list cuts both", edited: 80, deleted: 80, flags: []string{"--limit", "0"}},
		{name: "the deletions are suppressed", edited: 1, deleted: 8, settings: "ignore: [{rule: rollout/not-known, object: {name: 'old*'}, reason: agreed}]\n"},
		{name: "the edits do not fit", edited: 600, deleted: 8, wantIncomplete: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			enterHistory(t, edits{
				".rollout-pin.yaml": "requireApproval: true\n" + tc.settings,
				"nodes.yaml":        karpenterPools("new", tc.edited, "720h") + karpenterPools("old", tc.deleted, "720h"),
			})
			edits{"nodes.yaml": karpenterPools("new", tc.edited, "24h")}.write(t)

			comment := gateSince(t, "HEAD", 1, append(tc.flags, "-o", "markdown")...)

			assert.Less(t, len(comment), 65536)
			assert.Equal(t, tc.wantIncomplete, strings.Contains(comment, incomplete))
			unfolded := foldedPart.ReplaceAllString(comment, "")
			for i := range tc.deleted {
				assert.Contains(t, unfolded, fmt.Sprintf("NodePool old%d: ", i))
			}
			if tc.wantIncomplete {
				return
			}
			for i := range tc.edited {
				assert.Contains(t, comment, fmt.Sprintf("NodePool new%d: ", i))
			}
		})
	}
}

func TestCommentFoldsNoDeletedPool(t *testing.T) {
	const clusters = 14
	var manifests []string
	for i := range clusters {
		manifests = append(manifests, hostedCluster(fmt.Sprintf("site%02d", i)))
	}
	enterHistory(t, prunedFolder.and(edits{"pools/all.yaml": strings.Join(manifests, "---\n")}))
	runGit(t, "rm", "-q", "pools/all.yaml")

	unfolded := foldedPart.ReplaceAllString(gateSince(t, "HEAD", 1, "-o", "markdown"), "")

	for i := range clusters {
		assert.Contains(t, unfolded, fmt.Sprintf("site%02d-web", i))
	}
}

func TestApproveNamesWhatHappens(t *testing.T) {
	enterHistory(t, prunedFolder.and(edits{"pools/nodes.yaml": karpenterPools("old", 1, "720h"), "pools/east.yaml": hostedCluster("east")}))
	applyReplacements(t,
		replacement{file: "pools/nodes.yaml"},
		replacement{"pools/east.yaml", "cores: 4", "cores: 8"},
		replacement{"pools/east.yaml", "replicas: 3", "replicas: 0"},
	)

	output := approveWorkTree(t)

	assert.Contains(t, output, "  delete NodePool/old0\n")
	assert.Regexp(t, `  scale-down NodePool/\w+/east-web \(new size: 0\)\n`, output)
	gateSince(t, "HEAD", 0)
}
