import {can, get, hasHistory, remove, speaksSerf} from './api.js';
import {badge, confirmed, consoleLink, dateTime, duration, el, list, memberLink, milliseconds, notice, pager} from './dom.js';
import {consoleOf} from './health.js';
import {condition} from './services.js';
import {isMessage, natural, paced, refreshSoon, store} from './store.js';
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
  {id: 'tags', label: 'Tags', by: (member) => tags(member), serf: true},
];

const chosen = {text: '', state: 'all', column: 'state', up: true};
const pages = pager(update);
let parts = null;
let shown = null;
let services = [];
let protocol = null;
let asked = 0;
let catalogAsked = 0;

export function show(root, name) {
  shown = name ?? null;
  parts = {counts: el('div', {class: 'chips', role: 'group', 'aria-label': 'Filter by status'}), body: el('tbody'),
    detail: el('aside', {class: 'detail card', 'aria-label': 'Member', tabindex: '-1'}), empty: el('p', {class: 'empty', hidden: true}),
    known: el('datalist', {id: 'tags'})};
  const search = el('input', {type: 'search', value: chosen.text, 'aria-label': 'Search members', list: 'tags', spellcheck: 'false',
    placeholder: speaksSerf() ? 'Name, address or tag=value' : 'Name or address', input: () => {
      chosen.text = search.value;
      pages.reset();
      update();
    }});
  const columns = COLUMNS.filter((column) => speaksSerf() || !column.serf);
  const sort = el('select', {'aria-label': 'Sort by', change: () => sortBy(sort.value, true)},
    columns.map((column) => el('option', {value: column.id, selected: column.id === chosen.column}, column.label)));
  parts.heads = columns.map((column) => el('th', {scope: 'col', class: column.id, 'data-column': column.id},
    el('button', {type: 'button', click: () => sortBy(column.id)}, column.label)));
  root.append(
    el('div', {class: 'toolbar'}, search, parts.known, el('label', {class: 'sort'}, 'Sort by ', sort), parts.counts, pages.node),
    el('div', {class: 'split'},
      el('div', {class: 'card table'}, el('table', {class: 'members'}, el('caption', {class: 'hidden'}, 'Members of the cluster'),
        el('thead', {}, el('tr', {}, parts.heads, speaksSerf() && el('th', {scope: 'col', class: 'link'}, el('span', {class: 'hidden'}, 'Console')))), parts.body), parts.empty),
      parts.detail));
  asked = 0;
  protocol = null;
  update();
  if (shown) {
    parts.detail.focus({preventScroll: true});
  }
}

async function loadDetail() {
  if (shown && Date.now() - asked > ASK_MILLIS) {
    asked = Date.now();
    const name = shown;
    const [member] = await Promise.all([get('cluster', '', {name}).catch(() => null), loadCatalog()]);
    if (name === shown) {
      protocol = member?.protocol;
      update();
    }
  }
}

async function loadCatalog() {
  if (can('clusterservices') && Date.now() - catalogAsked >= paced(0)) {
    catalogAsked = Date.now();
    services = (await get('clusterservices', '/catalog').catch(() => null))?.services ?? [];
  }
}

function sortBy(column, always = false) {
  chosen.up = always || chosen.column !== column || !chosen.up;
  chosen.column = column;
  pages.reset();
  update();
}

function tags(member) {
  return Object.entries(member.tags ?? {}).map(([name, value]) => `${name}=${value}`).join('  ');
}

export function tagPairs(member) {
  return Object.entries(member.tags ?? {}).map(([name, value]) => el('span', {class: 'pair'}, el('span', {class: 'key'}, `${name}=`), value));
}

function matches(member) {
  const text = chosen.text.trim().toLowerCase();
  return text === '' || member.name.toLowerCase().includes(text) || member.address.includes(text)
    || Object.entries(member.tags ?? {}).some(([name, value]) => `${name}=${value}`.toLowerCase().includes(text));
}

export function update() {
  const found = store.members.filter(matches);
  showCounts(found);
  parts.heads.forEach((head) => {
    const sorted = head.dataset.column === chosen.column;
    head.setAttribute('aria-sort', sorted ? (chosen.up ? 'ascending' : 'descending') : 'none');
  });
  const column = COLUMNS.find(({id}) => id === chosen.column);
  const members = found.filter((member) => chosen.state === 'all' || member.status === chosen.state)
    .map((member) => ({member, by: column.by(member)}))
    .sort((one, other) => (chosen.up ? 1 : -1) * (typeof one.by === 'number' ? one.by - other.by : natural.compare(one.by, other.by)))
    .map(({member}) => member);
  const page = pages.page(members);
  list(parts.body, page.map(row));
  parts.empty.hidden = members.length > 0 || !store.cluster;
  parts.empty.textContent = 'No member matches.';
  const known = new Set(page.flatMap((member) => Object.entries(member.tags ?? {}).map(([name, value]) => `${name}=${value}`)));
  list(parts.known, [...known].sort().slice(0, 50).map((tag) => ({key: tag, version: '', render: () => el('option', {value: tag})})));
  showDetail();
  loadDetail();
}

