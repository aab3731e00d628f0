const watch = document.body.dataset.watch;
(async () => {
  // A host that does not answer, as while its name is new, holds nobody up.
  await Promise.allSettled([...document.querySelectorAll("data")].map(call => fetch(call.dataset.url, {
    method: "POST", body: call.value, mode: "no-cors", credentials: "include", referrerPolicy: "origin", signal: AbortSignal.timeout(5000),
  })));
  if ("reload" in document.body.dataset) return location.reload();
  while (watch) {
    const answer = await fetch(watch, {cache: "no-store"}).catch(() => null);
    if (answer?.status == 204) continue;
    if (!answer?.ok) await new Promise(done => setTimeout(done, 5000));
    if (answer) return location.reload();
  }
})();
