package kops

import (
	"embed"
	"regexp"
	"slices"
	"strings"
	"unsafe"
)

// kops reads its whole list of checksums again for each file a machine downloads: five seconds a
// manifest. Where many manifests are checked, it is given the part of the list that it needs.

//go:linkname checksums k8s.io/kops/pkg/assets/assetdata.embeddedDataFS
var checksums embed.FS

// What embed.FS is made of.
type (
	embedded     struct{ files *[]embeddedFile }
	embeddedFile struct {
		name string
		data string
		hash [16]byte
	}
)

var (
	asked = regexp.MustCompile(`(?m)^\s*kubernetesVersion: ["']?v?(1\.\d+(?:\.\d+)?)`)
	entry = regexp.MustCompile(`(?m)^- name: (v[\d.]+).*\n(?:  .*\n)*`)
	whole = *(*embedded)(unsafe.Pointer(&checksums)).files
	// The lists of releases that kops takes only if the manifest names them.
	optional = regexp.MustCompile(`^(?:k8s-(1\.\d+)|(?:containerd|runc)-(1\.[127]\.|2\.[01]\.))`)
)

// narrow leaves the checksums of the Kubernetes releases in the manifest, and of the programs that
// kops takes by itself.
func narrow(manifest string) {
	var releases []string
	for _, found := range asked.FindAllStringSubmatch(manifest, -1) {
		releases = append(releases, "v"+found[1]+".")
	}
	if len(releases) == 0 {
		releases = []string{"v1.36."}
	}
	left := slices.Clone(whole)
	for i, file := range left {
		series := optional.FindStringSubmatch(file.name)
		if series != nil && !strings.Contains(manifest+strings.Join(releases, " "), series[1]+series[2]) {
			left[i].data = ""
		} else if strings.HasPrefix(file.name, "k8s-") {
			left[i].data = entry.ReplaceAllStringFunc(file.data, func(found string) string {
				version := entry.FindStringSubmatch(found)[1] + "."
				if slices.ContainsFunc(releases, func(each string) bool { return strings.HasPrefix(version, each) }) {
					return found
				}
				return ""
			})
		}
	}
	(*embedded)(unsafe.Pointer(&checksums)).files = &left
}
