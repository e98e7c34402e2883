// Client-side cluster state. Server-sent events trigger a reload; without them, the page polls every two seconds.

import {address, can, get} from './api.js';

const KEPT = 1000;
const SLOW_MILLIS = 5000;
const FAST_MILLIS = 2000;
const SOON_MILLIS = 200;
const RECONNECT_MILLIS = 5000;

export const store = {cluster: null, members: [], events: [], live: false, problem: null};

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
  Object.assign(store, {cluster: null, members: [], events: [], live: false, problem: null});
  refresh(generation);
  listen(generation);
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
    if (store.events.length > KEPT) {
      store.events.shift();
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
