-- Health of what Crossplane or a provider reconciles: claims, composites and managed resources. All of them have Synced and
-- Ready, and conditions of their own that say why. All conditions are looked at before anything is said.

-- The waits and notes of docs/reasons.yaml. Every other reason of a condition that is False is a failure.
-- generated: make generate
local waiting = {
  CheckFailing = true, Creating = true, CredentialPending = true, DataKept = true, DefinitionsNotReady = true,
  Expired = true, Exporting = true, Exposing = true, Held = true, Issuing = true,
  NotAdmitted = true, NotExposed = true, PendingDecision = true, Planned = true, Pulling = true,
  Record = true, Resizing = true, Restoring = true, RollingOut = true, SettingUp = true,
  TenantNotReady = true, Unschedulable = true, Updating = true, Waiting = true, WaitingForBoundary = true,
  WaitingForBuilder = true, WaitingForDependents = true, WaitingForPlacement = true, WaitingForQueue = true,
}
-- end of generated

-- These do not hold readiness back. What is wrong there is said, and no more.
local aside = {
  BackedUp = true, Exposed = true, GateReady = true, CertificateReady = true, Guarded = true, Responsive = true,
  VariablesCurrent = true, RepositoryCurrent = true, Updated = true, Listening = true, DataKept = true, VolumesGrown = true,
}
-- These are looked at by themselves, and a pause is no fault.
local apart = { Paused = true, Synced = true, Ready = true, DeletionBlocked = true }

local meta, spec, status = obj.metadata, obj.spec or {}, obj.status or {}
local conditions = {}
for _, c in ipairs(status.conditions or {}) do
  conditions[c.type] = c
end
local synced, ready = conditions.Synced, conditions.Ready

-- A pod without a node, and a ready check that does not pass, are waits only until the release fails.
local state = (status.atProvider or {}).state
local deploying = spec.type == "runtime" and status.phase ~= "Failed" or state == "RollingOut" or state == "Deploying"
for _, c in ipairs(status.components or {}) do
  deploying = deploying and c.state ~= "Failed"
end
if not deploying then
  waiting.Unschedulable, waiting.CheckFailing = nil, nil
end

local function is(code, ...)
  local words = {}
  for _, w in ipairs({ ... }) do
    if w ~= "" then
      words[#words + 1] = w
    end
  end
  return { status = code, message = table.concat(words, ": ") }
end

-- A condition in words.
local function said(c)
  if c.message ~= nil and c.message ~= "" then
    return c.message
  end
  return c.reason or ""
end

-- Whether a condition is about the object as it is written now.
local function current(c)
  return c.observedGeneration == nil or c.observedGeneration == 0 or c.observedGeneration >= meta.generation
end

-- What was asked for, and so is no problem: a pool that is to make no runners makes none.
local function asked(c)
  return c ~= nil and (c.type == "RunnersMade" and c.reason == "Suspended" or c.reason == "DataKept") and current(c)
end

-- Whether a condition of the object's own does not hold. One that is Unknown does not hold either: so Crossplane tells a claim
-- that its function has failed.
local function lacks(c, which)
  return c.status ~= "True" and not apart[c.type] and not asked(c) and (aside[c.type] or c.reason == "UseUnknown" and c.type == "Scheduled") == which
end

-- The first of these conditions, a serious one before one that passes.
local function problem(which)
  local passing
  for _, c in ipairs(status.conditions or {}) do
    if lacks(c, which) then
      if not waiting[c.reason] then
        return c
      end
      passing = passing or c
    end
  end
  return passing
end

-- All that is serious, each said once: who mends one fault should not meet the next only then.
local function faults()
  local words, told = {}, {}
  for _, c in ipairs(status.conditions or {}) do
    local word = said(c)
    if lacks(c, false) and not waiting[c.reason] and current(c) and not told[word] then
      words[#words + 1], told[word] = word, true
    end
  end
  return table.concat(words, "; ")
end

local paused = (meta.annotations or {})["crossplane.io/paused"] == "true" or (synced ~= nil and synced.reason == "ReconcilePaused")

if meta.deletionTimestamp ~= nil then
  local blocked = conditions.DeletionBlocked
  if blocked ~= nil and blocked.status == "True" then
    return is("Degraded", "deletion is blocked", said(blocked))
  elseif status.phase == "DeletionBlocked" then
    return is("Degraded", "deletion is blocked")
  elseif paused then
    return is("Suspended", "paused while it is being deleted")
  elseif synced ~= nil and synced.status == "False" then
    return is("Degraded", "cannot be deleted", said(synced))
  end
  return is("Progressing", "being deleted")
end

if paused then
  return is("Suspended", "paused")
end

if synced == nil then
  return is("Progressing", "the resource has not been reconciled yet")
elseif not current(synced) then
  return is("Progressing", "the latest change has not been reconciled yet")
elseif synced.status ~= "True" then
  return is("Degraded", said(synced))
end

-- A claim is told to be Ready for a moment after its spec has changed, by a composite that does not know yet. What it asks for
-- is then not what it has.
local function outdated()
  if spec.type ~= "runtime" or spec.state == "Planned" or status.phase == "Expired" then
    return nil
  elseif spec.version ~= nil and status.deployedVersion ~= spec.version then
    return "version " .. spec.version .. " is requested, but the deployed version is " .. (status.deployedVersion or "none")
  elseif status.schedule ~= nil and spec.state == "Running" then
    return nil -- Its schedule stops and starts it.
  elseif spec.version ~= nil and spec.state ~= nil and status.power ~= spec.state then
    return spec.state .. " is requested, but the environment is " .. (status.power or "not deployed")
  end
  return nil
end

local own = problem(false)
if own ~= nil and not waiting[own.reason] then
  if current(own) then
    return is("Degraded", faults())
  end
  return is("Progressing", "the latest change has not been reconciled yet")
elseif status.phase == "Failed" or status.phase == "Unreachable" then
  return is("Degraded", status.phase, status.message or "")
elseif ready == nil then
  return is("Progressing", "not ready yet")
elseif not current(ready) then
  return is("Progressing", "the resource has not reported readiness since the latest change")
elseif ready.status ~= "True" then
  if own ~= nil then
    return is("Progressing", said(own))
  elseif asked(conditions.RunnersMade) then
    return is("Healthy", "Suspended")
  elseif waiting[ready.reason] or ready.reason == nil then
    return is("Progressing", said(ready))
  end
  return is("Degraded", said(ready))
elseif outdated() ~= nil then
  return is("Progressing", outdated())
end

local note = problem(true)
if note ~= nil and not waiting[note.reason] then
  return is("Healthy", status.phase or "ready", said(note))
end
return is("Healthy", status.phase or "ready")
