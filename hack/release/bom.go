package main

import (
	"bytes"
	"debug/buildinfo"
	"fmt"
	"runtime/debug"
	"time"

	cdx "github.com/CycloneDX/cyclonedx-go"
)

// writeBOM writes a CycloneDX bill of materials of what the linker put into a
// program: the modules of its own build information, not those of go.mod.
func (r *release) writeBOM(binary string, dependencies map[string]*dependency, out string) error {
	info, err := buildinfo.ReadFile(binary)
	if err != nil {
		return fmt.Errorf("read build information: %w", err)
	}
	bom := cdx.NewBOM()
	bom.Metadata = &cdx.Metadata{
		Timestamp: r.date.Format(time.RFC3339),
		Component: &cdx.Component{
			BOMRef: info.Main.Path, Type: cdx.ComponentTypeApplication, Name: info.Main.Path, Version: r.version,
			PackageURL: purl(info.Main.Path, r.version),
			Licenses:   &cdx.Licenses{{License: &cdx.License{ID: "Apache-2.0"}}},
		},
	}
	var components []cdx.Component
	for _, linked := range append([]*debug.Module{{Path: stdlib, Version: info.GoVersion}}, info.Deps...) {
		if linked.Replace != nil {
			linked = linked.Replace
		}
		d := dependencies[linked.Path]
		if d == nil {
			return fmt.Errorf("the program links %s, but go list does not name it", linked.Path)
		}
		licenses, err := d.licenses()
		if err != nil {
			return err
		}
		components = append(components, cdx.Component{
			BOMRef: linked.Path + "@" + linked.Version, Type: cdx.ComponentTypeLibrary,
			Name: linked.Path, Version: linked.Version, PackageURL: purl(linked.Path, linked.Version), Licenses: &licenses,
		})
	}
	components[0].BOMRef = "go"
	bom.Components = &components
	var buf bytes.Buffer
	if err := cdx.NewBOMEncoder(&buf, cdx.BOMFileFormatJSON).SetPretty(true).Encode(bom); err != nil {
		return err
	}
	return writeFile(out, buf.Bytes())
}

func purl(module, version string) string { return "pkg:golang/" + module + "@" + version }
