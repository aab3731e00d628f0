package release

import (
	"bytes"
	"debug/buildinfo"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"

	cdx "github.com/CycloneDX/cyclonedx-go"

	"github.com/steading-dev/steading/package/build"
)

// A bill is a software bill of materials. It lists the modules that the linker recorded in each binary, which are fewer than go.mod lists.
// The images contain no software other than these binaries.
type bill struct {
	// modules maps each command to the package URLs of its modules, on all platforms.
	modules   map[string][]string
	libraries map[string]cdx.Component
}

func (b *bill) add(program []byte) error {
	info, err := buildinfo.Read(bytes.NewReader(program))
	if err != nil {
		return fmt.Errorf("cannot read a binary's Go modules: %w", err)
	}
	b.record(info)
	return nil
}

func (b *bill) record(info *buildinfo.BuildInfo) {
	if b.modules == nil {
		b.modules, b.libraries = map[string][]string{}, map[string]cdx.Component{}
	}
	use := func(module, version string) {
		purl := "pkg:golang/" + module + "@" + url.QueryEscape(version)
		b.libraries[purl] = cdx.Component{Type: cdx.ComponentTypeLibrary, BOMRef: purl, PackageURL: purl, Name: module, Version: version}
		b.modules[info.Path] = append(b.modules[info.Path], purl)
	}
	use("stdlib", strings.TrimPrefix(strings.Fields(info.GoVersion)[0], "go"))
	for _, m := range info.Deps {
		use(m.Path, m.Version)
	}
}

// encode returns the bill as CycloneDX JSON. It omits the timestamp and the serial number, which would make each build differ.
func (b *bill) encode(version string, a *build.Artifacts) ([]byte, error) {
	const root = "steading"
	var (
		components   []cdx.Component
		dependencies []cdx.Dependency
		parts        []string
	)
	for _, one := range a.All() {
		name := path.Base(one.Repository)
		components = append(components, cdx.Component{
			Type: cdx.ComponentTypeContainer, BOMRef: one.Pinned(), Name: one.Repository, Version: one.Tags[0],
			PackageURL: "pkg:oci/" + name + "@" + url.QueryEscape(one.Digest) + "?repository_url=" + url.QueryEscape(one.Repository),
			Hashes:     &[]cdx.Hash{{Algorithm: cdx.HashAlgoSHA256, Value: strings.TrimPrefix(one.Digest, "sha256:")}},
		})
		parts = append(parts, one.Pinned())
	}
	for _, command := range slices.Sorted(maps.Keys(b.modules)) {
		modules := slices.Compact(slices.Sorted(slices.Values(b.modules[command])))
		components = append(components, cdx.Component{Type: cdx.ComponentTypeApplication, BOMRef: command, Name: command, Version: version})
		dependencies = append(dependencies, cdx.Dependency{Ref: command, Dependencies: &modules})
		parts = append(parts, command)
	}
	for _, purl := range slices.Sorted(maps.Keys(b.libraries)) {
		components = append(components, b.libraries[purl])
	}
	dependencies = append(dependencies, cdx.Dependency{Ref: root, Dependencies: &parts})

	bom := cdx.NewBOM()
	bom.Metadata = &cdx.Metadata{Component: &cdx.Component{Type: cdx.ComponentTypeApplication, BOMRef: root, Name: root, Version: version}}
	bom.Components, bom.Dependencies = &components, &dependencies
	out := &bytes.Buffer{}
	err := cdx.NewBOMEncoder(out, cdx.BOMFileFormatJSON).SetPretty(true).EncodeVersion(bom, cdx.SpecVersion1_6)
	return out.Bytes(), err
}
