package explain

import (
	"bytes"
	"context"
	"fmt"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/htmlpage"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// drawn writes the report of the sample in a format.
func drawn(t *testing.T, format string, doc *explainreport.Explain) []byte {
	t.Helper()
	f, err := report.Lookup(format, "explain")
	require.NoError(t, err)
	var out bytes.Buffer
	require.NoError(t, f.Report(&out, doc, document.Context{Version: "v0.0.0-test"}))
	return out.Bytes()
}

func TestExplainMermaid(t *testing.T) {
	for name, pools := range map[string][]string{
		"fleet": nil, "mystery": {"mystery"}, "infra": {"infra"}, "retired": {"retired"}, "nightly": {"nightly"},
	} {
		golden.Equal(t, name+".mmd", drawn(t, "mermaid", demoReport(t, pools...)))
	}
}

// TestExplainMermaidOfMany counts pools where subgraphs would be too many.
func TestExplainMermaidOfMany(t *testing.T) {
	doc := demoReport(t)
	for range 3 {
		doc.Pools = append(doc.Pools, doc.Pools...)
	}
	doc.Seal()
	golden.Equal(t, "many.mmd", drawn(t, "mermaid", doc))
}

func TestExplainHTML(t *testing.T) {
	doc := demoReport(t)
	data := drawn(t, "html", doc)
	assert.Equal(t, string(data), string(drawn(t, "html", demoReport(t))), "the same input gives the same bytes")
	p := htmlpage.Parse(t, data)
	p.RequireSound(t)
	cards, rows := 0, 0
	for n := range p.Root.Descendants() {
		switch {
		case n.Data == "details" && htmlpage.Attribute(n, "class") == "card":
			cards++
		case n.Data == "tr" && htmlpage.Attribute(n, "data-health") != "":
			rows++
		}
	}
	assert.Equal(t, len(doc.Pools)+len(doc.ClusterPools), cards)
	assert.Equal(t, len(doc.Pools)+len(doc.ClusterPools), rows)
	whole := htmlpage.Text(p.Root)
	for _, pool := range doc.ClusterPools {
		for _, said := range slices.Concat([]string{pool.Headline()}, pool.Next) {
			assert.Contains(t, whole, said)
		}
		for _, b := range pool.BlockedBy {
			assert.Contains(t, whole, b.Message)
		}
		for _, r := range pool.History {
			assert.Contains(t, whole, r.Object)
		}
	}
	for _, pool := range doc.Pools {
		assert.Contains(t, whole, pool.Headline())
		for _, next := range pool.Next {
			assert.Contains(t, whole, next)
		}
		for _, v := range pool.Verdicts {
			assert.Contains(t, whole, v.Name)
		}
	}
}

// TestExplainHTMLMarks: the marked parts of the chart end in the state of the
// pool, or in all of its candidates.
func TestExplainHTMLMarks(t *testing.T) {
	for _, pool := range demoReport(t).Pools {
		p := htmlpage.Parse(t, drawn(t, "html", demoReport(t, pool.Name)))
		p.RequireSound(t)
		names := map[string]string{}
		for n := range p.Root.Descendants() {
			if n.Data == "g" && htmlpage.Attribute(n, "class") == "box state" {
				names["#"+htmlpage.Attribute(n, "id")] = htmlpage.Text(n)
			}
		}
		found := map[string]bool{}
		for n := range p.Root.Descendants() {
			if n.Data != "use" || n.Parent.Data != "g" {
				continue
			}
			name := names[htmlpage.Attribute(n, "href")]
			if class := htmlpage.Attribute(n.Parent, "class"); name != "" && (class == "on" || class == "may") {
				for _, s := range pool.Candidates {
					if strings.HasPrefix(name, string(s)) {
						found[string(s)] = true
						name = ""
					}
				}
				assert.Empty(t, name, "%s cannot be in this state", pool.Name)
			}
		}
		if len(pool.Routes) > 0 {
			assert.Len(t, found, len(pool.Candidates), pool.Name)
		}
	}
}

// TestIntegrationHTMLInBrowser opens the page in a browser, wide and narrow, light and
// dark. ROLLOUT_PIN_PICTURES names a folder that keeps the pictures.
func TestIntegrationHTMLInBrowser(t *testing.T) {
	browser := realtest.Program(t, "chromium")
	dir := t.TempDir()
	file := filepath.Join(dir, "report.html")
	require.NoError(t, os.WriteFile(file, drawn(t, "html", demoReport(t)), 0o600))
	out := browse(t, browser, file, "--dump-dom")
	p := htmlpage.Parse(t, out)
	p.RequireSound(t)
	doc := demoReport(t)
	assert.Equal(t, len(doc.Pools)+len(doc.ClusterPools), strings.Count(string(out), `<tr data-health=`))
	for _, c := range []struct {
		name       string
		width, hue int
	}{{"wide-light", 1280, 1}, {"wide-dark", 1280, 0}, {"narrow-light", 420, 1}, {"narrow-dark", 420, 0}} {
		pictures := os.Getenv("ROLLOUT_PIN_PICTURES")
		if pictures == "" {
			pictures = dir
		}
		name := filepath.Join(pictures, c.name+".png")
		browse(t, browser, file, fmt.Sprintf("--blink-settings=preferredColorScheme=%d", c.hue), fmt.Sprintf("--window-size=%d,1600", c.width), "--screenshot="+name)
		requirePicture(t, name, c.width, c.hue == 1)
	}
}

func browse(t *testing.T, browser, file string, args ...string) []byte {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	argv := append([]string{
		"--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
		"--disable-component-update", "--disable-sync", "--user-data-dir=" + t.TempDir(), "--hide-scrollbars",
	}, args...)
	out, err := exec.CommandContext(ctx, browser, append(argv, "file://"+file)...).Output()
	require.NoError(t, err)
	return out
}

// requirePicture demands the size, and a background that fits the scheme.
func requirePicture(t *testing.T, name string, width int, light bool) {
	t.Helper()
	f, err := os.Open(name)
	require.NoError(t, err)
	defer f.Close()
	picture, err := png.Decode(f)
	require.NoError(t, err)
	require.Equal(t, width, picture.Bounds().Dx())
	bright, total, colours := 0, 0, map[uint32]bool{}
	for y := 0; y < picture.Bounds().Dy(); y += 7 {
		for x := 0; x < width; x += 7 {
			r, g, b, _ := picture.At(x, y).RGBA()
			total++
			if r+g+b > 3*0x8000 {
				bright++
			}
			colours[r>>12<<8|g>>12<<4|b>>12] = true
		}
	}
	assert.Equal(t, light, bright > total/2, "%s: %d of %d points are bright", name, bright, total)
	assert.Greater(t, len(colours), 20, "%s: nothing is drawn", name)
}
