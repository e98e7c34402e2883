// Keeps the keyboard's place while the page changes around it.

const CONTROLS = 'a, button, input, select, summary';

/** Runs a change of the page. If that removes or hides the focused control, its successor or its container gets the focus. */
export function keepingFocus(change) {
  const restore = rememberFocus();
  change();
  restore();
}

/** Returns a function that brings the focus back to its present place, unless it has moved to another one. */
export function rememberFocus() {
  const focused = document.activeElement;
  const places = [];
  for (let container = focused; container && container !== document.body; container = container.parentElement) {
    places.push({container, position: lookalikes(container, focused).indexOf(focused)});
  }
  return () => {
    if (places.length && (document.activeElement === document.body || !isShown(document.activeElement))) {
      const place = places.find(({container}) => isShown(container));
      focusOn(place && (lookalikes(place.container, focused)[place.position] ?? place.container));
    }
  };
}

/** Moves the focus to an element, which need not be a control. */
export function focusOn(element, {preventScroll = true} = {}) {
  if (element && !element.matches(`${CONTROLS}, [tabindex]`)) {
    element.tabIndex = -1;
  }
  element?.focus({preventScroll});
}

function isShown(element) {
  return element.getClientRects().length > 0;
}

function lookalikes(container, control) {
  const wanted = identity(control);
  return [...container.querySelectorAll(control.localName)].filter((other) => identity(other) === wanted);
}

/** A control stays the same if only a number in its label changes. One whose label changes otherwise needs a data-focus attribute. */
function identity(control) {
  return control.dataset.focus ?? control.getAttribute('href') ?? (control.matches(CONTROLS) ? control.textContent.replace(/\d+/g, '') : control.className);
}
