package wire

// Turns is how many requests of one transfer are under way at a time.
const Turns = 4

// An Upload takes one artifact in parts of equal size.
type Upload struct {
	// The URL of part i is URL + "&" + Parts[i].
	URL      string   `json:"url"`
	Parts    []string `json:"parts"`
	PartSize int64    `json:"partSize"`
	// MD5 asks for the checksum that buckets with object lock demand.
	MD5 bool `json:"md5,omitempty"`
}

// An Order has signed URLs.
type Order interface {
	Links() (uploads []*Upload, downloads []*string)
}
