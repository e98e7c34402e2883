import {can, get, hasHistory, remove, speaksSerf} from './api.js';
import {address, badge, consoleLink, count, dateTime, duration, el, list, memberLink, milliseconds, pager, readable, searchField, setText} from './dom.js';
import {focusOn} from './focus.js';
import {Feed, memberTime} from './freshness.js';
import {consoleOf, describeArrival, watchingSince} from './health.js';
import {eventHistory, historyProblem, isHistoryUnavailable} from './history.js';
import {operate} from './operations.js';
import {choice, memberHref, parameter, route, setParameter} from './route.js';
import {condition, servicesFeed} from './services.js';
import {clusterFeed, isMessage, natural, refreshSoon, store} from './store.js';
import {formatTag, hasTags, parseTags, tagsOf} from './tags.js';
import {eventItems} from './timeline.js';

export const title = 'Members';
export const needs = ['cluster'];

const ASK_MILLIS = 4000;
const STATES = ['alive', 'suspect', 'leaving', 'failed', 'left'];
const WORST_FIRST = ['failed', 'suspect', 'leaving', 'alive', 'left'];
export const worstFirst = (one, other) => WORST_FIRST.indexOf(one.status) - WORST_FIRST.indexOf(other.status);
const COLUMNS = [
  {id: 'name', label: 'Name', by: (member) => member.name},
  {id: 'state', label: 'Status', by: (member) => WORST_FIRST.indexOf(member.status)},
  {id: 'since', label: 'Changed', by: (member) => -Date.parse(member.since)},
  {id: 'rtt', label: 'Round trip', by: (member) => member.rttMillis ?? -1, serf: true},
  {id: 'address', label: 'Address', by: (member) => member.address},
  {id: 'tags', label: 'Tags', by: (member) => tagsOf(member).map(formatTag).join(' '), serf: true},
];

const DEFAULT_ORDER = 'state';

/** The properties of a member that can be searched like tags. */
const FIELDS = ['name', 'status', 'address'];

let parts = null;

/** The name of the member whose details are open, or null. */
let shown = null;

const detailFeed = new Feed({wanted: () => parts?.detail.isConnected && store.members.some(({name}) => name === shown),
  isDue: (waited) => waited >= ASK_MILLIS, load: () => get('cluster', '', {name: shown})});

export function show(root) {
  shown = null;
  parts = {counts: el('div', {class: 'chips', role: 'group', 'aria-label': 'Filter by status'}), body: el('tbody'),
    detail: el('aside', {class: 'detail card', 'aria-label': 'Member', tabindex: '-1'}), empty: el('p', {class: 'empty', hidden: true}),
    known: el('datalist', {id: 'tags'}), pages: pager(),
    search: searchField({'aria-label': 'Search members', list: 'tags', placeholder: speaksSerf() ? 'Name, address or tag=value' : 'Name or address'}),
    sort: el('select', {'aria-label': 'Sort by', change: () => sortBy(parts.sort.value)}, columns().map(({id, label}) => el('option', {value: id}, label)))};
  parts.heads = columns().map(({id, label}) => el('th', {scope: 'col', class: id, 'data-column': id},
    el('button', {type: 'button', click: () => sortBy(order().column.id === id && order().up ? `-${id}` : id)}, label)));
  root.append(
    el('div', {class: 'toolbar'}, parts.search.node, parts.known, el('label', {class: 'sort'}, 'Sort by ', parts.sort), parts.counts, parts.pages.node),
    el('div', {class: 'split'},
      el('div', {class: 'card table'}, el('table', {class: 'members'}, el('caption', {class: 'hidden'}, 'Members of the cluster'),
        el('thead', {}, el('tr', {}, parts.heads, speaksSerf() && el('th', {scope: 'col', class: 'link'}, el('span', {class: 'hidden'}, 'Console')))), parts.body), parts.empty),
      parts.detail));
}

function columns() {
  return COLUMNS.filter((column) => speaksSerf() || !column.serf);
}

/** The URL names the column to sort by, after a minus sign if the order is descending. */
function order() {
  const sort = choice('sort', [DEFAULT_ORDER, ...columns().flatMap(({id}) => [id, `-${id}`])]);
  return {column: COLUMNS.find(({id}) => id === sort.replace('-', '')), up: !sort.startsWith('-')};
}

function sortBy(sort) {
  setParameter('sort', sort === DEFAULT_ORDER ? '' : sort);
}

export function tagPairs(member) {
  return tagsOf(member).map(([name, value]) => el('span', {class: 'pair'}, el('span', {class: 'key'}, `${name}=`), value));
}

function isField(name) {
  return FIELDS.includes(name.toLowerCase());
}

/** A member may also have a tag with the name of a field. */
function matches(member, [name, value]) {
  const field = name.toLowerCase();
  return hasTags(member, [[name, value]]) || (isField(name) && member[field] === (field === 'status' ? value.toLowerCase() : value));
}

function contains(member, word) {
  const part = readable(word).toLowerCase();
  return member.status === part || [member.name, member.address, ...tagsOf(member).flat()].some((it) => readable(it).toLowerCase().includes(part));
}

