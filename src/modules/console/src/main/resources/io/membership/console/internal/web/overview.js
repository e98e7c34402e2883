import {speaksSerf} from './api.js';
import {chart} from './chart.js';
import {finding} from './diagnosis.js';
import {address, badge, clock, consoleLink, count, el, list, memberLink, PAGE} from './dom.js';
import {consoleOf, health, losesMessages, viewsThat, watchingSince} from './health.js';
import {eventHistory, historyProblem, isHistoryUnavailable} from './history.js';
import {tagPairs, worstFirst} from './members.js';
import {diagnosisFeed, isMessage, overviewFeed, store} from './store.js';
import {eventItems, stallMillis} from './timeline.js';

export const title = 'Overview';
export const needs = ['cluster'];

const ROWS = 8;
const CHANGES = 6;
const FRESH_SECONDS = 30;
const FREEZE_MILLIS = 5000;
const REPETITIVE = ['stalled', 'updated', 'suspected', 'recovered'];

let parts = null;

export function show(root) {
  parts = {verdict: el('div'), tiles: el('div', {class: 'tiles'}), panels: el('div', {class: 'panels'})};
  root.append(el('div', {class: 'stack overview'}, parts.verdict, parts.tiles, parts.panels));
}

/** An item of a list that is created again whenever its arguments change. */
function item(render, ...values) {
  return {key: render.name, version: JSON.stringify(values), render: () => render(...values)};
}

export function update() {
  list(parts.verdict, [item(verdict, health(), store.cluster?.name, store.cluster?.self.name)]);
  const known = Boolean(store.cluster);
  list(parts.tiles, known ? [members(), store.cluster.quorum && quorum(), speaksSerf() && store.members.length > 1 && agreement(), broadcasts()].filter(Boolean)
    .map((values) => ({...item(tile, values), key: values.label})) : []);
  const deviating = [...viewsThat('differs'), ...viewsThat('silent')];
  const found = diagnosisFeed.value?.findings ?? [];
  const events = recent();
  const {jobs = [], maps = [], channels = []} = store.cluster ?? {};
  list(parts.panels, known ? [
    found.length > 0 && item(findings, found),
    deviating.length > 0 && item(deviations, deviating.slice(0, PAGE), deviating.length, overviewFeed.value.agreement.members),
    item(memberList, [...store.members].sort(worstFirst).slice(0, PAGE).map(summarize),
      store.members.length),
    overviewFeed.value?.counts?.length > 1 && item(trend),
    (events.length > 0 || isHistoryUnavailable()) && item(changes, events, historyProblem()),
    jobs.length > 0 && item(owners, jobs),
    maps.length > 0 && item(replicatedMaps, maps),
    channels.length > 0 && item(stateChannels, channels.map(({name, caughtUp}) => ({name, caughtUp}))),
  ].filter(Boolean) : []);
  const plot = parts.panels.querySelector('.plot');
  plot?.replaceChildren(chart(overviewFeed.value.counts, overviewFeed.value.now, plot.clientWidth));
}

function verdict({level, title: state, reasons}, name, self) {
  return el('section', {class: `card verdict ${level}`, 'aria-label': 'State of the cluster'},
    el('div', {}, el('p', {class: 'state'}, state), el('p', {}, reasons.join(' '))),
    self && el('p', {class: 'which'}, el('span', {class: 'name'}, name || 'Unnamed cluster'), el('span', {class: 'note'}, `as seen by ${self}`)));
}

function tile({label, level, value, unit, note, href}) {
  return el(href ? 'a' : 'div', {class: `card tile ${level}`, href}, el('span', {class: 'label'}, label),
    el('span', {class: 'value'}, value, unit && el('small', {}, ` ${unit}`)), el('span', {class: 'quiet'}, note));
}

