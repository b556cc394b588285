// @ts-check
// lit-html reuses a list's rows by position, so after a new order the focused element would belong to another row.

/** @param {Element} control */
const identityOf = (control) => control.getAttribute('href') ?? control.getAttribute('aria-label') ?? control.getAttribute('value');

/** Renders, and moves the focus along with its row. If that is gone, no other row gets it. @param {() => void} render */
export function keepingFocus(render) {
  const focused = document.activeElement;
  const list = focused?.closest('ul, tbody, [role=group]');
  const identity = focused && identityOf(focused);
  render();
  if (list && identity && !(focused.isConnected && identityOf(focused) === identity)) {
    const controls = /** @type {HTMLElement[]} */ ([...list.querySelectorAll('a, button')]);
    (controls.find((each) => identityOf(each) === identity) ?? document.querySelector('main'))?.focus({ preventScroll: true });
  }
}
