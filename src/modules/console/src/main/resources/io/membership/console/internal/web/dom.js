// Names, tags, payloads and answers come from the network. They only ever become text nodes and values of inputs, never HTML.

import {keepingFocus, rememberFocus} from './focus.js';
import {memberTime} from './freshness.js';
import {memberHref, parameter, setParameter} from './route.js';

const SVG = 'http://www.w3.org/2000/svg';

/** The characters that override or nest the direction of the text that follows them. */
const DIRECTION_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;

/** The length of the longest IPv4 address with a port. */
const SHORT_ADDRESS = 21;

/** Spells out the characters with which a name could reverse the rest of a sentence. */
export function readable(text) {
  return text.replace(DIRECTION_CONTROLS, (control) => `<U+${control.charCodeAt(0).toString(16).toUpperCase()}>`);
}

function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === null || value === false) {
      continue;
    }
    if (typeof value === 'function') {
      node.addEventListener(name, value);
    } else {
      node.setAttribute(name, value === true ? '' : name === 'aria-label' ? readable(value) : value);
    }
  }
  node.append(...children.flat().filter((child) => child !== null && child !== undefined && child !== false)
    .map((child) => typeof child === 'string' ? readable(child) : child));
  return node;
}

/** Creates an element. Attributes have fixed names; functions are listeners; children are nodes or text. */
export function el(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS(SVG, tag), attributes, children);
}

/** Changes a text only if it differs, so that a selection stays and a screen reader does not repeat it. */
export function setText(node, text) {
  if (node.textContent !== readable(text)) {
    node.textContent = readable(text);
  }
}

/** Creates a button that keeps the focus while it is unavailable, unlike a disabled one. */
export function button(label, action) {
  return el('button', {type: 'button', click: ({currentTarget}) => currentTarget.ariaDisabled === 'true' || action()}, label);
}

/** Creates a search field for the URL's parameter q. Its sync() follows a change of the URL. */
export function searchField(attributes) {
  const node = el('input', {type: 'search', spellcheck: 'false', ...attributes, input: () => setParameter('q', node.value, {replace: true})});
  return {node, sync: () => {
    if (node.value !== parameter('q')) {
      node.value = parameter('q');
    }
  }};
}

const known = new WeakMap();

/**
 * Shows a list of items, and replaces only the nodes that have changed, so that focus, selection and scroll position stay.
 * Each item is {key, render, version}: a node is created again if the version differs, or the day, which dates depend on.
 */
export function list(parent, items) {
  if (parent.contains(document.activeElement)) {
    keepingFocus(() => reconcile(parent, items));
  } else {
    reconcile(parent, items);
  }
}

function reconcile(parent, items) {
  const before = known.get(parent) || new Map();
  const after = new Map();
  let next = parent.firstChild;
  const day = today();
  for (const {key, version, render} of items) {
    let entry = before.get(key);
    if (!entry || entry.version !== version || entry.day !== day) {
      const node = render();
      if (entry) {
        node.querySelector('details')?.toggleAttribute('open', entry.node.querySelector('details[open]') !== null);
        next = next === entry.node ? node : next;
        entry.node.replaceWith(node);
      }
      entry = {version, day, node};
    }
    if (entry.node === next) {
      next = next.nextSibling;
    } else {
      parent.insertBefore(entry.node, next);
    }
    after.set(key, entry);
    before.delete(key);
  }
  before.forEach(({node}) => node.remove());
  while (next) {
    const stale = next;
    next = next.nextSibling;
    if (![...after.values()].some(({node}) => node === stale)) {
      stale.remove();
    }
  }
  known.set(parent, after);
}

/** The number of rows that a view draws at a time. */
export const PAGE = 100;

/** Creates the controls of a long list, for the URL's parameter page. page(items) returns the items to draw. */
export function pager() {
  let number = 1;
  const turn = (label, step) => button(label, () => setParameter('page', number + step > 1 ? number + step : ''));
  const [range, previous, next] = [el('span', {class: 'quiet'}), turn('Previous', -1), turn('Next', 1)];
  const node = el('div', {class: 'pager', role: 'group', 'aria-label': 'Pages', hidden: true}, range, previous, next);
  return {node, page: (items) => {
    number = Math.max(1, Math.min(parseInt(parameter('page'), 10) || 1, Math.ceil(items.length / PAGE)));
    const first = (number - 1) * PAGE;
    const last = Math.min(first + PAGE, items.length);
    node.hidden = items.length <= PAGE;
    range.textContent = `${first + 1}\u2013${last} of ${items.length}`;
    previous.ariaDisabled = first === 0;
    next.ariaDisabled = last === items.length;
    return items.slice(first, last);
  }};
}

