package bucket

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/backup/httptransport"
)

// Signer returns the access key ID that currently signs URLs. URLs signed with an earlier credential expire with that credential,
// regardless of their own TTL.
func (b *Bucket) Signer() (string, error) {
	value, err := b.credentials.GetWithContext(nil)
	return value.AccessKeyID, err
}

// Renew signs the URLs of an order again.
func (b *Bucket) Renew(ctx context.Context, o httptransport.Order, ttl time.Duration) error {
	uploads, downloads := o.Links()
	for _, u := range uploads {
		key, query, err := b.parse(u.URL)
		if err == nil {
			err = b.sign(ctx, u, key, query.Get("uploadId"), ttl)
		}
		if err != nil {
			return err
		}
	}
	for _, link := range downloads {
		key, _, err := b.parse(*link)
		if err == nil {
			*link, err = b.PresignGet(ctx, key, ttl)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// AbortUploads aborts the incomplete uploads of a backup pod's order. MinIO cannot list uploads by folder, so [Bucket.AbortAbandoned] would
// not find them on MinIO.
func (b *Bucket) AbortUploads(ctx context.Context, o httptransport.Order) (failed error) {
	uploads, _ := o.Links()
	for _, u := range uploads {
		key, query, err := b.parse(u.URL)
		if err == nil {
			err = b.Abort(ctx, key, query.Get("uploadId"))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

// parse returns the key and the query of a URL that this bucket has signed.
func (b *Bucket) parse(link string) (string, url.Values, error) {
	u, err := url.Parse(link)
	if err != nil {
		return "", nil, httptransport.WithoutURL(err)
	}
	top := "/" + b.name + "/"
	if strings.HasPrefix(u.Host, b.name+".") && b.virtualHosted {
		top = "/"
	}
	key, ok := strings.CutPrefix(u.Path, top+b.prefix)
	if !ok {
		return "", nil, fmt.Errorf("%s is not in the backup destination, which may have changed", u.Path)
	}
	return key, u.Query(), nil
}
