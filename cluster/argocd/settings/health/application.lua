-- Health of a child Application. Argo CD has no health check for Applications, so without this script the sync waves of an app of apps
-- would not wait. An Application reports Healthy before its first sync, and while its objects are missing. Its reported health therefore
-- counts only once it is in sync with its current spec.
local spec, status = obj.spec or {}, obj.status or {}
local health, sync, operation = status.health or {}, status.sync or {}, status.operationState or {}
local compared = ((sync.comparedTo or {}).source or {})

if obj.metadata.deletionTimestamp ~= nil then
  return { status = "Progressing", message = "being deleted" }
elseif sync.status == nil then
  return { status = "Progressing", message = "not compared with its source yet" }
end

-- Returns why Argo CD cannot compare the Application: its revision or path does not exist, or its project does not allow it. This must
-- fail the parent's sync. A waiting sync picks up no new commit, not even the fix, but a failed sync does when it is retried.
local function incomparable()
  for _, c in ipairs(status.conditions or {}) do
    if c.type == "ComparisonError" or c.type == "InvalidSpecError" then
      return c.message or c.type
    end
  end
end

if sync.status == "Unknown" and next(compared) == nil and incomparable() ~= nil then
  return { status = "Degraded", message = incomparable() }
end
for _, field in ipairs({ "repoURL", "path", "targetRevision", "chart" }) do
  if spec.source ~= nil and spec.source[field] ~= compared[field] then
    return { status = "Progressing", message = "the source has changed, and Argo CD has not compared it yet" }
  end
end

-- Whether the last sync failed, and the failure is still relevant. A failure at another revision is ignored once everything is in sync,
-- for example after a revert, because Argo CD then has nothing to sync. A failure at the current revision, such as a failed hook, always
-- counts.
local function failed()
  if operation.phase ~= "Failed" and operation.phase ~= "Error" then
    return false
  end
  local function revision(of)
    return table.concat(of.revisions or { of.revision }, " ")
  end
  return sync.status ~= "Synced" or revision(operation.syncResult or {}) == revision(sync)
end

if operation.phase == "Running" then
  return { status = "Progressing", message = operation.message or "syncing" }
elseif failed() then
  return { status = "Degraded", message = operation.message or "the last sync failed" }
elseif sync.status == "Unknown" and incomparable() ~= nil then
  return { status = "Degraded", message = incomparable() }
elseif sync.status ~= "Synced" then
  return { status = "Progressing", message = "not in sync" }
end
return { status = health.status or "Progressing", message = health.message or "" }
