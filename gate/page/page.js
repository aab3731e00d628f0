const watch = document.body.dataset.watch;
(async () => {
  while (watch) {
    const answer = await fetch(watch, {cache: "no-store"}).catch(() => null);
    if (answer?.status == 204) continue;
    if (!answer?.ok) await new Promise(done => setTimeout(done, 5000));
    if (answer) return location.reload();
  }
})();