document.getElementById('dialog-no').addEventListener('click', () => document.getElementById('dialog').close());

/**
 * Asks for confirmation of an operation that changes the cluster. If the dialog has a field, the result is its text.
 * The Enter key confirms, but cancels if the operation is dangerous.
 */
export function confirmed({title, text, action, danger = false, field = ''}) {
  const dialog = document.getElementById('dialog');
  const yes = document.getElementById('dialog-yes');
  setText(document.getElementById('dialog-title'), title);
  setText(document.getElementById('dialog-text'), text);
  yes.textContent = action;
  yes.className = danger ? 'danger' : 'primary';
  const input = document.getElementById('dialog-input');
  input.parentNode.hidden = !field;
  input.parentNode.firstChild.textContent = field;
  input.value = '';
  input.required = Boolean(field);
  const restoreFocus = rememberFocus();
  dialog.showModal();
  if (!field && !danger) {
    yes.focus();
  }
  return new Promise((resolve) => {
    dialog.querySelector('form').onsubmit = () => resolve(field ? input.value : true);
    // the close event of a previous dialog may arrive after this one has opened
    dialog.onclose = () => {
      if (!dialog.open) {
        restoreFocus();
        resolve(false);
      }
    };
  });
}

/** Reports the result of an operation for a few seconds. */
export function notice(text, failed = false) {
  const node = el('p', {class: failed ? 'notice failed' : 'notice'}, text);
  document.getElementById('notices').append(node);
  setTimeout(() => node.remove(), failed ? 12000 : 6000);
}

/** Formats a time in its largest unit. An age is rounded down. */
export function duration(millis, round = Math.floor) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  if (seconds < 60) {
    return `${seconds} s`;
  }
  const minutes = round(seconds / 60);
  if (minutes < 60) {
    return `${minutes} min`;
  }
  const hours = round(minutes / 60);
  return hours < 48 ? `${hours} h` : `${round(hours / 24)} d`;
}

export function milliseconds(value) {
  if (typeof value !== 'number') {
    return '';
  }
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`;
}

export function today() {
  return new Date(memberTime()).toDateString();
}

export function clock(instant) {
  const time = new Date(instant);
  const text = time.toLocaleTimeString([], {hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23'});
  return time.toDateString() === today() ? text : `${time.toLocaleDateString([], {month: 'short', day: 'numeric'})} ${text}`;
}

/** Says when the data of a feed was loaded. */
export function asOf({loadedAt}) {
  return loadedAt ? `as of ${clock(memberTime(loadedAt))}` : '';
}

export function dateTime(instant) {
  return new Date(instant).toLocaleString([], {dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23'});
}

const STATUSES = ['alive', 'suspect', 'leaving', 'failed', 'left', 'passing', 'warning', 'critical', 'maintenance', 'info'];

/** A status badge, distinguishable by shape as well as by color. */
export function badge(status, text = status) {
  return el('span', {class: `badge ${STATUSES.includes(status) ? status : 'info'}`}, text);
}

/** Shows a host and port. Only a long one wraps, after a dot or a colon of its host. */
export function address(text) {
  const parts = text.length <= SHORT_ADDRESS ? [text] : text.match(/[^.:]{1,24}(?::\d+$|[.:]*)|[.:]+/g);
  return el('span', {class: 'address'}, parts.flatMap((part, index) => index ? [el('wbr'), part] : part));
}

/** Links to the details of a member. */
export function memberLink(name) {
  return el('a', {href: memberHref(name), class: 'name'}, name);
}

/** Links to the console of another member, which must learn nothing about this page. */
export function consoleLink(url, name) {
  return el('a', {href: url, class: 'console', target: '_blank', rel: 'noopener noreferrer', title: url, 'aria-label': `Console of ${name}`}, 'Console');
}

export function count(number, one, many = `${one}s`) {
  return `${number} ${number === 1 ? one : many}`;
}
