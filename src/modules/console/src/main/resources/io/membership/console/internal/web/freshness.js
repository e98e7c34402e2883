// Decides whether the data on the page is current. A heartbeat detects a silent or restarted member, and all polled data comes from feeds.

import {pinned, targets, withDetours} from './affinity.js';
import {connect} from './api.js';

const TICK_MILLIS = 200;

/** A silent member is reported after the sum of these two at the latest. */
const HEARTBEAT_MILLIS = 2000;
const HEARTBEAT_PATIENCE_MILLIS = 2500;

const PATIENCE_MILLIS = 4000;
const RETRY_MILLIS = 2000;

/** After a longer time in a hidden tab or on a suspended machine, the data no longer counts as current. */
const ABSENCE_MILLIS = 5000;

/** The member that serves the page: when its run began, and why it cannot be reached, if so. */
export const contact = {startedAt: null, problem: null};

const feeds = [];
const changeListeners = new Set();
const restartListeners = new Set();
let clockOffset = 0;
let heardFrom = null;
let watchedAt = Date.now();

/** Calls a listener after each change of the data or of its freshness. */
export function onChange(listener) {
  changeListeners.add(listener);
}

export function changed() {
  changeListeners.forEach((listener) => listener());
}

/** Calls a listener when the member has restarted or the page has moved to another, so that it can drop what it holds. */
export function onRestart(listener) {
  restartListeners.add(listener);
}

/** Converts a time of the browser's clock to the member's clock, which all timestamps in responses use. */
export function memberTime(browserTime = Date.now()) {
  return browserTime + clockOffset;
}

/** Data that is reloaded while it is wanted. After a failure, it keeps its last value and has a problem. */
export class Feed {
  value = null;
  problem = null;

  /** Whether the value dates from before an absence of the page or a loss of contact. */
  outdated = false;
  loadedAt = 0;
  askedAt = 0;
  #options;
  #request = null;
  #urgent = true;

  /**
   * load() fetches the value, and keep(value) is notified of it. isDue(millis) gets the time since the last request ended.
   * A request that takes longer than patience is a problem until it ends.
   */
  constructor(options) {
    this.#options = {keep: () => {}, patience: PATIENCE_MILLIS, ...options};
    feeds.push(this);
  }

  get loading() {
    return this.#request !== null || this.#urgent;
  }

  /** Returns what to show instead of a missing value: why it cannot be loaded, or otherwise the given text. */
  placeholder(text) {
    const problem = contact.problem ?? this.problem;
    return problem ? `Nothing could be loaded. ${problem}` : text;
  }

  /** Reloads without waiting for the interval. */
  refresh() {
    this.#urgent = true;
    this.poll();
  }

  /** Drops the value, and the response to a running request. */
  reset() {
    this.value = null;
    this.outdated = false;
    this.loadedAt = 0;
    this.retry();
  }

  /** Reloads after an absence of the page or a loss of contact. */
  resume() {
    this.outdated = this.value !== null;
    this.retry();
  }

  /** Drops the problem, and replaces a running request, which may hang. */
  retry() {
    this.problem = null;
    this.#request = null;
    this.#urgent = true;
  }

  poll() {
    const {wanted, isDue} = this.#options;
    const waited = Math.abs(Date.now() - this.askedAt);
    if (!this.#request && isWatching() && wanted() && (this.#urgent || (this.problem ? waited >= RETRY_MILLIS : isDue(waited)))) {
      this.#load();
    }
  }

  async #load() {
    const request = this.#options.load();
    this.#request = request;
    this.#urgent = false;
    const overdue = setTimeout(() => this.#report(request, 'The application is slow to answer.'), withDetours(this.#options.patience));
    const {value, error} = await request.then((it) => ({value: it}), (it) => ({error: it}));
    clearTimeout(overdue);
    if (this.#request === request) {
      this.#request = null;
      this.askedAt = Date.now();
      this.outdated = false;
      this.problem = error?.message ?? null;
      if (!error) {
        this.value = value;
        this.loadedAt = this.askedAt;
        this.#options.keep(value);
      }
      changed();
    }
  }

  #report(request, problem) {
    if (this.#request === request) {
      this.problem = problem;
      changed();
    }
  }
}

/** Some requests cause traffic in the cluster, and those to a frozen member would use up the browser's connections. */
function isWatching() {
  return !document.hidden && contact.startedAt !== null && !contact.problem;
}

/** Returns why the data of some feeds is not current and how old it is, as {problem, millis}, or null if it is current. */
export function staleness(shown) {
  const affected = shown.filter((feed) => contact.problem || feed.problem);
  const problem = contact.problem ?? affected[0]?.problem;
  const times = affected.map((feed) => feed.loadedAt).filter(Boolean);
  return problem ? {problem, millis: times.length ? Date.now() - Math.min(...times) : null} : null;
}

/** Starts the heartbeat and the feeds. */
export function watch() {
  heartbeat();
  setInterval(pollFeeds, TICK_MILLIS);
  document.addEventListener('visibilitychange', pollFeeds);
}

function pollFeeds() {
  if (document.hidden) {
    return;
  }
  const returned = Date.now() - watchedAt > ABSENCE_MILLIS;
  watchedAt = Date.now();
  if (returned) {
    feeds.forEach((feed) => feed.resume());
    changed();
  }
  feeds.forEach((feed) => feed.poll());
}

/** Reads the page's settings, which include the permissions, the member's clock and the start of its run. */
async function heartbeat() {
  const begunAt = Date.now();
  const silence = setTimeout(lose, withDetours(HEARTBEAT_PATIENCE_MILLIS), 'The application does not answer.', begunAt);
  const {settings, error} = await connect().then((it) => ({settings: it}), (it) => ({error: it}));
  clearTimeout(silence);
  setTimeout(() => document.hidden ? document.addEventListener('visibilitychange', heartbeat, {once: true}) : heartbeat(), HEARTBEAT_MILLIS);
  if (error) {
    lose(error.message, begunAt);
  } else {
    hear(settings);
  }
}

/** Behind a load balancer, a heartbeat can get stuck at a frozen member while the page's own answers other requests. */
function lose(problem, begunAt) {
  if (targets() === 1 || !feeds.some((feed) => feed.loadedAt > begunAt)) {
    contact.problem = problem;
    changed();
  }
}

function hear({startedAt, now}) {
  const restarted = heardFrom !== pinned;
  const returned = contact.problem !== null;
  Object.assign(contact, {startedAt, problem: null});
  heardFrom = pinned;
  clockOffset = Date.parse(now) - Date.now();
  if (restarted) {
    feeds.forEach((feed) => feed.reset());
    restartListeners.forEach((listener) => listener());
  } else if (returned) {
    feeds.forEach((feed) => feed.resume());
  }
  pollFeeds();
  changed();
}
