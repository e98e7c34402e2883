import {address, clock, duration, el, list, memberLink, readable, searchField, setText, today} from './dom.js';
import {watchingSince} from './health.js';
import {eventHistory, historyProblem} from './history.js';
import {choice, parameter, setParameter} from './route.js';

export const title = 'Timeline';
export const needs = ['cluster'];
export const serf = true;

const SHOWN = 200;

/** Each kind of event: its icon, its group, and its description. */
const KINDS = {
  discovered: ['info', 'member events', 'was first seen'],
  joined: ['alive', 'member events', 'joined'],
  updated: ['info', 'member events', 'changed its tags, address or status'],
  leaving: ['info', 'member events', 'began to shut down'],
  left: ['left', 'member events', 'left'],
  failed: ['failed', 'member events', 'failed'],
  removed: ['left', 'member events', 'was removed after it had failed, or had left unnoticed'],
  forgotten: ['left', 'member events', 'was forgotten'],
  suspected: ['suspect', 'suspicion events', 'did not answer and is suspected'],
  recovered: ['alive', 'suspicion events', 'answers again'],
  event: ['info', 'messages', 'was published'],
  query: ['info', 'messages', 'was asked'],
  key: ['info', 'cluster events', 'uses another key'],
  stalled: ['suspect', 'cluster events', 'was stalled'],
  conflict: ['failed', 'cluster events', 'is a name that two nodes use'],
  quorum: ['alive', 'cluster events', 'The quorum is present'],
  'quorum-lost': ['failed', 'cluster events', 'The quorum is lost'],
};
const GROUPS = ['all', 'member events', 'suspicion events', 'messages', 'cluster events'];
const SELF_EXPLAINING = ['key', 'stalled'];
const WITH_ADDRESS = ['member events', 'suspicion events'];

let parts = null;

function group(event) {
  return KINDS[event.kind]?.[1] ?? 'cluster events';
}

/** Returns the duration of a stall, or zero for any other event. */
export function stallMillis({kind, text}) {
  return kind === 'stalled' ? Number(text?.match(/(\d+) ms$/)?.[1] ?? 0) : 0;
}

function describe(event, named = true) {
  const millis = stallMillis(event);
  if (millis) {
    return `was stalled for ${millis < 1000 ? `${millis} ms` : duration(millis)}`;
  }
  return event.kind === 'query' && event.member && named ? `was asked by ${event.member}` : KINDS[event.kind]?.[2] ?? event.kind;
}

/** Formatting a time is slow, and a search reads thousands of events at each update. */
const searchTexts = new WeakMap();

/** Returns what the list shows of an event, and its kind. */
function searchText(event, day) {
  if (searchTexts.get(event)?.day !== day) {
    searchTexts.set(event, {day, text: readable([clock(event.time), event.name ?? event.member, describe(event), event.text, event.kind].join(' ')).toLowerCase()});
  }
  return searchTexts.get(event).text;
}

/** Creates the items of a list of events. */
export function eventItems(events, named = true) {
  return events.map((event) => ({key: event.id, version: '', render: () => {
    const mark = KINDS[event.kind]?.[0] ?? 'info';
    const subject = event.name ? el('span', {class: 'name'}, event.name) : named && event.member && memberLink(event.member);
    const text = describe(event, named);
    return el('li', {}, el('time', {datetime: event.time}, clock(event.time)), el('span', {class: `mark ${mark}`, 'aria-hidden': 'true'}),
      el('span', {class: 'what'}, subject, ' ', named || event.name ? text : text.charAt(0).toUpperCase() + text.slice(1),
        event.text && !SELF_EXPLAINING.includes(event.kind) && el('span', {class: 'text'}, WITH_ADDRESS.includes(group(event)) ? address(event.text) : event.text)));
  }}));
}

export function show(root) {
  parts = {search: searchField({'aria-label': 'Search events', placeholder: 'Member, event or text'}),
    groups: el('div', {class: 'chips', role: 'group', 'aria-label': 'Filter by kind'}), events: el('ol', {class: 'events'}), rest: el('p', {class: 'empty'}),
    problem: el('p', {class: 'empty'})};
  root.append(el('div', {class: 'toolbar'}, parts.search.node, parts.groups), el('div', {class: 'card'}, parts.problem, parts.events, parts.rest));
}

export function update() {
  const words = parameter('q').toLowerCase().match(/\S+/g) ?? [];
  const chosen = choice('group', GROUPS);
  const day = today();
  const found = eventHistory.events.filter((event) => words.every((word) => searchText(event, day).includes(word)));
  const inGroup = (name) => found.filter((event) => name === 'all' || group(event) === name);
  parts.search.sync();
  list(parts.groups, GROUPS.map((name) => ({key: name, version: `${inGroup(name).length} ${name === chosen}`,
    render: () => el('button', {type: 'button', class: 'chip', 'aria-pressed': String(name === chosen),
      click: () => setParameter('group', name === 'all' ? '' : name)}, el('b', {}, inGroup(name).length), ` ${name}`)})));
  const events = inGroup(chosen).reverse();
  list(parts.events, eventItems(events.slice(0, SHOWN)));
  const problem = historyProblem();
  const none = events.length || problem ? '' : eventHistory.events.length ? 'No event matches. ' : 'No events. ';
  parts.problem.hidden = !problem;
  setText(parts.problem, problem ?? '');
  setText(parts.rest, events.length > SHOWN ? `${events.length - SHOWN} older events. Search to see them.` : `${none}This member has been watching since ${watchingSince()}.`);
}
