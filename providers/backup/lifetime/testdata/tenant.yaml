# The backup settings of the Tenant that install prints. A test of install compares them.
spec:
  backup:
    schedule: 0 3 * * *
    keepDeleted: 30d
    keepObsolete: 30d
