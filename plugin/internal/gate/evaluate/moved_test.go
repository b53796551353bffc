package evaluate_test

import (
	"strings"
	"testing"
)

func TestAMoveOfWhatIsNotRendered(t *testing.T) {
	shop, blog := looseChart("shop"), strings.ReplaceAll(looseChart("blog"), "gpu: false", "gpu: false\nposts: 1")
	template, values := file("shop/templates/gpu.yaml", unusedTemplate), file("shop/values-prod.yaml", "image: image-7")
	chart := shop + template + values
	moved := strings.ReplaceAll(chart, "-- shop/", "-- charts/shop/")
	twin := func(dir, image string) string { return file(dir+"/values-test.yaml", "image: "+image) }
	testScenarios(t, revisions, map[string]scenario{
		"a whole chart moves":                   {change: sides{chart, moved}},
		"it moves, and its template is edited":  {change: sides{chart, with(moved, "v1.31.7", "v1.31.8")}, blocked: notKnown},
		"it moves, and its values are edited":   {change: sides{chart, with(moved, "image-7", "image-8")}, blocked: looksLikeValues},
		"a values file is renamed in its chart": {change: replacing(chart, "values-prod", "values-live")},
		"a values file moves out of all charts": {change: replacing(chart, "shop/values-prod", "envs/prod")},
		"a values file moves to another chart":  {change: replacing(chart+blog, "shop/values-prod", "blog/values-prod"), blocked: looksLikeValues},
		"it moves with two equal values files":  {change: sides{chart + twin("shop", "image-7"), moved + twin("charts/shop", "image-7")}},
		"and one of them is edited": {
			change: sides{chart + twin("shop", "image-7"), moved + twin("charts/shop", "image-8")}, blocked: looksLikeValues,
		},
		"it moves with an edit, and a new file has the old values": {
			change: sides{chart, with(moved, "image-7", "image-8") + twin("charts/shop", "image-7")}, blocked: looksLikeValues,
		},
		"it moves, and two files swap their values": {
			change: sides{chart + twin("shop", "image-8"), with(moved, "image-7", "image-8") + twin("charts/shop", "image-7")}, blocked: looksLikeValues,
		},
		"a template moves to a new chart, while the old one remains": {
			change: sides{shop + template, shop + blog + with(template, "shop/", "blog/")}, blocked: "a template file is removed",
		},
	})
}
