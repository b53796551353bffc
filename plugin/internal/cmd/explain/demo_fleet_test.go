package explain

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/htmlpage"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// fleetOf is the sample as often as needed for a number of pools, each with a name of
// its own.
func fleetOf(t *testing.T, n int) *explainreport.Explain {
	t.Helper()
	sample := demoReport(t).Pools
	doc := &explainreport.Explain{}
	for i := range n {
		pool := *sample[i%len(sample)]
		pool.Name = fmt.Sprintf("%s-%05d", pool.Name, i)
		doc.Pools = append(doc.Pools, &pool)
	}
	doc.Seal()
	return doc
}

// TestFleetPage: a page of 5,000 pools stays small, lets one script run, and holds no
// text of the input as markup.
func TestFleetPage(t *testing.T) {
	doc := fleetOf(t, 5000)
	doc.Pools[0].Name = `</script><img src=x onerror=alert(1)>`
	data := drawn(t, "html", doc)
	assert.Less(t, len(data), 5<<20)
	p := htmlpage.Parse(t, data)
	assert.Equal(t, 2, p.Tags["script"], "data and program")
	assert.Zero(t, p.Tags["img"])
	assert.Regexp(t, `script-src &#39;sha256-|script-src 'sha256-`, string(data))
}

// drive works the page as a person does, and writes what is seen into the title.
const drive = `<script>
const $ = id => document.getElementById(id), seen = [$("status").textContent];
const look = text => { $("find").value = text; $("find").dispatchEvent(new Event("input", {bubbles: true})); seen.push($("status").textContent); };
look("GPU-000"); look("no such pool"); look("");
$("only-Healthy").click(); seen.push($("status").textContent, $("rows").querySelectorAll("tr:not([data-health=Healthy])").length);
$("only-all").click(); look("mystery"); $("rows").querySelector("button").click();
seen.push($("rows").querySelector("button").getAttribute("aria-expanded"), $("rows").querySelector(".detail").textContent);
document.title = JSON.stringify(seen);
</script></body>`

// TestIntegrationFleetPageInBrowser searches, filters and opens a pool in a browser.
func TestIntegrationFleetPageInBrowser(t *testing.T) {
	browser := realtest.Program(t, "chromium")
	data := string(drawn(t, "html", fleetOf(t, 5000)))
	file := filepath.Join(t.TempDir(), "fleet.html")
	require.NoError(t, os.WriteFile(file, []byte(data), 0o600))
	assert.Equal(t, 100, strings.Count(string(browse(t, browser, file, "--dump-dom")), "<tr data-health="), "its own policy lets the script run")

	// The policy of the page would refuse the script of the test.
	data = regexp.MustCompile(`<meta http-equiv="Content-Security-Policy"[^>]*>`).ReplaceAllString(data, "")
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(data, "</body>", drive, 1)), 0o600))
	p := htmlpage.Parse(t, browse(t, browser, file, "--dump-dom"))
	var title string
	for n := range p.Root.Descendants() {
		if n.Data == "title" && n.Parent.Data == "head" {
			title = htmlpage.Text(n)
		}
	}
	for _, want := range []string{
		`"5,000\D+5,000\D+100\b`, `"0\D+5,000\D+0\b`, `,0,`, `"true"`,
		`unknown \(possibly Steady\)`, `2 \w+ 2\b`,
	} {
		assert.Regexp(t, want, title)
	}
}