function showCounts(found) {
  const count = (state) => found.filter((member) => state === 'all' || member.status === state).length;
  const states = ['all', ...STATES.filter((state) => state === 'alive' || state === chosen.state || count(state) > 0)];
  list(parts.counts, states.map((state) => ({key: state, version: `${count(state)} ${chosen.state === state}`,
    render: () => el('button', {type: 'button', class: `chip ${state}`, 'aria-pressed': String(chosen.state === state), click: () => {
      chosen.state = state;
      pages.reset();
      update();
    }}, el('b', {}, count(state)), ` ${state}`)})));
}

function row(member) {
  const since = `${duration(Date.now() - Date.parse(member.since))} ago`;
  const url = consoleOf(member);
  const left = member.reapAt ? `forgotten in ${duration(Date.parse(member.reapAt) - Date.now(), Math.round)}` : '';
  const open = member.name === shown;
  return {key: member.name, version: JSON.stringify([member.status, since, left, member.rttMillis?.toFixed(1), member.address, member.tags, open, url]),
    render: () => el('tr', {class: open ? 'open' : ''},
      el('th', {scope: 'row', class: 'name'}, memberLink(member.name), member.isSelf && el('span', {class: 'tag'}, 'this member')),
      el('td', {class: 'state'}, badge(member.status)),
      el('td', {class: 'since'}, since, left && el('span', {class: 'note'}, left)),
      speaksSerf() && el('td', {class: 'rtt'}, milliseconds(member.rttMillis)),
      el('td', {class: 'address'}, member.address),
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
  const events = store.events.filter((event) => event.member === shown && !isMessage(event)).slice(-12).reverse();
  const own = services.flatMap((service) => service.instances.filter((instance) => instance.member === shown)
    .map((instance) => ({...instance, name: service.name})));
  list(parts.detail, [
    {key: 'head', version: shown + member?.status, render: () => el('header', {}, el('h2', {class: 'name'}, shown),
      member && badge(member.status), el('a', {href: '#members', class: 'close', 'aria-label': 'Close'}, '\u00d7'))},
    {key: 'facts', version: JSON.stringify([member, protocol, member && consoleOf(member)]), render: () => facts(member)},
    {key: 'services', version: JSON.stringify(own), render: () => el('section', {hidden: own.length === 0}, el('h3', {}, 'Services'),
      el('ul', {class: 'plain'}, own.map((service) => el('li', {}, el('span', {class: 'name'}, service.name), ' ', condition(service), ' ',
        el('span', {class: 'address'}, `${service.address}:${service.port}`)))))},
    {key: 'events', version: JSON.stringify(events), render: () => el('section', {hidden: !hasHistory()}, el('h3', {}, 'Recent events'),
      events.length ? el('ol', {class: 'events'}, eventItems(events, false).map(({render}) => render()))
        : el('p', {class: 'quiet'}, 'No events recorded for this member.'))},
    {key: 'actions', version: `${member?.status}`, render: () => actions(member)},
  ]);
}

function facts(member) {
  if (!member) {
    return el('p', {class: 'quiet'}, store.cluster ? 'This member no longer exists.' : '');
  }
  const self = member.isSelf ? store.cluster.self : null;
  const rows = [['Address', member.address], [`${member.status} since`, dateTime(member.since)],
    ['Round trip', milliseconds(member.rttMillis)], ['Health score', self && `${self.healthScore}${self.healthScore ? '' : ' (healthy)'}`],
    ['Forgotten at', member.reapAt && dateTime(member.reapAt)], ['Incarnation', protocol?.incarnation],
    ['Lamport time', protocol?.statusTime], ['Protocol', protocol && `gossip ${protocol.gossipVersion}${protocol.serfVersion ? `, Serf ${protocol.serfVersion}` : ''}`],
    ['Metadata', member.metadata], ['Console', consoleOf(member) && consoleLink(consoleOf(member), member.name)]];
  return el('dl', {}, rows.filter(([, value]) => value !== undefined && value !== null && value !== '')
    .map(([label, value]) => el('div', {}, el('dt', {}, label), el('dd', {}, value))),
    Object.entries(member.tags ?? {}).map(([name, value]) => el('div', {}, el('dt', {}, `Tag ${name}`), el('dd', {}, value))));
}

function actions(member) {
  const removable = ['failed', 'left'].includes(member?.status) && !member.isSelf && can('cluster', 'DELETE');
  return el('div', {class: 'buttons', hidden: !removable},
    removable && el('button', {type: 'button', class: 'danger', click: () => removeMember(member.name)}, speaksSerf() ? 'Remove from the cluster' : 'Remove from this list'));
}

async function removeMember(name) {
  const text = `${speaksSerf() ? 'All members' : 'This member'} will remove ${name} and stop trying to reach it. If it still runs, it can join again.`;
  if (await confirmed({title: 'Remove this member?', text, action: 'Remove', danger: true})) {
    try {
      await remove('cluster', '', {name});
      notice(`${name} was removed.`);
    } catch (error) {
      notice(error.message, true);
    }
    refreshSoon();
  }
}
