package fetch

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
)

const taggedURL = "https://charts.invalid/team"

// release commits the chart pool, whose one template is the tag.
func (u upstream) release(tag, dir, metadata string) {
	write(u.t, u.dir+"/"+dir+"/Chart.yaml", "apiVersion: v2\nname: pool\n"+metadata)
	write(u.t, u.dir+"/"+dir+"/templates/tag.yaml", tag)
	u.commit(tag)
	u.git("tag", tag)
}

func cloneClient(folder string) *Client {
	return New(Options{Local: map[string]string{taggedURL: folder}})
}

func assertFromTag(t *testing.T, c *Client, asked, version, tag string) *helm.Chart {
	t.Helper()
	data, err := c.Chart(t.Context(), taggedURL, "pool", asked)
	require.NoError(t, err)
	chart, err := helm.LoadArchive(data)
	require.NoError(t, err)
	assert.Equal(t, version, chart.Version())
	text, _ := chart.File("templates/tag.yaml")
	assert.Equal(t, tag, string(text))
	return chart
}

func TestTagsThatHaveTheVersionOfTheirChart(t *testing.T) {
	u := newUpstream(t)
	u.release("pool-1.1.0", "charts/pool", "version: 1.1.0")
	u.release("other-1.2.0", "charts/pool", "version: 1.1.0")
	u.git("rm", "-r", "charts")
	u.release("v7.0.0", "deploy/helm/chart", "version: 1.3.0")
	u.release("v7.1.0", "deploy/helm/chart", "version: 1.4.0")
	u.release("v7.2.0", "deploy/helm/chart", "version: 1.4.0")
	u.release("charts/pool/v2.0.0-rc.1", "deploy/helm/chart", "version: 2.0.0-rc.1")

	c := cloneClient(u.dir)
	assertFromTag(t, c, "1.1.0", "1.1.0", "pool-1.1.0")
	assertFromTag(t, c, "1.3.0", "1.3.0", "v7.0.0")
	assertFromTag(t, c, "2.0.0-rc.1", "2.0.0-rc.1", "charts/pool/v2.0.0-rc.1")
	for version, why := range map[string]string{"1.2.0": "a tag of another chart", "7.0.0": "a tag of the application", "1.4.0": "two charts claim it"} {
		err := chartError(t, c, taggedURL, version)
		assert.ErrorIs(t, err, ErrNotInCopy, why)
		assert.ErrorContains(t, err, "which has pool 1.1.0, 1.3.0, 2.0.0-rc.1", why)
	}
}

func TestTagsOfAChartThatGetsItsVersionWhenItIsPublished(t *testing.T) {
	u := newUpstream(t)
	write(t, u.dir+"/charts/sub/Chart.yaml", "apiVersion: v2\nname: sub\nversion: 0.1.0")
	const metadata = "version: 0.1.0\nappVersion: main\ndependencies: [{name: sub, version: 0.1.0, repository: 'file://../sub'}]"
	for _, tag := range []string{"0.1.0", "0.2.0", "v0.10.0"} {
		u.release(tag, "charts/pool", metadata)
	}
	bare := t.TempDir()
	u.git("clone", "--bare", ".", bare)

	for _, folder := range []string{u.dir, u.dir + "/charts", u.dir + "/charts/pool", bare} {
		c := cloneClient(folder)
		assertFromTag(t, c, "0.1.0", "0.1.0", "0.1.0")
		assertFromTag(t, c, "0.x", "0.10.0", "v0.10.0")
	}
	chart := assertFromTag(t, cloneClient(u.dir), "0.2.0", "0.2.0", "0.2.0")
	own, _ := chart.File("Chart.yaml")
	assert.Contains(t, string(own), "appVersion: 0.2.0")
	sub, _ := chart.File("charts/sub-0.1.0/Chart.yaml")
	assert.Contains(t, string(sub), "version: 0.2.0")
}

func TestTagsAroundAVendoredChartAreNotItsVersions(t *testing.T) {
	u := newUpstream(t)
	u.release("v3.0.0", "vendor/pool", "version: 0.19.2")
	u.release("v3.1.0", "vendor/pool", "version: 0.19.2")

	c := cloneClient(u.dir + "/vendor")
	assert.ErrorIs(t, chartError(t, c, taggedURL, "3.0.0"), ErrNotInCopy)
	assertFromTag(t, c, "*", "0.19.2", "v3.1.0")
}

