// Keeps the page current, filters as you type, and adds shortcuts. Links and the filter also work without it.

// The only markup that is parsed here comes from the server's templates.
const rules = { createHTML: (html) => html };
const policy = window.trustedTypes?.createPolicy("page", rules) ?? rules;
let stream, ending, retry;

// The server sends an event every ten seconds. A longer silence means that the connection was lost without an error.
const maxSilence = 35000;
const retryDelay = 5000;

function reconnectIn(delay) {
  clearTimeout(retry);
  retry = setTimeout(() => {
    showEnded();
    connect();
  }, delay);
}

// The delay keeps the warning from flashing when following a link closes the event stream.
function showEnded() {
  ending ??= setTimeout(() => (document.documentElement.dataset.stream = "ended"), 1000);
}

// Browsers allow six connections to a host, so a hidden tab closes its event stream.
function connect() {
  stream?.close();
  clearTimeout(retry);
  if (document.hidden) return;
  stream = new EventSource(location.href);
  reconnectIn(maxSilence);
  stream.addEventListener("alive", () => reconnectIn(maxSilence));
  stream.onerror = () => {
    showEnded();
    // The browser reconnects after a network error, but not after an error status, such as that of a proxy during a restart.
    if (stream.readyState === EventSource.CLOSED) reconnectIn(retryDelay);
  };
  stream.onmessage = (event) => {
    clearTimeout(ending);
    ending = undefined;
    reconnectIn(maxSilence);
    const next = new DOMParser().parseFromString(policy.createHTML(JSON.parse(event.data)), "text/html");
    const focused = document.activeElement;
    merge(document.body, next.body);
    // A row that moved keeps the focus. If the focused row was removed, focus the first row.
    const successor = focused.isConnected ? focused : document.querySelector("a.claim");
    if (successor !== document.activeElement) successor?.focus({ preventScroll: true });
    document.documentElement.dataset.stream = "live";
  };
}

// Changes only what differs, which keeps focus, selection and typed text. Nodes are matched by id, or else by position.
function merge(node, next) {
  if (node.isEqualNode(next)) return;
  if (node.nodeType !== Node.ELEMENT_NODE) {
    node.nodeValue = next.nodeValue;
    return;
  }
  // A form keeps its input, its refusal, and the UID of the environment for which it was opened.
  if (node.hasAttribute("data-keep")) return;
  // A section opens when a failure appears. If the user then closes it, it stays closed.
  if (node.hasAttribute("data-failed")) next.removeAttribute("open");
  for (const name of node.getAttributeNames()) {
    // Keep the sections that the user has expanded open.
    if (!next.hasAttribute(name) && name !== "open") node.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  const byID = new Map([...node.children].map((child) => [child.id, child]));
  const wanted = [...next.childNodes];
  wanted.forEach((want, i) => {
    const here = node.childNodes[i] ?? null;
    const have = want.id ? byID.get(want.id) : here;
    if (have?.nodeName !== want.nodeName || have.id !== want.id) {
      node.insertBefore(want, here);
      return;
    }
    if (have !== here) node.insertBefore(have, here);
    merge(have, want);
  });
  while (node.childNodes.length > wanted.length) node.lastChild.remove();
}

function setQuery(fields) {
  const address = new URL(location);
  address.search = new URLSearchParams([...fields].filter(([, value]) => value));
  history.replaceState(null, "", address);
  connect();
}

function move(step) {
  const links = [...document.querySelectorAll("a.claim")];
  links[Math.max(0, links.indexOf(document.activeElement) + step)]?.focus();
}

// Returns the action of a keyboard shortcut, if the key has one.
function shortcut({ key, target }) {
  // Leaving the page would discard the form's input.
  if (document.getElementById("form")) return;
  const field = document.getElementById("search");
  const sections = document.querySelectorAll(".top nav a");
  if (target === field) return { ArrowDown: () => move(1), Enter: () => move(1) }[key];
  if (key === "/") return () => (field ? field.focus() : location.assign(`${sections[1].href}#search`));
  if (key === "j" || key === "k") return () => move(key === "j" ? 1 : -1);
  return sections[key - 1] && (() => sections[key - 1].click());
}

document.addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
  const action = shortcut(event);
  if (!action) return;
  event.preventDefault();
  action();
});
document.addEventListener("input", ({ target }) => {
  if (target.form.id === "filter") setQuery(new FormData(target.form));
  else if (target.name === "tenant") setQuery([["tenant", target.value]]);
});
document.addEventListener("submit", (event) => {
  const question = event.submitter?.dataset.confirm;
  if (question && !confirm(question)) event.preventDefault();
  if (event.target.id !== "form") return;
  // A second submission would cancel the first, and might then find the name taken.
  if (event.target.ariaBusy) event.preventDefault();
  event.target.ariaBusy = "true";
});
// The form can be submitted again after the user has returned to it, or has stopped the request.
const release = () => document.getElementById("form")?.removeAttribute("aria-busy");
window.addEventListener("pageshow", release);
window.navigation?.addEventListener("navigateerror", release);
// A refused form is the response to a POST. This turns its history entry into a GET, so that Back shows the form, and does not submit it.
if (document.getElementById("problem")) history.replaceState(null, "", location.href);
document.addEventListener("visibilitychange", connect);
window.addEventListener("online", connect);
window.addEventListener("offline", connect);
connect();
