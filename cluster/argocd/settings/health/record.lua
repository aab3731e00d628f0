-- Health of a kind that only stores data. No controller reconciles it, so it is healthy if it exists.
if obj.metadata.deletionTimestamp ~= nil then
  return { status = "Progressing", message = "being deleted" }
end
return { status = "Healthy", message = "" }
