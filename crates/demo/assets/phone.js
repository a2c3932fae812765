// Adds new messages to the screen. Unlike a reload, this keeps the focus and the scroll position.

const REFRESH_MILLISECONDS = 1000;
const list = document.getElementById("messages");

async function refresh() {
  const page = new DOMParser().parseFromString(await (await fetch("/")).text(), "text/html");
  for (const item of list?.querySelectorAll("li") ?? []) {
    if (!page.getElementById(item.id)) item.remove();
  }
  const items = Array.from(page.querySelectorAll("li"));
  list?.prepend(...items.filter((item) => !document.getElementById(item.id)));
}

// The demo may have stopped; the last messages then stay on the screen.
setInterval(() => refresh().catch(() => {}), REFRESH_MILLISECONDS);