/** Tags and fields must match exactly, and each other word must be the status or occur in the name, the address or a tag. A name may itself look like a tag. */
function search(text) {
  const {tags, words} = parseTags(text, store.members);
  return store.members.filter((member) => member.name === text.trim()
    || (tags.every((tag) => matches(member, tag)) && words.every((word) => contains(member, word))));
}

function explainNoMatch(text, found) {
  if (found.length > 0) {
    return `The filter hides ${count(found.length, 'member')} with another status.`;
  }
  const {tags, words} = parseTags(text, store.members);
  const unknown = tags.find((tag) => !store.members.some((member) => matches(member, tag)));
  const unknownWord = words.find((word) => !store.members.some((member) => contains(member, word)));
  const status = (unknown?.[0].toLowerCase() === 'status' ? unknown[1] : unknownWord)?.toLowerCase();
  if (STATES.includes(status)) {
    return `No member has the status ${status}.`;
  }
  if (unknown && isField(unknown[0])) {
    return `No member has the ${unknown[0].toLowerCase()} ${unknown[1]}. It must match exactly; leave out ${unknown[0]}= to search for part of a name or an address.`;
  }
  return unknown ? `No member has the tag ${formatTag(unknown)}. A tag must match exactly; leave out its name to search for part of a value.`
    : unknownWord ? 'Each word must be a status, or part of a name, an address or a tag.' : 'The terms match different members.';
}

function sorted(members, {column, up}) {
  return members.map((member) => ({member, by: column.by(member)}))
    .sort((one, other) => (up ? 1 : -1) * (typeof one.by === 'number' ? one.by - other.by : natural.compare(one.by, other.by)))
    .map(({member}) => member);
}

export function update() {
  const before = shown;
  shown = route().member;
  if (shown !== before) {
    detailFeed.reset();
    servicesFeed.reset();
  }
  showList();
  showDetail();
  if (shown !== before) {
    followDetail(before);
  }
}

/** Moves the focus into details that have opened, and back to the member's row when they have closed. */
function followDetail(before) {
  const link = [...parts.body.querySelectorAll('a.name')].find(({textContent}) => textContent === readable(before ?? ''));
  focusOn(shown ? parts.detail : link ?? parts.search.node, {preventScroll: false});
}

function showList() {
  const found = search(parameter('q'));
  const status = choice('status', ['all', ...STATES]);
  const members = sorted(found.filter((member) => status === 'all' || member.status === status), order());
  const page = parts.pages.page(members);
  parts.search.sync();
  showCounts(found, status);
  showOrder(order());
  list(parts.body, page.map(row));
  parts.empty.hidden = members.length > 0;
  setText(parts.empty, parts.empty.hidden ? '' : store.cluster ? `No member matches. ${explainNoMatch(parameter('q'), found)}`
    : clusterFeed.placeholder('Loading the members\u2026'));
  const known = new Set(page.flatMap((member) => tagsOf(member).map(formatTag)));
  list(parts.known, [...known].sort().slice(0, 50).map((tag) => ({key: tag, version: '', render: () => el('option', {value: tag})})));
}

function showOrder({column, up}) {
  if (parts.sort.value !== column.id) {
    parts.sort.value = column.id;
  }
  parts.heads.forEach((head) => head.setAttribute('aria-sort', head.dataset.column !== column.id ? 'none' : up ? 'ascending' : 'descending'));
}

function showCounts(found, chosen) {
  const number = (state) => found.filter((member) => state === 'all' || member.status === state).length;
  const states = store.cluster ? ['all', ...STATES.filter((state) => state === 'alive' || state === chosen || number(state) > 0)] : [];
  list(parts.counts, states.map((state) => ({key: state, version: `${number(state)} ${chosen === state}`,
    render: () => el('button', {type: 'button', class: `chip ${state}`, 'aria-pressed': String(chosen === state),
      click: () => setParameter('status', state === 'all' ? '' : state)}, el('b', {}, number(state)), ` ${state}`)})));
}

/**
 * Returns when a member's status changed, as [text, note]. Its time may only be when this member first saw it, which the page
 * cannot tell without the history.
 */
function describeChange(member) {
  const age = `${duration(memberTime() - Date.parse(member.since))} ago`;
  if (member.status !== 'alive' || member.isSelf) {
    return [age, member.reapAt && `forgotten in ${duration(Date.parse(member.reapAt) - memberTime(), Math.round)}`];
  }
  return store.unchanged.has(member.name) ? ['first seen', age] : [age, (!hasHistory() || isHistoryUnavailable()) && 'or earlier'];
}

