import {can, notPermitted, post} from './api.js';
import {clock, count, el, list, memberLink, pager, setText} from './dom.js';
import {changed, memberTime, onRestart} from './freshness.js';
import {eventHistory, historyProblem} from './history.js';
import {operate} from './operations.js';
import {isPresent, natural, store} from './store.js';
import {formatTag, hasTags, parseTags, queryTagsProblem, requestTags} from './tags.js';
import {eventItems} from './timeline.js';

export const title = 'Queries';
export const needs = ['cluster'];
export const serf = true;

/** A query sends nothing until it ends, and common reverse proxies, such as nginx, give up after a minute. */
const MAX_QUERY_SECONDS = 50;

/** Longer than the longest query. */
const QUERY_MILLIS = 70000;
const SHOWN = 30;
const NAME = {required: true, pattern: '.*\\S.*', title: 'A name that is not blank'};

const written = {query: {name: '', payload: '', tags: '', timeout: '2'}, event: {name: '', payload: ''}};
let parts = null;
let question = null;

onRestart(() => question = null);

export function show(root) {
  parts = {answers: el('ul', {class: 'answers'}), progress: el('p', {class: 'quiet', role: 'status'}), events: el('ol', {class: 'events'}),
    none: el('p', {class: 'empty'}), pages: pager()};
  root.append(el('div', {class: 'pair-of-cards'},
    el('section', {class: 'card form'}, el('h3', {}, 'Send a query'), can('cluster', 'POST') ? queryForm() : closed(),
      parts.progress, parts.pages.node, parts.answers),
    el('section', {class: 'card form'}, el('h3', {}, 'Publish an event'), can('cluster', 'POST') ? eventForm() : closed(),
      parts.none, parts.events)));
}

function closed() {
  return el('p', {class: 'quiet'}, notPermitted('cluster'));
}

/** Creates a field that keeps its text across views. problemOf(text) explains why the form cannot be sent. */
function field(form, name, label, attributes = {}, problemOf = () => '') {
  const keep = () => {
    written[form][name] = input.value;
    input.setCustomValidity(problemOf(input.value));
  };
  const input = el('input', {value: written[form][name], autocomplete: 'off', spellcheck: 'false', ...attributes, input: keep});
  keep();
  return el('label', {}, label, input);
}

function queryForm() {
  return el('form', {submit: (event) => {
    event.preventDefault();
    const {payload, timeout} = written.query;
    const name = written.query.name.trim();
    const {tags} = parseTags(written.query.tags, store.members);
    operate({id: 'query', activity: `Asking ${name}`, question: {title: `Ask \u201c${name}\u201d?`, text: describeReceivers(tags), action: 'Ask'},
      send: () => ask({name, payload, timeout: `${Number(timeout)}s`, ack: true, ...(tags.length > 0 && {tags: requestTags(tags)})}, tags)});
  }}, field('query', 'name', 'Name', {...NAME, placeholder: 'load'}), field('query', 'payload', 'Payload'),
  field('query', 'tags', 'Only members with', {placeholder: 'zone=eu-1'}, (text) => queryTagsProblem(text, store.members)),
  field('query', 'timeout', 'Seconds to wait', {type: 'number', min: '1', max: MAX_QUERY_SECONDS, required: true}),
  el('div', {class: 'buttons'}, el('button', {class: 'primary', 'data-operation': 'query'}, 'Ask\u2026')));
}

function describeReceivers(tags) {
  const live = store.members.filter(isPresent);
  const matching = live.filter((member) => hasTags(member, tags)).length;
  const all = count(live.length, 'live member');
  return tags.length === 0 ? `${all} will receive this query, and may act on it.`
    : `${matching} of ${all} ${matching === 1 ? 'matches' : 'match'} ${tags.map(formatTag).join(' and ')}. Each member that matches may act on this query.`;
}

function eventForm() {
  return el('form', {submit: (event) => {
    event.preventDefault();
    const {payload} = written.event;
    const name = written.event.name.trim();
    operate({id: 'event', activity: `Publishing ${name}`,
      question: {title: `Publish \u201c${name}\u201d?`, text: 'All members receive this event, and may act on it.', action: 'Publish'},
      send: () => post('cluster', '/events', {name, payload}).then(() => `${name} was published.`)});
  }}, field('event', 'name', 'Name', {...NAME, placeholder: 'deploy'}), field('event', 'payload', 'Payload'),
  el('div', {class: 'buttons'}, el('button', {class: 'primary', 'data-operation': 'event'}, 'Publish\u2026')));
}

/** A failed member is expected too, because it may only be frozen or cut off. */
async function ask(query, tags) {
  const expected = store.members.filter((member) => member.status !== 'left' && hasTags(member, tags));
  const own = {name: query.name, askedAt: memberTime(), open: true, expected, acks: [], answers: [], refusals: {}};
  question = own;
  changed();
  try {
    Object.assign(own, await post('cluster', '/queries', query, QUERY_MILLIS));
  } catch (error) {
    own.problem = error.message;
    throw error;
  } finally {
    own.open = false;
  }
}

/** Returns the members that did not even acknowledge a query that has ended. */
function unreached({open, problem, expected, acks, answers, refusals}) {
  const heard = new Set([...acks, ...answers.map(({from}) => from), ...Object.keys(refusals)]);
  return open || problem ? [] : expected.filter(({name}) => !heard.has(name));
}

function progress({name, askedAt, open, acks, answers, problem}, missing) {
  return problem ?? (open ? `${name}: waiting for answers\u2026`
    : `${name}: ${answers.length} answered, ${acks.length} received it${missing ? `, ${missing} did not respond` : ''}. Asked at ${clock(askedAt)}.`);
}

/** Returns a row for each member, as [name, text, class]. Those that were not reached come first, and each group is sorted by name. */
function results({acks, answers, refusals}, missing) {
  const replied = new Set([...answers.map(({from}) => from), ...Object.keys(refusals)]);
  return [
    missing.map(({name, status}) => [name, status === 'failed' ? 'did not respond, and had failed before' : 'did not respond', 'text missing']),
    answers.map(({from, payload}) => [from, payload || '(empty)', 'text']),
    Object.entries(refusals).map(([from, reason]) => [from, reason, 'text quiet']),
    acks.filter((from) => !replied.has(from)).map((from) => [from, 'received it and did not answer', 'text quiet']),
  ].flatMap((group) => group.sort(([one], [other]) => natural.compare(one, other)));
}

function showAnswers() {
  const missing = question ? unreached(question) : [];
  setText(parts.progress, question ? progress(question, missing.length) : '');
  list(parts.answers, parts.pages.page(question ? results(question, missing) : []).map(([name, text, style]) => ({key: `${style} ${name}`, version: text,
    render: () => el('li', {}, memberLink(name), el('span', {class: style}, text))})));
}

export function update() {
  showAnswers();
  const events = eventHistory.events.filter((event) => event.kind === 'event').slice(-SHOWN).reverse();
  parts.none.hidden = events.length > 0 && !historyProblem();
  setText(parts.none, historyProblem() ?? 'No events yet.');
  list(parts.events, eventItems(events));
}
