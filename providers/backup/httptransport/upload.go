package httptransport

// Concurrency is the number of concurrent requests of one transfer.
const Concurrency = 4

// An Upload holds the presigned URLs for uploading one artifact in parts of equal size.
type Upload struct {
	// The URL of part i is URL + "&" + Parts[i].
	URL      string   `json:"url"`
	Parts    []string `json:"parts"`
	PartSize int64    `json:"partSize"`
	// MD5 requests the checksum that buckets with Object Lock require.
	MD5 bool `json:"md5,omitempty"`
}

// An Order holds presigned URLs.
type Order interface {
	Links() (uploads []*Upload, downloads []*string)
}
