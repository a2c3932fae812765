// Checks of a page that axe-core and the Nu checker do not make.

/** Returns the words that are split across lines, and leaked internal codes. Runs in the page. */
export function findIllegibleText() {
  const leaks = [
    /\b(desk|facility|operator|auditor):\d+|«(red|orange|yellow|green|blue)»|\{ ?\$\w+/,
    /\bweb(-[a-z]+){2,}/,
    // An option of the API or the command line.
    /best[-_ ]effort|(?<![\w-])--[a-z][a-z-]+|`\w+`/i,
    // A time zone's IANA name.
    /\bAmerica\/[A-Z]\w+/,
    // A list as a program prints it.
    /\[\s*(["“«]|[^\]]*,)[^\]]*\]/,
  ];
  const found = new Set();
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const parent = node.parentElement;
    if (!parent?.checkVisibility() || parent.closest("pre, code, textarea, .sr")) continue;
    const text = node.textContent ?? "";
    const leaked = leaks.map((pattern) => text.match(pattern)).find(Boolean);
    if (leaked) found.add(`internal code: ${leaked[0]}`);
    // Keys and URLs may break anywhere, so only plain words count.
    for (const word of text.matchAll(/(?<=^|[\s(¿«])\p{L}\p{Ll}{2,19}(?=$|[\s,.:;)?»])/gu)) {
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      const [first, ...others] = Array.from(range.getClientRects()).filter((box) => box.width > 0);
      // A label that is collapsed to one pixel is only for screen readers.
      const isShown = parent.getBoundingClientRect().width > 1;
      if (isShown && others.some((box) => box.top > first.top + first.height / 2))
        found.add(`broken word: ${word[0]}`);
    }
  }
  return Array.from(found, String);
}

/**
 * Returns the label of the page's main action if it is outside the first screen, or covered. That
 * action is the first filled button or, without one, the first button or linked row, so of several
 * cards only the first must show its action. Warnings and compared records may push it down by their
 * height, because they must be read first. Runs in the page.
 */
export function findHiddenMainAction() {
  /** @param {string} selector */
  const first = (selector) =>
    Array.from(document.querySelectorAll(`main :is(${selector})`)).find((item) =>
      item.checkVisibility(),
    );
  // The outlined button of a row's own form is a rare action.
  const action = first(".btn.main, .btn.danger") ?? first(".btn:not(li .actions *), a.item");
  if (!action) return "";

  const gap = 12;
  const warnings = Array.from(
    document.querySelectorAll("main :is(.notice:is(.warning, .error), .pair)"),
  );
  const allowance = warnings
    .filter((item) => item.compareDocumentPosition(action) & Node.DOCUMENT_POSITION_FOLLOWING)
    .reduce((sum, item) => sum + item.getBoundingClientRect().height + gap, 0);

  const isShown = [allowance, 0].some((top) => {
    scrollTo(0, top);
    const box = action.getBoundingClientRect();
    return [box.top + 2, box.bottom - 2].every((y) => {
      const topmost = document.elementFromPoint(box.left + box.width / 2, y);
      return action.contains(topmost) || topmost?.closest(".menu");
    });
  });
  scrollTo(0, 0);
  return isShown ? "" : action.textContent || action.outerHTML;
}

/**
 * Saves a screenshot of a page in English, and returns the problems of its text. A separate browser
 * context keeps the visitor's own language unchanged.
 * @param {import("playwright-core").Browser} browser
 * @param {import("playwright-core").Page} original @param {string} path
 */
export async function photographInEnglish(browser, original, path) {
  const context = await browser.newContext({ ignoreHTTPSErrors: true });
  try {
    await context.addCookies(await original.context().cookies());
    const url = new URL(original.url());
    url.searchParams.set("lang", "en");
    const page = await context.newPage();
    await page.goto(url.href);
    await page.screenshot({ path, fullPage: true });
    return await page.evaluate(findIllegibleText);
  } finally {
    await context.close();
  }
}
