# A cluster that acme's environments run on. Its credential is encrypted, and only the platform can decrypt it. docs/use/contexts.md
# explains how to create the credential.
apiVersion: steading.dev/v1alpha1
kind: Context
metadata:
  name: edge
  namespace: tenant-acme
  annotations: {argocd.argoproj.io/sync-wave: "10"}
spec:
  server: https://203.0.113.7:6443
  caBundle: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJkRENDQVJtZ0F3SUJBZ0lVSHlhZzV6S043QmlNVTlQZlNUaWhyQ0xGbVV3d0NnWUlLb1pJemowRUF3SXcKRHpFTk1Bc0dBMVVFQXd3RVpXUm5aVEFlRncweU5qRXhNekF4TXpNME1qUmFGdzB6TmpFeE1qY3hNek0wTWpSYQpNQTh4RFRBTEJnTlZCQU1NQkdWa1oyVXdXVEFUQmdjcWhrak9QUUlCQmdncWhrak9QUU1CQndOQ0FBUjRud3JnCkhUZmRpSHphc0ozVThRKzNQQ2Jkd3dEb2dWRFNoeWh2Q0kzZ2E4VzEyclhCaFdaTk5kaFBmTGVNaFZBb1A1dHYKdEVxekQwTTRzOHF1QXoySG8xTXdVVEFkQmdOVkhRNEVGZ1FVbE1qRWNDUDh5aHRpblV4Y0RIODh2RTdHcC9NdwpId1lEVlIwakJCZ3dGb0FVbE1qRWNDUDh5aHRpblV4Y0RIODh2RTdHcC9Nd0R3WURWUjBUQVFIL0JBVXdBd0VCCi96QUtCZ2dxaGtqT1BRUURBZ05KQURCR0FpRUFsTUtYSXd6U0hEZ2Y3RmhnSS9YMjdpaXZKRHhtWjB5SGpPdnEKY2ZhYzFPMENJUUR4bEZnZGFiUjd6ZTE3T3J6aTEwcmFMSCtORE5wdkZpTkc3bTVGbDZjSnF3PT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
  credentials:
    age: |
      -----BEGIN AGE ENCRYPTED FILE-----
      YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA5YVRMSnhsbE1UTVpLNTlO
      blkwSlIzM05TUjJXN1hvNVZPWnpzNmRFdWpzCk02aisrTGY4cHRjTDlSWWtPemNO
      WTgxQklSVXF0NFM0amVzY2tDUlgvejAKLS0tIGVGQUp2QTR3REQ1MXMyMlRlT2VO
      Qi9BMnlqbytCYk5SSlJua0tjWWROcGcKI3XFKfocdksTtWberu7BQxSobruPGibo
      8gp8Ju4212NZDeK6olW8Ned8J+D3mbY2mnwEFgp6EjvgNSbUupEKKNX4AX4LtVdJ
      /VqlHEUAfwAhFJJ2OHF2jZ10U+gjnwAdeNfE6JYRiSmXbgDrlj9iTR0HfWrriag6
      HKAsh2WLhClwQ4JqhCCQtuGmo/Gf8LEU0A6IzgRzf/Z6ch13R11SPfVIFCzf+1Ui
      cgPnKwf6CPLPSVSvBrhCIs1mXgFUA9TPzY2Q0qlZ/Gw=
      -----END AGE ENCRYPTED FILE-----
