// Package charts tells what a chart declares about itself, and what it needs.
package charts