function row(member) {
  const [since, note] = describeChange(member);
  const url = consoleOf(member);
  const open = member.name === shown;
  return {key: member.name, version: JSON.stringify([member.status, since, note, member.rttMillis?.toFixed(1), member.address, member.tags, open, url, memberHref(null)]),
    render: () => el('tr', {class: open ? 'open' : ''},
      el('th', {scope: 'row', class: 'name'}, memberLink(member.name), member.isSelf && el('span', {class: 'tag'}, 'this member')),
      el('td', {class: 'state'}, badge(member.status)),
      el('td', {class: 'since'}, since, note && el('span', {class: 'note'}, note)),
      speaksSerf() && el('td', {class: 'rtt'}, milliseconds(member.rttMillis)),
      el('td', {class: 'address'}, address(member.address)),
      speaksSerf() && el('td', {class: 'tags'}, tagPairs(member)),
      speaksSerf() && el('td', {class: 'link'}, url && consoleLink(url, member.name)))};
}

function showDetail() {
  const member = store.members.find(({name}) => name === shown);
  parts.detail.hidden = !shown;
  parts.detail.parentNode.classList.toggle('with-detail', Boolean(shown));
  if (!shown) {
    return;
  }
  const events = eventHistory.events.filter((event) => event.member === shown && !isMessage(event)).slice(-12).reverse();
  const protocol = detailFeed.value?.protocol;
  const own = (servicesFeed.value?.catalog?.services ?? []).flatMap((service) => service.instances.filter((instance) => instance.member === shown)
    .map((instance) => ({...instance, name: service.name})));
  list(parts.detail, [
    {key: 'head', version: memberHref(shown) + member?.status, render: () => el('header', {}, el('h2', {class: 'name'}, shown),
      member && badge(member.status), el('a', {href: memberHref(null), class: 'close', 'aria-label': 'Close'}, '\u00d7'))},
    {key: 'facts', version: JSON.stringify([member, protocol, member && consoleOf(member), store.cluster?.self, store.unchanged.has(shown)]), render: () => facts(member, protocol)},
    {key: 'services', version: JSON.stringify(own), render: () => el('section', {hidden: own.length === 0}, el('h3', {}, 'Services'),
      el('ul', {class: 'plain'}, own.map((service) => el('li', {}, el('span', {class: 'name'}, service.name), ' ', condition(service), ' ',
        address(`${service.address}:${service.port}`)))))},
    {key: 'events', version: JSON.stringify([events, watchingSince(), historyProblem()]), render: () => el('section', {hidden: !hasHistory()}, el('h3', {}, 'Recent events'),
      el('p', {class: 'quiet'}, historyProblem() ?? (events.length === 0 && `No events recorded for this member since ${watchingSince()}.`)),
      events.length > 0 && el('ol', {class: 'events'}, eventItems(events, false).map(({render}) => render())))},
    {key: 'actions', version: shown + member?.status, render: () => actions(member)},
  ]);
}

function facts(member, protocol) {
  if (!member) {
    return el('p', {class: 'quiet'}, store.cluster ? `${store.cluster.self.name} knows no member with this name. It may have been removed, or have gone before ${watchingSince()}.` : '');
  }
  const self = member.isSelf ? store.cluster.self : null;
  const rows = [['Address', address(member.address)], [store.unchanged.has(member.name) ? 'First seen' : `${member.status} since`, dateTime(member.since)],
    ['Round trip', milliseconds(member.rttMillis)], ['Health score', self && `${self.healthScore}${self.healthScore ? '' : ' (healthy)'}`],
    ['Arrival', self && describeArrival(self.arrival)],
    ['Forgotten at', member.reapAt && dateTime(member.reapAt)], ['Incarnation', protocol?.incarnation],
    ['Lamport time', protocol?.statusTime], ['Protocol', protocol && `gossip ${protocol.gossipVersion}${protocol.serfVersion ? `, Serf ${protocol.serfVersion}` : ''}`],
    ['Metadata', member.metadata], ['Console', consoleOf(member) && consoleLink(consoleOf(member), member.name)]];
  return el('dl', {}, rows.filter(([, value]) => value !== undefined && value !== null && value !== '')
    .map(([label, value]) => el('div', {}, el('dt', {}, label), el('dd', {}, value))),
    tagsOf(member).map(([name, value]) => el('div', {}, el('dt', {}, `Tag ${name}`), el('dd', {}, value))));
}

function actions(member) {
  const removable = ['failed', 'left'].includes(member?.status) && !member.isSelf && can('cluster', 'DELETE');
  return el('div', {class: 'buttons', hidden: !removable},
    removable && el('button', {type: 'button', class: 'danger', 'data-operation': `remove ${member.name}`, click: () => removeMember(member.name)}, speaksSerf() ? 'Remove from the cluster' : 'Remove from this list'));
}

function removeMember(name) {
  const text = `${speaksSerf() ? 'All members' : 'This member'} will remove ${name} and stop trying to reach it. If it still runs, it can join again.`;
  operate({id: `remove ${name}`, activity: `Removing ${name}`, question: {title: 'Remove this member?', text, action: 'Remove', danger: true},
    send: () => remove('cluster', '', {name}).then(() => `${name} was removed.`).finally(refreshSoon)});
}

// Escape belongs to an open dialog, and to a search field that it can clear.
document.addEventListener('keydown', ({key, target}) => {
  if (key === 'Escape' && shown && parts.detail.isConnected && !document.querySelector('dialog[open]') && !(target.type === 'search' && target.value)) {
    location.hash = memberHref(null);
  }
});
