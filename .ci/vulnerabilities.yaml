# Advisories that make vulncheck accepts until the review date. See "Known vulnerabilities" in contributing/releases.md.

- module: github.com/external-secrets/external-secrets/apis
  ids: [GO-2026-5377]
  reason: >-
    The advisory concerns the External Secrets controller, and lists no fixed version of this module. Steading imports only its API types.
  review: 2027-03-31
