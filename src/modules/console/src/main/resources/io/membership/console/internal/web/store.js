// Client-side cluster state. Server-sent events update it immediately. The member list is reloaded after changes, less often the longer it is.

import {can, get, hasHistory, history, overview} from './api.js';

/** Events of each kind, as on the server, so that frequent ones cannot evict rare ones. */
const KEPT = 1000;
const SLOW_MILLIS = 5000;
const FAST_MILLIS = 2000;
const SOON_MILLIS = 200;
const RECONNECT_MILLIS = 5000;
const DIAGNOSIS_MILLIS = 15000;

/** Milliseconds per member between two requests or drawings. The work grows with the cluster, so its share of the time stays the same. */
export const PACE = {drawing: 0.1, summary: 1, list: 6, unchanged: 60};

/** The status of a member after each kind of event. */
const STATUS_AFTER = {joined: 'alive', recovered: 'alive', suspected: 'suspect', leaving: 'leaving', left: 'left', failed: 'failed'};

/** The members are sorted by name. The diagnosis is undefined until it has been loaded, and null if its endpoint is closed. */
export const store = {cluster: null, members: [], events: [], live: false, problem: null, overview: null, consoles: new Map(),
  diagnosis: undefined, lossAt: 0, kinds: new Map()};

export const natural = new Intl.Collator('en', {numeric: true});

const byNaturalName = (one, other) => natural.compare(one.name, other.name);
const listeners = new Set();
let byName = new Map();
let shown = true;
let source = null;
let reconnection = 0;

/** The time of the latest change in the loaded list, by the server's clock. Older events are history. */
let newest = 0;

/** The events that have arrived since the running request began, or null if none is running. */
let meanwhile = null;
let outdated = true;
let urgent = true;
let listedAt = 0;
let askedAt = 0;

/** Returns an interval, extended according to the size of the cluster. */
export function paced(millis, perMember = PACE.list) {
  return Math.max(millis, byName.size * perMember);
}

/** Returns how often the members are reloaded without the event stream. */
export function pollingMillis() {
  return paced(FAST_MILLIS);
}

/** Returns whether an event is a user event or query, of which there may be very many. */
export function isMessage(event) {
  return event.kind === 'event' || event.kind === 'query';
}

/** Calls a listener after each change. */
export function onChange(listener) {
  listeners.add(listener);
}

function changed() {
  store.members = [...byName.values()].sort(byNaturalName);
  listeners.forEach((listener) => listener());
}

/** Starts loading the cluster. */
export function start() {
  refreshIfDue();
  setInterval(refreshIfDue, SOON_MILLIS);
  listen();
  document.addEventListener('visibilitychange', listen);
  poll(() => paced(FAST_MILLIS, store.overview?.agreement ? PACE.list : PACE.summary), can('cluster'), overview, (answer) => {
    store.overview = answer;
    store.consoles = new Map(answer?.agreement?.views.map((view) => [view.name, view.console]));
  });
  poll(() => DIAGNOSIS_MILLIS, can('clusterdiagnosis'), () => get('clusterdiagnosis'), (answer) => store.diagnosis = answer);
}

/** Loads something repeatedly. These requests cause traffic in the cluster, so a hidden page pauses them. */
async function poll(millis, permitted, load, keep) {
  const answer = permitted ? await load().catch((error) => ({error: error.message})) : null;
  keep(answer);
  if (permitted) {
    changed();
    const again = () => document.hidden ? document.addEventListener('visibilitychange', again, {once: true}) : poll(millis, true, load, keep);
    setTimeout(again, millis());
  }
}

/** Reloads the members immediately, after a user operation. */
export function refreshSoon() {
  urgent = true;
}

/** Coalesces a burst of events into one drawing. */
function showSoon() {
  if (shown) {
    shown = false;
    setTimeout(() => requestAnimationFrame(() => {
      shown = true;
      changed();
    }), paced(SOON_MILLIS, PACE.drawing));
  }
}

/** Round-trip times, the quorum and the queues change without an event, so a quiet cluster is polled too. */
function refreshIfDue() {
  if (meanwhile || (document.hidden && !urgent)) {
    return;
  }
  const listMillis = !store.live ? pollingMillis() : outdated ? paced(SOON_MILLIS) : paced(SLOW_MILLIS, PACE.unchanged);
  const summaryDue = Date.now() - askedAt >= paced(store.problem ? FAST_MILLIS : SLOW_MILLIS, PACE.summary);
  const listDue = urgent || (store.problem ? summaryDue : Date.now() - listedAt >= listMillis);
  if (listDue || summaryDue) {
    refresh(listDue);
  }
}

async function refresh(withMembers) {
  meanwhile = [];
  urgent = false;
  outdated &&= !withMembers;
  try {
    // The endpoint always lists members, so a summary asks for the rarest status.
    const {members, counts, ...summary} = await get('cluster', '', withMembers ? {} : {status: 'leaving'});
    if (store.cluster && summary.broadcastQueue.dropped > store.cluster.broadcastQueue.dropped) {
      store.lossAt = Date.now();
    }
    store.cluster = summary;
    store.problem = null;
    if (withMembers) {
      // The library's own tags would come first in every row, and mean nothing to an operator.
      members.forEach(({tags}) => ['_cache', '_jobs'].forEach((name) => delete tags?.[name]));
      byName = new Map(members.sort(byNaturalName).map((member) => [member.name, {...member, isSelf: member.name === summary.self.name}]));
      newest = members.reduce((latest, {since}) => Math.max(latest, Date.parse(since)), 0);
      meanwhile.forEach(apply);
      listedAt = Date.now();
    }
  } catch (error) {
    store.problem = error.message;
  }
  askedAt = Date.now();
  meanwhile = null;
  changed();
}

/** Shows a change of status ahead of the next reload, which adds what an event lacks, such as the tags. */
function apply({kind, member: name, time, text}) {
  if (!store.cluster || Date.parse(time) < newest) {
    return;
  }
  if (kind === 'forgotten') {
    byName.delete(name);
  } else if (STATUS_AFTER[kind]) {
    byName.set(name, {...byName.get(name), name, address: text, status: STATUS_AFTER[kind], since: time, reapAt: undefined});
  }
}

/** All tabs share six HTTP/1.1 connections to a server, so a hidden page closes its stream. A new stream replays the history. */
function listen() {
  clearTimeout(reconnection);
  source?.close();
  store.live = false;
  if (!hasHistory() || document.hidden) {
    return;
  }
  source = history();
  source.addEventListener('open', () => {
    store.live = true;
    outdated = true;
    changed();
  });
  source.addEventListener('message', ({data}) => {
    const event = JSON.parse(data);
    if (store.events.length && event.id <= store.events[store.events.length - 1].id) {
      return;
    }
    store.events.push(event);
    const kept = store.kinds.get(event.kind) ?? 0;
    if (kept < KEPT) {
      store.kinds.set(event.kind, kept + 1);
    } else {
      store.events.splice(store.events.findIndex(({kind}) => kind === event.kind), 1);
    }
    if (!isMessage(event)) {
      outdated = true;
      meanwhile?.push(event);
      apply(event);
    }
    showSoon();
  });
  source.addEventListener('error', () => {
    store.live = false;
    // The browser reconnects automatically unless the server rejected the request.
    if (source.readyState === EventSource.CLOSED) {
      reconnection = setTimeout(listen, RECONNECT_MILLIS);
    }
  });
}
