import {can, get, hasHistory, post} from './api.js';
import {asOf, badge, button, el, list, memberLink, PAGE, pager, setText} from './dom.js';
import {onRestart} from './freshness.js';
import {eventHistory} from './history.js';
import {isSending, operate} from './operations.js';
import {survey} from './store.js';
import {eventItems} from './timeline.js';

export const title = 'Keys';
export const needs = ['clusterkeys'];
export const serf = true;

const KEY_BYTES = 32;
const ROTATION_MILLIS = 300000;
const COLUMNS = ['Fingerprint', 'Members that have it', 'Members that encrypt with it'];

/** The response of a member or Serf agent that has no key. */
const NO_KEY = 'encryption not enabled';

let parts = null;

/** The form outlives the view, because a rotation that has stopped is repeated with the same key. */
const form = rotation();

/** Listing the keys queries the whole cluster, so it runs only while this view is open. */
const keysFeed = survey('clusterkeys', {wanted: () => parts?.keys.isConnected, hurried: () => isSending('rotation')});
export const feeds = [keysFeed];

onRestart(() => parts?.steps.replaceChildren());

export function show(root) {
  parts = {summary: el('p', {class: 'quiet', role: 'status'}), asOf: el('p', {class: 'quiet as-of'}), keys: el('tbody'), problems: el('ul', {class: 'answers'}),
    steps: el('ol', {class: 'steps'}), events: el('ol', {class: 'events'}), pages: pager()};
  parts.table = el('table', {class: 'rows', hidden: true}, el('caption', {class: 'hidden'}, 'Encryption keys'),
    el('thead', {}, el('tr', {}, COLUMNS.map((label) => el('th', {scope: 'col'}, label)))), parts.keys);
  parts.rotation = el('section', {class: 'card form', hidden: true}, el('h3', {}, 'Rotate the key'), form, parts.steps);
  root.append(el('div', {class: 'stack'},
    el('section', {class: 'card table', 'aria-label': 'Keys'}, el('header', {class: 'head'}, parts.summary, parts.asOf,
      button('Ask again', () => keysFeed.refresh())), parts.table, parts.pages.node, parts.problems),
    parts.rotation,
    hasHistory() && el('section', {class: 'card', 'aria-label': 'Changes of keys'}, parts.events)));
  keysFeed.reset();
}

function isPlaintext({answers, messages}) {
  return answers > 0 && Object.values(messages).filter((text) => text.includes(NO_KEY)).length === answers;
}

function summary(answer) {
  if (isPlaintext(answer)) {
    return 'The cluster is not encrypted. Members take their first key from membership.encryption.keys when they start.';
  }
  return answer.keys.length ? `${answer.answers} of ${answer.members} members answered.` : answer.error ?? 'No member answered.';
}

function showKeys(answer) {
  const keys = answer?.keys ?? [];
  setText(parts.summary, answer ? keysFeed.problem ?? summary(answer) : keysFeed.placeholder('Asking all members\u2026'));
  setText(parts.asOf, asOf(keysFeed));
  parts.table.hidden = keys.length === 0;
  parts.rotation.hidden = !can('clusterkeys', 'POST') || (answer ? isPlaintext(answer) : !keysFeed.problem);
  list(parts.keys, keys.map((key) => ({key: key.fingerprint, version: JSON.stringify([key, answer.members]), render: () =>
    el('tr', {}, el('th', {scope: 'row', class: 'name'}, el('code', {}, key.fingerprint), key.primary > 0 && el('span', {class: 'tag'}, 'in use')),
      el('td', {'data-label': COLUMNS[1]}, meter(key.members, answer.members)), el('td', {'data-label': COLUMNS[2]}, meter(key.primary, answer.members)))})));
}

function showProblems(answer) {
  const texts = answer && {...Object.fromEntries(answer.missing.map((name) => [name, 'did not answer'])), ...(isPlaintext(answer) ? {} : answer.messages)};
  list(parts.problems, parts.pages.page(Object.entries(texts ?? {})).map(([name, text]) => ({key: name, version: text,
    render: () => el('li', {}, memberLink(name), el('span', {class: 'text'}, text))})));
}

function meter(value, all) {
  return el('span', {class: 'meter'}, el('progress', {value, max: Math.max(1, all), 'aria-hidden': 'true'}), `${value} of ${all}`);
}

function rotation() {
  const key = el('input', {type: 'password', required: true, autocomplete: 'off', spellcheck: 'false', 'aria-describedby': 'key-help'});
  const show = el('button', {type: 'button', 'aria-pressed': 'false', click: () => {
    const hidden = key.type === 'password';
    key.type = hidden ? 'text' : 'password';
    show.setAttribute('aria-pressed', String(hidden));
  }}, 'Show');
  const generate = el('button', {type: 'button', click: () => {
    key.value = btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(KEY_BYTES))));
    key.type = 'text';
    show.setAttribute('aria-pressed', 'true');
  }}, 'Generate');
  const gone = el('input', {autocomplete: 'off', spellcheck: 'false', placeholder: 'node-3, node-4'});
  const start = el('button', {class: 'primary', 'data-operation': 'rotation'}, 'Rotate\u2026');
  return el('form', {submit: (event) => {
    event.preventDefault();
    const text = 'All members will install this key, encrypt with it, and remove the old ones. A member that starts with an old key is then locked out. Have you saved the new key?';
    operate({id: 'rotation', activity: 'Rotating the key', question: {title: 'Rotate the key of the whole cluster?', text, action: 'Rotate', danger: true},
      send: () => rotate({key: key.value, ...(gone.value.trim() && {gone: gone.value.trim()})}).then(() => {
        key.value = gone.value = '';
        return 'The key was rotated.';
      })});
  }}, el('label', {}, 'New key, in Base64', key), el('label', {}, 'Failed members that are gone for good (optional)', gone),
  el('div', {class: 'buttons'}, generate, show, start),
  el('p', {class: 'quiet', id: 'key-help'}, 'Save the key first. After the rotation, it must replace the old key in membership.encryption.keys before any member starts.'));
}

const PHASES = {INSTALL: 'Install', VERIFY_INSTALLED: 'Check that all have it', USE: 'Encrypt with it', VERIFY_USED: 'Check that all use it', REMOVE: 'Remove the old keys'};

async function rotate(request) {
  steps([], 'INSTALL');
  const result = await post('clusterkeys', '/rotate', request, ROTATION_MILLIS).finally(() => {
    parts.steps.replaceChildren();
    keysFeed.refresh();
  });
  steps(result.steps, result.complete ? null : result.phase, result.problem, result.because);
  if (!result.complete) {
    throw new Error(`The rotation stopped: ${result.problem}`);
  }
}

function steps(done, current, problem, because = []) {
  parts.steps.replaceChildren(...Object.entries(PHASES).map(([phase, label]) => {
    const step = done.find((it) => it.phase === phase);
    const stopped = phase === current && problem;
    return el('li', {}, badge(stopped ? 'failed' : step ? 'passing' : phase === current ? 'warning' : 'info', label),
      el('span', {class: 'quiet'}, step && `${step.answers - step.errors} of ${step.members} members`, stopped && ` ${problem}`),
      stopped && because.slice(0, PAGE).map((name) => memberLink(name)), stopped && because.length > PAGE && `and ${because.length - PAGE} more`);
  }));
}

export function update() {
  showKeys(keysFeed.value);
  showProblems(keysFeed.value);
  const events = eventHistory.events.filter((event) => event.kind === 'key').slice(-10).reverse();
  list(parts.events, eventItems(events));
  parts.events.parentNode && (parts.events.parentNode.hidden = events.length === 0);
}
