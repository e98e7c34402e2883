// Keeps the selected text selected while the page changes around it.

/** Runs a change of the page. If that replaces or moves the selected text, the same text is selected again. */
export function keepingSelection(change) {
  const selection = getSelection();
  const range = selection.isCollapsed ? null : selection.getRangeAt(0);
  const texts = range ? textsOf(range.commonAncestorContainer).filter((text) => range.intersectsNode(text)) : [];
  if (texts.length === 0) {
    change();
    return;
  }
  const [first, last] = [texts[0], texts.at(-1)];
  const ends = [remember(first, first === range.startContainer ? range.startOffset : 0),
    remember(last, last === range.endContainer ? range.endOffset : last.length)];
  const before = String(selection);
  change();
  const [start, end] = String(selection) === before ? [] : ends.map((find) => find());
  if (start && end) {
    selection.setBaseAndExtent(...start, ...end);
  }
}

/** Returns a function that finds a place in a text again, as [node, offset]. */
function remember(text, offset) {
  const twins = (container) => textsOf(container).filter(({data}) => data === text.data);
  const places = [];
  for (let container = text; container; container = container.parentElement) {
    places.push({container, position: twins(container).indexOf(text)});
  }
  return () => {
    const {container, position} = places.find((place) => place.container.isConnected);
    const twin = twins(container)[position];
    return twin && [twin, offset];
  };
}

function textsOf(node) {
  return node.nodeType === Node.TEXT_NODE ? [node] : [...node.childNodes].flatMap(textsOf);
}
