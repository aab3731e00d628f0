-- Health of what a deleted environment left behind outside: the provider goes on trying to remove it, and then the record.
local left = (obj.status or {}).left or {}
if #left > 0 then
  return { status = "Degraded", message = "retrying the cleanup of leftover resources: " .. table.concat(left, "; ") }
end
return { status = "Progressing", message = "checking for leftover resources" }