function members() {
  const number = (state) => store.members.filter((member) => member.status === state).length;
  const others = ['failed', 'suspect', 'leaving', 'left'].filter(number).map((state) => `${number(state)} ${state}`);
  return {label: 'Members', level: number('failed') || number('suspect') ? 'warning' : 'plain', value: number('alive'),
    unit: `of ${store.members.length - number('left')} alive`, note: others.join(', ') || `No failure known; watching since ${watchingSince()}`, href: '#members'};
}

function quorum() {
  const {state, answering, required} = store.cluster.quorum;
  const [level, value] = {present: ['plain', 'Present'], lost: ['critical', 'Lost']}[state] ?? ['warning', 'Forming'];
  const note = state === 'lost' && answering >= required ? 'This member was paused, lost contact, or left the cluster' : `${answering} reachable, ${required} required`;
  return {label: 'Quorum', level, value, note};
}

function agreement() {
  const label = 'Agreement';
  if (overviewFeed.problem || !overviewFeed.value?.agreement) {
    return {label, level: 'plain', value: overviewFeed.problem ? 'Unknown' : 'Checking', note: overviewFeed.problem ?? overviewFeed.placeholder('Comparing the member lists')};
  }
  const [agree, differ, silent, pending, unsupported] = ['agrees', 'differs', 'silent', 'pending', 'unsupported'].map((state) => viewsThat(state).length);
  const failed = store.members.filter(({status}) => status === 'failed').length;
  const notes = [differ && count(differ, 'differs', 'differ'), silent && `${silent} not answering`, pending && `${pending} catching up`,
    unsupported && `${count(unsupported, 'Serf agent')} not compared`, failed && `${failed} failed (not asked)`].filter(Boolean);
  const {checkedAt} = overviewFeed.value.agreement;
  const age = overviewFeed.value.now - Date.parse(checkedAt) / 1000 > FRESH_SECONDS ? `, as of ${clock(checkedAt)}` : '';
  return {label, level: differ || silent ? 'warning' : 'plain', value: agree, unit: `of ${agree + differ + silent + pending} agree`,
    note: (notes.join(', ') || 'Same live members; failures are not compared') + age};
}

function size(bytes) {
  return bytes < 10000 ? `${bytes} bytes` : `${Math.round(bytes / 1000).toLocaleString('en')} kB`;
}

function broadcasts() {
  const {depth, bytes, dropped} = store.cluster.broadcastQueue;
  const notes = [depth > 0 && size(bytes), dropped > 0 && `${dropped.toLocaleString('en')} dropped since startup`].filter(Boolean);
  return {label: 'Broadcast queue', level: losesMessages() ? 'warning' : 'plain', value: depth.toLocaleString('en'), unit: 'queued',
    note: notes.join(', ') || 'Nothing waits to be sent'};
}

function panel(name, extra, content, wide = false) {
  return el('section', {class: wide ? 'card table wide' : 'card table', 'aria-label': name}, el('header', {class: 'head'}, el('h3', {}, name), extra), content);
}

function rows(name, columns, all, total = all.length) {
  const table = (some) => el('table', {class: 'rows'}, el('caption', {class: 'hidden'}, name),
    el('thead', {}, el('tr', {}, columns.map((label) => el('th', {scope: 'col'}, label)))),
    el('tbody', {}, some.map(([first, ...rest]) => el('tr', {}, el('th', {scope: 'row', class: 'name'}, first), rest.map((cell) => el('td', {}, cell))))));
  return [table(all.slice(0, ROWS)), all.length > ROWS && el('details', {}, el('summary', {}, `${total - ROWS} more`), table(all.slice(ROWS)),
    total > all.length && el('p', {class: 'empty'}, `The other ${total - all.length} are not shown here.`))];
}

function findings(found) {
  return panel('Findings', el('a', {href: '#diagnosis'}, 'Diagnosis'), found.map((it) => el('div', {class: 'found'}, finding(it))), true);
}

function summarize(member) {
  return {name: member.name, status: member.status, address: member.address, tags: member.tags, isSelf: member.isSelf};
}

