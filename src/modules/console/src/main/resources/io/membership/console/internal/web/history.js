// The member's event history. A stream delivers events immediately. Polling finds those that a proxy holds back.

import {eventsAfter, hasHistory, openStream} from './api.js';
import {changed, Feed, onRestart} from './freshness.js';

/** Events of each kind, as on the server, so that frequent ones cannot evict rare ones. */
const KEPT = 1000;
const CHECK_MILLIS = 3000;
const POLLING_MILLIS = 2000;
const RECONNECT_MILLIS = 5000;

/** The events are in the order of their IDs. */
export const eventHistory = {events: []};

const listeners = new Set();
let kinds = new Map();

/** The open stream, as {controller, position, begun}. Its position is the ID up to which it is known to deliver. */
let stream = null;
let openedAt = 0;

/** The ID of the latest event at the previous poll, which a working stream has delivered by the next one. */
let polledId = 0;

const feed = new Feed({wanted: hasHistory, isDue: (waited) => waited >= (isLive() ? CHECK_MILLIS : POLLING_MILLIS),
  load: () => eventsAfter(latestId()), keep: keepPolled});

/** Calls a listener once with each event, in order. */
export function onEvent(listener) {
  listeners.add(listener);
}

/** Returns whether events arrive as they happen. Only polling can confirm that a silent stream works. */
export function isLive() {
  return Boolean(stream?.begun) && !feed.problem;
}

/** Returns why the events may be incomplete, or null if they are complete. */
export function historyProblem() {
  return feed.problem ? `The history is unavailable. ${feed.problem}` : feed.value ? null : feed.placeholder('Loading the history\u2026');
}

/** Returns whether the events could not be loaded. */
export function isHistoryUnavailable() {
  return feed.problem !== null;
}

function latestId() {
  return eventHistory.events.at(-1)?.id ?? 0;
}

function add(event) {
  const {events} = eventHistory;
  if (event.id <= latestId()) {
    return;
  }
  events.push(event);
  const kept = kinds.get(event.kind) ?? 0;
  if (kept < KEPT) {
    kinds.set(event.kind, kept + 1);
  } else {
    events.splice(events.findIndex(({kind}) => kind === event.kind), 1);
  }
  listeners.forEach((listener) => listener(event));
}

function keepPolled({events}) {
  if (stream && stream.position < polledId) {
    close();
  }
  events.forEach(add);
  polledId = latestId();
  if (!stream && !document.hidden && Math.abs(Date.now() - openedAt) >= RECONNECT_MILLIS) {
    listen();
  }
}

/** Reads the stream with fetch, because an EventSource does not reveal which member has answered. */
async function listen() {
  const own = {controller: new AbortController(), position: latestId(), begun: false};
  stream = own;
  openedAt = Date.now();
  try {
    const reader = (await openStream(own.position, own.controller.signal)).pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let part = await reader.read(); !part.done && stream === own; part = await reader.read()) {
      const lines = (rest + part.value).split('\n');
      rest = lines.pop();
      receive(lines);
    }
  } catch {
    // Polling continues, and opens another stream.
  }
  if (stream === own) {
    close();
    changed();
  }
}

/** A stream begins with a line that is no event, so one that a proxy buffers never counts as live. */
function receive(lines) {
  for (const line of lines.filter((it) => it.startsWith('data:'))) {
    const event = JSON.parse(line.slice('data:'.length));
    stream.position = event.id;
    add(event);
  }
  if (!stream.begun) {
    stream.begun = true;
    changed();
  }
}

function close() {
  stream?.controller.abort();
  stream = null;
}

function startOver() {
  close();
  openedAt = 0;
  feed.retry();
}

onRestart(() => {
  eventHistory.events = [];
  kinds = new Map();
  polledId = 0;
  startOver();
});
// All tabs share six HTTP/1.1 connections to a server, so a hidden page closes its stream.
document.addEventListener('visibilitychange', startOver);
