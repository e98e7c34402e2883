// Client-side cluster state. Server-sent events trigger a reload; without them, the page polls every two seconds.

import {can, get, hasHistory, history, overview} from './api.js';

/** Events of each kind, as on the server, so that frequent ones cannot evict rare ones. */
const KEPT = 1000;
const SLOW_MILLIS = 5000;
const FAST_MILLIS = 2000;
const SOON_MILLIS = 200;
const RECONNECT_MILLIS = 5000;
const DIAGNOSIS_MILLIS = 15000;

/** The diagnosis is undefined until it has been loaded, and null if its endpoint is closed. */
export const store = {cluster: null, members: [], events: [], live: false, problem: null, overview: null, consoles: new Map(), leadership: null,
  diagnosis: undefined, lossAt: 0, kinds: new Map()};

export const natural = new Intl.Collator('en', {numeric: true});

const listeners = new Set();
let timer = null;
let soon = false;
let shown = true;

/** Calls a listener after each change. */
export function onChange(listener) {
  listeners.add(listener);
}

function changed() {
  listeners.forEach((listener) => listener());
}

/** Starts loading the cluster. */
export function start() {
  refresh();
  listen();
  poll(FAST_MILLIS, can('cluster'), overview, (answer) => {
    store.overview = answer;
    store.consoles = new Map(answer?.agreement?.views.map((view) => [view.name, view.console]));
  });
  poll(SLOW_MILLIS, can('clusterleadership'), () => get('clusterleadership'), (answer) => store.leadership = answer);
  poll(DIAGNOSIS_MILLIS, can('clusterdiagnosis'), () => get('clusterdiagnosis'), (answer) => store.diagnosis = answer);
}

/** Loads something repeatedly. These requests cause traffic in the cluster, so a hidden page pauses them. */
async function poll(millis, permitted, load, keep) {
  const answer = permitted ? await load().catch((error) => ({error: error.message})) : null;
  keep(answer);
  if (permitted) {
    changed();
    const again = () => document.hidden ? document.addEventListener('visibilitychange', again, {once: true}) : poll(millis, true, load, keep);
    setTimeout(again, millis);
  }
}

/** Reloads the members immediately, after a user operation. */
export function refreshSoon() {
  if (!soon) {
    soon = true;
    clearTimeout(timer);
    timer = setTimeout(refresh, SOON_MILLIS);
  }
}

/** Coalesces a burst of events into one reload. */
function showSoon() {
  if (shown) {
    shown = false;
    requestAnimationFrame(() => {
      shown = true;
      changed();
    });
  }
}

async function refresh() {
  soon = false;
  try {
    const answer = await get('cluster');
    if (store.cluster && answer.broadcastQueue.dropped > store.cluster.broadcastQueue.dropped) {
      store.lossAt = Date.now();
    }
    store.cluster = answer;
    store.members = answer.members.map((member) => ({...member, isSelf: member.name === answer.self.name})).sort((one, other) => natural.compare(one.name, other.name));
    store.problem = null;
  } catch (error) {
    store.problem = error.message;
  }
  changed();
  if (!soon) {
    timer = setTimeout(refresh, store.live ? SLOW_MILLIS : FAST_MILLIS);
  }
}

function listen() {
  if (!hasHistory()) {
    return;
  }
  const source = history();
  source.addEventListener('open', () => {
    store.live = true;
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
    showSoon();
    refreshSoon();
  });
  source.addEventListener('error', () => {
    store.live = false;
    // The browser reconnects automatically unless the server rejected the request.
    if (source.readyState === EventSource.CLOSED) {
      setTimeout(listen, RECONNECT_MILLIS);
    }
  });
}