function memberList(sorted, total) {
  return panel('Members', el('a', {href: '#members'}, 'Details'), rows('Members', ['Name', 'Status', 'Address', ...(speaksSerf() ? ['Tags'] : [])],
    sorted.map((member) => [el('span', {}, memberLink(member.name), member.isSelf && el('span', {class: 'tag'}, 'this member')), badge(member.status),
      address(member.address), ...(speaksSerf() ? [el('span', {class: 'tags'}, tagPairs(member))] : [])]), total), true);
}

function deviations(views, total, expected) {
  const name = 'Members that disagree or do not answer';
  return panel(name, el('span', {class: 'quiet'}, `The most common list has ${count(expected, 'member')}`),
    rows(name, ['Member', 'Result', 'Its member list', 'Console'], views.map((view) => {
      const url = consoleOf(store.members.find((member) => member.name === view.name) ?? {});
      const differs = view.state === 'differs';
      return [memberLink(view.name), badge('warning', differs ? 'differs' : 'no answer'),
        differs && [count(view.members, 'member'), view.members === expected && ', with other names, addresses or tags', el('span', {class: 'tag'}, `hash ${view.hash.slice(0, 8)}`)],
        url && consoleLink(url, view.name)];
    }).map((cells) => cells.map((cell) => Array.isArray(cell) ? el('span', {}, cell) : cell)), total), true);
}

function trend() {
  return panel('Members over time', el('span', {class: 'legend'}, ['alive', 'failed'].map((state) => el('span', {class: state}, state))), el('div', {class: 'plot'}));
}

/** Returns the latest changes, with one event of each repetitive kind, so that a failure stays in sight. */
function recent() {
  const seen = new Set();
  // A brief pause often follows a freeze, and must not hide it.
  const topic = (event) => stallMillis(event) >= FREEZE_MILLIS ? 'frozen' : event.kind;
  return eventHistory.events.filter((event) => !isMessage(event) && event.kind !== 'discovered').reverse()
    .filter((event) => !REPETITIVE.includes(event.kind) || (!seen.has(topic(event)) && seen.add(topic(event)))).slice(0, CHANGES)
    .map((event) => event.member && event.kind !== 'stalled' ? {...event, text: null} : event);
}

function changes(events, problem) {
  return panel('Recent changes', el('a', {href: '#timeline'}, 'Timeline'),
    [problem && el('p', {class: 'empty'}, problem), el('ol', {class: 'events'}, eventItems(events).map(({render}) => render()))]);
}

function owners(jobs) {
  const ownerlessFirst = [...jobs].sort((one, other) => Boolean(one.owner) - Boolean(other.owner));
  return panel('Jobs', null,
    rows('Jobs', ['Name', 'Owner'], ownerlessFirst.map(({key, owner}) => [key, owner ? memberLink(owner) : badge('warning', 'no owner')])));
}

function caughtUpBadge(caughtUp) {
  return caughtUp ? badge('alive', 'caught up') : badge('warning', 'catching up');
}

function replicatedMaps(maps) {
  return panel('Maps', null, rows('Maps', ['Name', 'State', 'Size'], maps.map(({name, caughtUp, entries, bytes, maxBytes, undecodable, refused}) => {
    const losses = [undecodable > 0 && `${undecodable} undecodable`, refused > 0 && `${refused} refused`].filter(Boolean).join(', ');
    return [name, el('span', {}, caughtUpBadge(caughtUp), losses && el('span', {class: 'note'}, losses)),
      el('span', {}, count(entries, 'entry', 'entries'), el('span', {class: 'note'}, `${size(bytes)} of ${size(maxBytes)}`))];
  })));
}

function stateChannels(channels) {
  return panel('State channels', null, rows('State channels', ['Name', 'State'], channels.map(({name, caughtUp}) => [name, caughtUpBadge(caughtUp)])));
}
