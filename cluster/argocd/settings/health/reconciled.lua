-- Health of the kinds that Crossplane or a provider reconciles: claims, composites and managed resources. All of them have Synced and
-- Ready, and kind-specific conditions that give the cause. The script evaluates all conditions before it returns a result.

-- The reasons that docs/reasons.yaml classifies as waits or notes. Any other reason of a False condition is a failure.
-- generated: make generate
local waiting = {
  CheckFailing = true, Creating = true, CredentialPending = true, DataKept = true, DefinitionsNotReady = true,
  EgressProxyStarting = true, Expired = true, Exporting = true, Exposing = true, Held = true,
  Issuing = true, NoSchedule = true, NotAdmitted = true, NotExposed = true, NotProcessed = true,
  PendingDecision = true, Planned = true, Pulling = true, Record = true, Resizing = true,
  Restoring = true, RollingOut = true, SettingUp = true, TenantNotReady = true, Unschedulable = true,
  Updating = true, Waiting = true, WaitingForBoundary = true, WaitingForBuilder = true, WaitingForDependents = true,
  WaitingForPlacement = true, WaitingForQueue = true,
}
-- end of generated

-- These conditions do not block readiness. Their problems appear only in the message.
local aside = {
  BackedUp = true, Exposed = true, GateReady = true, CertificateReady = true, Guarded = true, Responsive = true,
  VariablesCurrent = true, RepositoryCurrent = true, Updated = true, Listening = true, DataKept = true, VolumesGrown = true,
  CredentialCurrent = true, Notified = true,
}
-- These conditions are evaluated separately. A pause is not a failure.
local apart = { Paused = true, Synced = true, Ready = true, DeletionBlocked = true }

local meta, spec, status = obj.metadata, obj.spec or {}, obj.status or {}

-- While the composition function fails, Crossplane sets all of the function's conditions to Unknown, with the reason FatalError. A
-- condition that the function no longer sets keeps that reason for good, so the script ignores it once the function has responded again.
local ofCrossplane = { Synced = true, Ready = true, Responsive = true }
local responded = false
for _, c in ipairs(status.conditions or {}) do
  responded = responded or c.reason ~= "FatalError" and not ofCrossplane[c.type]
end
local listed, conditions = {}, {}
for _, c in ipairs(status.conditions or {}) do
  if not (responded and c.status == "Unknown" and c.reason == "FatalError") then
    listed[#listed + 1] = c
    conditions[c.type] = c
  end
end
local synced, ready = conditions.Synced, conditions.Ready

-- An unscheduled pod and a failing readiness check count as waiting only until the release fails.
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

-- Formats a condition as a message.
local function said(c)
  if c.message ~= nil and c.message ~= "" then
    return c.message
  end
  return c.reason or ""
end

-- Reports whether a condition refers to the object's current generation.
local function current(c)
  return c.observedGeneration == nil or c.observedGeneration == 0 or c.observedGeneration >= meta.generation
end

-- Reports whether a condition describes a requested state, such as a suspended pool that creates no runners. That is not a problem.
local function asked(c)
  return c ~= nil and (c.type == "RunnersMade" and c.reason == "Suspended" or c.reason == "DataKept") and current(c)
end

-- Reports whether a kind-specific condition is unmet. Unknown also counts as unmet, because Crossplane sets that status on a claim when
-- the composition function has failed.
local function lacks(c, which)
  return c.status ~= "True" and not apart[c.type] and not asked(c) and (aside[c.type] or c.reason == "UseUnknown" and c.type == "Scheduled") == which
end

-- Returns the first unmet condition. A failure takes precedence over a temporary wait.
local function problem(which)
  local passing
  for _, c in ipairs(listed) do
    if lacks(c, which) then
      if not waiting[c.reason] then
        return c
      end
      passing = passing or c
    end
  end
  return passing
end

-- Lists every failure once, so that the user does not discover the next failure only after fixing the first.
local function faults()
  local words, told = {}, {}
  for _, c in ipairs(listed) do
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

-- Crossplane puts a claim's new generation on conditions that were computed before the change, so only status.observedGeneration shows
-- whether they apply. A composite reports its claim's generation, which cannot be compared with its own.
local claims = { Context = true, Environment = true, RunnerPool = true, Tenant = true }
if claims[obj.kind] and status.observedGeneration ~= nil and status.observedGeneration < meta.generation then
  for _, c in ipairs(listed) do
    -- While the function fails or the CRDs are outdated, no change can be applied.
    if c.reason == "FatalError" or c.type == "DefinitionsCurrent" and c.status == "False" and not waiting[c.reason] then
      return is("Degraded", said(c))
    end
  end
  return is("Progressing", "applying the latest change", ready ~= nil and ready.status ~= "True" and status.message or "")
end

-- Before v0.7.0, a status has no observedGeneration. A change of the version can still be detected, because the spec and the status differ.
local function outdated()
  if status.observedGeneration ~= nil or spec.type ~= "runtime" or spec.state == "Planned" or status.phase == "Expired" then
    return nil
  elseif spec.version ~= nil and status.deployedVersion ~= spec.version then
    return "version " .. spec.version .. " is requested, but the deployed version is " .. (status.deployedVersion or "none")
  elseif status.schedule ~= nil and spec.state == "Running" then
    return nil -- The environment's schedule stops and starts it.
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
