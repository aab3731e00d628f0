-- Health of an EdgeRemainder, which records the external resources that a deleted environment left behind. The provider keeps trying to
-- remove those resources, and then deletes the record.
local left = (obj.status or {}).left or {}
if #left > 0 then
  return { status = "Degraded", message = "retrying the cleanup of leftover resources: " .. table.concat(left, "; ") }
end
return { status = "Progressing", message = "checking for leftover resources" }
