// Package page tests kubectl steading ui in Chromium, on a platform of its own: make test-page. It needs root on Debian 12.
package page