func TestDependenciesOfATaggedChart(t *testing.T) {
	u := newUpstream(t)
	u.release("1.1.0", "pool", "version: 1.1.0\ndependencies: [{name: sub, version: 3.0.0, repository: '"+taggedURL+"'}]")
	u.release("1.2.0", "pool", "version: 1.2.0\ndependencies: [{name: pool, version: 1.2.0, repository: '"+taggedURL+"'}]")
	u.release("1.3.0", "pool", "version: 1.3.0")
	assert.ErrorContains(t, chartError(t, cloneClient(u.dir), taggedURL, "1.1.0"), "which has no chart sub")
	assert.ErrorContains(t, chartError(t, cloneClient(u.dir), taggedURL, "1.2.0"), "it depends on itself")

	write(t, u.dir+"/sub/Chart.yaml", "apiVersion: v2\nname: sub\nversion: 3.0.0")
	assertFromTag(t, cloneClient(u.dir), "1.1.0", "1.1.0", "1.1.0")
}

func TestAMissingDependencyOfATagIsNamedOnce(t *testing.T) {
	u := newUpstream(t)
	write(t, u.dir+"/sub/Chart.yaml", "apiVersion: v2\nname: sub\nversion: 3.0.0\n"+
		"dependencies: [{name: cache, version: 4.0.0, repository: 'https://user:hunter2@other.example/charts'}]")
	u.release("1.1.0", "pool", "version: 1.1.0\ndependencies: [{name: sub, version: 3.0.0, repository: '"+taggedURL+"'}]")
	bare := t.TempDir()
	u.git("clone", "--bare", ".", bare)

	err := chartError(t, cloneClient(bare), taggedURL, "1.1.0")
	assert.EqualError(t, err, "chart "+taggedURL+"/pool 1.1.0: its tag in the local copy needs the chart cache 4.0.0")
	assert.ErrorIs(t, err, ErrDisabled)

	var missing *DependencyError
	require.ErrorAs(t, err, &missing)
	assert.Equal(t, "https://other.example/charts", missing.Repository)
}

func TestACloneWithoutTagsSaysSo(t *testing.T) {
	u := newUpstream(t)
	u.release("main-only", "pool", "version: 0.1.0")
	assert.ErrorContains(t, chartError(t, cloneClient(u.dir), taggedURL, "0.2.0"), "which has pool 0.1.0, and no git tag for that chart")
}

func TestATagWithoutTheChartIsNotAMissingTag(t *testing.T) {
	u := newUpstream(t)
	write(t, u.dir+"/pool/Chart.template.yaml", "name: pool")
	u.commit("v1.2.0")
	u.git("tag", "v1.2.0")
	assert.ErrorIs(t, chartError(t, cloneClient(u.dir), taggedURL, "1.2.0"), ErrUnusableTag)
	assert.NotErrorIs(t, chartError(t, cloneClient(u.dir), taggedURL, "1.3.0"), ErrUnusableTag)
}

func TestNearestVersions(t *testing.T) {
	versions := []string{"9.0.0", "8.0.0", "7.0.0", "6.0.0", "5.0.0", "4.0.0", "3.0.0", "2.0.0"}
	assert.Equal(t, []string{"3.0.0", "4.0.0", "5.0.0", "6.0.0", "7.0.0", "8.0.0"}, nearestVersions(versions, "5.5.0"))
	assert.Equal(t, "2.0.0", nearestVersions(versions, "1.0.0")[0])
	assert.Equal(t, "9.0.0", nearestVersions(versions, "10.x")[maxVersionsInError-1])
}

func TestAVendoredChartWithTheVersionOfAPlaceholder(t *testing.T) {
	for _, version := range []string{"0.1.0", "0.0.3", "0.0.0"} {
		unchanged := newUpstream(t)
		unchanged.release("v3.0.0", "charts/pool", "version: "+version)
		unchanged.git("tag", "v3.1.0")

		patched := newUpstream(t)
		patched.release("v3.0.0", "third_party/pool", "version: "+version)
		patched.release("v3.1.0", "third_party/pool", "version: "+version)

		for _, u := range []upstream{unchanged, patched} {
			err := chartError(t, cloneClient(u.dir), taggedURL, "3.1.0")
			assert.ErrorIs(t, err, ErrNotInCopy, version)
			assert.ErrorContains(t, err, "which has pool "+version)
		}
	}
}
