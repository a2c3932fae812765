// The service worker of an enabled device. It leads to the saved page when the link is lost, and
// holds no data about patients.

/** The DOM's types, which the other scripts need, exclude a worker's. @type {any} */
const worker = self;
const PAGE = new URL("offline", worker.registration.scope).href;
/** How long a page may take before the link is tested, and how long that test may take. */
const PATIENCE_MS = 3000;
const PROBE_MS = 5000;

/** Whether the server sent a response, and not a proxy that cannot reach it. */
const isOwn = (/** @type {Response} */ response) =>
  response.status < 500 || response.headers.has("content-security-policy");

/** Rejects when the link hangs. A slow page on a working link gets all the time that it needs. */
async function watchLink(/** @type {() => boolean} */ isWaiting) {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
    if (!isWaiting()) return;
    await fetch("logo.svg", { cache: "no-store", signal: AbortSignal.timeout(PROBE_MS) });
  }
}

/** @param {Request} request */
async function navigate(request) {
  const saved = await caches.match(PAGE);
  if (!saved) return fetch(request);
  if (request.url.split("#")[0] === PAGE) return saved;
  // The session's cookie outlives a sign-out without internet, until the saved page completes it.
  if (await caches.has("cupo-signed-out")) return Response.redirect(PAGE, 303);

  let isWaiting = true;
  const fetched = fetch(request).finally(() => {
    isWaiting = false;
  });
  // An upload fills a slow link, which would then seem to hang.
  const isUpload = request.headers.get("content-type")?.startsWith("multipart/");
  const watched = isUpload ? fetched : watchLink(() => isWaiting).then(() => fetched);
  const response = await Promise.race([fetched, watched]).catch(() => undefined);

  if (response && isOwn(response)) return response;
  return Response.redirect(`${PAGE}#${request.method === "POST" ? "interrupted" : "lost"}`, 303);
}

worker.addEventListener("install", () => worker.skipWaiting());
worker.addEventListener("activate", (/** @type {any} */ event) =>
  event.waitUntil(worker.clients.claim()),
);
worker.addEventListener("fetch", (/** @type {any} */ event) => {
  /** @type {Request} */
  const request = event.request;
  // Firefox would report another site's form as same-origin if this worker repeated it.
  const isOwnPage = request.referrer.startsWith(`${location.origin}/`);
  if (request.method !== "GET" && !isOwnPage) return;

  if (request.mode === "navigate") event.respondWith(navigate(request));
  else if (/^\/web\/[\w-]+\.(css|js|svg)$/.test(new URL(request.url).pathname))
    event.respondWith(caches.match(request).then((saved) => saved ?? fetch(request)));
});
