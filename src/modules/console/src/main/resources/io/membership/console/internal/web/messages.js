import {can, post} from './api.js';
import {confirmed, el, list, memberLink, notice, pager} from './dom.js';
import {store} from './store.js';
import {eventItems} from './timeline.js';

export const title = 'Queries';
export const needs = ['cluster'];
export const serf = true;

/** Longer than the longest query. */
const QUERY_MILLIS = 70000;
const SHOWN = 30;

const written = {query: {name: '', payload: '', tags: '', timeout: '2'}, event: {name: '', payload: ''}};
let parts = null;
let question = null;

export function show(root) {
  parts = {answers: el('ul', {class: 'answers'}), progress: el('p', {class: 'quiet', role: 'status'}), events: el('ol', {class: 'events'}),
    none: el('p', {class: 'empty'}, 'No events yet.'), pages: pager(showAnswers)};
  root.append(el('div', {class: 'pair-of-cards'},
    el('section', {class: 'card form'}, el('h3', {}, 'Send a query'), can('cluster', 'POST') ? queryForm() : closed(),
      parts.progress, parts.pages.node, parts.answers),
    el('section', {class: 'card form'}, el('h3', {}, 'Publish an event'), can('cluster', 'POST') ? eventForm() : closed(),
      parts.events, parts.none)));
  showAnswers();
  update();
}

function closed() {
  return el('p', {class: 'quiet'}, 'Not permitted here. management.endpoint.cluster.access=unrestricted allows it.');
}

function field(form, name, label, attributes = {}) {
  const input = el('input', {value: written[form][name], autocomplete: 'off', spellcheck: 'false', ...attributes, input: () => { written[form][name] = input.value; }});
  return el('label', {}, label, input);
}

function queryForm() {
  const button = el('button', {class: 'primary'}, 'Ask\u2026');
  return el('form', {submit: async (event) => {
    event.preventDefault();
    const {name, payload, tags, timeout} = written.query;
    const receivers = tags.trim() ? `All members with ${tags.trim()}` : 'All members';
    if (await confirmed({title: `Ask \u201c${name}\u201d?`, text: `${receivers} receive this query, and may act on it.`, action: 'Ask'})) {
      ask({name, payload, timeout: `${timeout}s`, ack: true, ...(tags.trim() ? {tags: tags.trim()} : {})});
    }
  }}, field('query', 'name', 'Name', {required: true, placeholder: 'load'}), field('query', 'payload', 'Payload'),
  field('query', 'tags', 'Only members with', {placeholder: 'zone=eu-1'}),
  field('query', 'timeout', 'Seconds to wait', {type: 'number', min: '1', max: '60', required: true}), el('div', {class: 'buttons'}, button));
}

function eventForm() {
  return el('form', {submit: async (event) => {
    event.preventDefault();
    const {name, payload} = written.event;
    if (await confirmed({title: `Publish \u201c${name}\u201d?`, text: 'All members receive this event, and may act on it.', action: 'Publish'})) {
      try {
        await post('cluster', '/events', {name, payload});
        notice(`${name} was published.`);
      } catch (error) {
        notice(error.message, true);
      }
    }
  }}, field('event', 'name', 'Name', {required: true, placeholder: 'deploy'}), field('event', 'payload', 'Payload'),
  el('div', {class: 'buttons'}, el('button', {class: 'primary'}, 'Publish\u2026')));
}

async function ask(query) {
  const own = {name: query.name, open: true, acks: [], answers: [], refusals: {}};
  question = own;
  showAnswers();
  try {
    Object.assign(own, await post('cluster', '/queries', query, QUERY_MILLIS));
  } catch (error) {
    own.problem = error.message;
  }
  own.open = false;
  showAnswers();
}

function showAnswers() {
  if (!question) {
    return;
  }
  const {name, open, acks, answers, refusals, problem} = question;
  parts.progress.textContent = problem ?? (open ? `${name}: waiting for answers\u2026` : `${name}: ${answers.length} answered, ${acks.length} received it.`);
  const answered = new Set(answers.map(({from}) => from));
  const silent = acks.filter((from) => !refusals[from] && !answered.has(from));
  list(parts.answers, parts.pages.page([
    ...answers.map((answer) => ({key: `a${answer.from}`, version: answer.payload, render: () => el('li', {}, memberLink(answer.from),
      el('span', {class: 'text'}, answer.payload || '(empty)'))})),
    ...Object.entries(refusals).map(([from, reason]) => ({key: `r${from}`, version: reason, render: () => el('li', {}, memberLink(from), el('span', {class: 'text quiet'}, reason))})),
    ...silent.map((from) => ({key: `s${from}`, version: '', render: () => el('li', {}, memberLink(from), el('span', {class: 'text quiet'}, 'received it and did not answer'))})),
  ]));
}

export function update() {
  const events = store.events.filter((event) => event.kind === 'event').slice(-SHOWN).reverse();
  parts.none.hidden = events.length > 0;
  list(parts.events, eventItems(events));
}
