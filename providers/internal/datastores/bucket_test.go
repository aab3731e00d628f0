package datastores

import (
	"fmt"
	"strings"
	"testing"
)

func TestABucketIsDeclaredWholeOrRefused(t *testing.T) {
	for options, want := range map[string]string{
		`{}`: "<nil>",
		`{endpoint: "https://s3.example.org", bucket: b, size: 2Ti}`: "<nil>",
		`{bucket: b}`:                                                  `needs the option "endpoint"`,
		`{endpoint: "https://s3.example.org"}`:                         "name one bucket",
		`{endpoint: s3.example.org, bucket: b}`:                        "must be a URL without path",
		`{endpoint: "https://me:secret@s3.example.org", bucket: b}`:    "must be a URL without path",
		`{endpoint: "https://s3.example.org", bucket: b/c}`:            `use the option "prefix"`,
		`{endpoint: "https://s3.example.org", bucket: b, size: large}`: "whole number of Gi or Ti",
	} {
		if _, err := Parse("[{name: files, recipe: s3, options: " + options + "}]"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %s", options, err, want)
		}
	}
}

func TestBucketsOverlapByWholeNames(t *testing.T) {
	at := func(endpoint, bucket, prefix, environment string) string {
		return Store{Options: map[string]string{"endpoint": endpoint, "bucket": bucket, "prefix": prefix}}.In("acme", environment).Location()
	}
	const aws = "https://s3.eu-central-1.amazonaws.com"
	source := at(aws, "uploads", "{tenant}/{environment}", "dev")
	for other, want := range map[string]bool{
		at(aws, "uploads", "/acme/dev/", "copy"):                   true,
		at("https://S3.amazonaws.com:443/", "uploads", "", "copy"): true,
		at(aws, "uploads", "acme/dev/previews", "copy"):            true,
		at(aws, "uploads", "{tenant}/{environment}", "dev2"):       false,
		at(aws, "uploads-{environment}", "", "copy"):               false,
		at("https://s3.example.org", "uploads", "", "copy"):        false,
		Store{}.Location(): false,
	} {
		if Overlap(source, other) != want {
			t.Errorf("%s and %s overlap: %t", source, other, !want)
		}
	}
}
