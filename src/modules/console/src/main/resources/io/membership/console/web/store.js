// Client-side cluster state. Server-sent events trigger a reload; without them, the page polls every two seconds.

import {address, can, get, overview} from './api.js';

/** Events of each kind, as on the server, so that frequent ones cannot evict rare ones. */
const KEPT = 1000;
const SLOW_MILLIS = 5000;
const FAST_MILLIS = 2000;
const SOON_MILLIS = 200;
const RECONNECT_MILLIS = 5000;
const DIAGNOSIS_MILLIS = 15000;

export const store = empty();

/** The diagnosis is undefined until it has been loaded, and null if its endpoint is closed. */
function empty() {
  return {cluster: null, members: [], events: [], live: false, problem: null, overview: null, consoles: new Map(), leadership: null,
    diagnosis: undefined, lossAt: 0, kinds: new Map()};
}

/** Returns the number of broadcasts that this member has missed or could not send. */
export function losses({broadcastQueue, directBroadcast}) {
  return broadcastQueue.dropped + directBroadcast.lost + directBroadcast.refused;
}

const listeners = new Set();
let source = null;
let timer = null;
let soon = false;
let shown = true;
let generation = 0;

/** Calls a listener after each change. */
export function onChange(listener) {
  listeners.add(listener);
}

function changed() {
  listeners.forEach((listener) => listener());
}

/** Starts loading the selected cluster. */
export function start() {
  generation++;
  Object.assign(store, empty());
  refresh(generation);
  listen(generation);
  poll(generation, FAST_MILLIS, can('cluster'), overview, (answer) => {
    store.overview = answer;
    store.consoles = new Map(answer?.agreement?.views.map((view) => [view.name, view.console]));
  });
  poll(generation, SLOW_MILLIS, can('clusterleadership'), () => get('clusterleadership'), (answer) => store.leadership = answer);
  poll(generation, DIAGNOSIS_MILLIS, can('clusterdiagnosis'), () => get('clusterdiagnosis'), (answer) => store.diagnosis = answer);
}

/** Loads something repeatedly. These requests cause traffic in the cluster, so a hidden page pauses them. */
async function poll(current, millis, permitted, load, keep) {
  const answer = permitted ? await load().catch((error) => ({error: error.message})) : null;
  if (current !== generation) {
    return;
  }
  keep(answer);
  if (permitted) {
    changed();
    const again = () => document.hidden ? document.addEventListener('visibilitychange', again, {once: true}) : poll(current, millis, true, load, keep);
    setTimeout(() => current === generation && again(), millis);
  }
}

/** Reloads the members immediately, after a user operation. */
export function refreshSoon() {
  if (!soon) {
    soon = true;
    clearTimeout(timer);
    const current = generation;
    timer = setTimeout(() => refresh(current), SOON_MILLIS);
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

async function refresh(current) {
  soon = false;
  try {
    const answer = await get('cluster');
    if (current !== generation) {
      return;
    }
    if (store.cluster && losses(answer) > losses(store.cluster)) {
      store.lossAt = Date.now();
    }
    store.cluster = answer;
    store.members = answer.members.map((member) => ({...member, state: member.suspect ? 'suspect' : member.status,
      isSelf: member.name === answer.self.name}));
    store.problem = null;
  } catch (error) {
    if (current !== generation) {
      return;
    }
    store.problem = error.message;
  }
  changed();
  if (!soon) {
    timer = setTimeout(() => refresh(current), store.live ? SLOW_MILLIS : FAST_MILLIS);
  }
}

function listen(current) {
  source?.close();
  source = null;
  if (!can('clusterevents') || current !== generation) {
    return;
  }
  source = new EventSource(address('clusterevents'));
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
      setTimeout(() => listen(current), RECONNECT_MILLIS);
    }
  });
}
