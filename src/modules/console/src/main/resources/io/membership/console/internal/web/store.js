// Client-side cluster state. The events of the history update it immediately. The member list is reloaded after changes, less often the longer it is.

import {can, get, overview} from './api.js';
import {changed, contact, Feed, onChange, onRestart} from './freshness.js';
import {isLive, onEvent} from './history.js';

const SLOW_MILLIS = 5000;
const FAST_MILLIS = 2000;
const SOON_MILLIS = 200;
const SURVEY_MILLIS = 15000;

/** Milliseconds per member between two requests or drawings. The work grows with the cluster, so its share of the time stays the same. */
export const PACE = {drawing: 0.1, summary: 1, list: 6, unchanged: 60};

/** The status of a member after each kind of event. */
const STATUS_AFTER = {discovered: 'alive', joined: 'alive', recovered: 'alive', suspected: 'suspect', leaving: 'leaving', left: 'left', removed: 'left', failed: 'failed'};

/** The members are sorted by name. Unchanged are the names of those whose status is still that of their discovery. */
export const store = {cluster: null, members: [], consoles: new Map(), lossAt: 0, unchanged: new Set()};

export const natural = new Intl.Collator('en', {numeric: true});

const byNaturalName = (one, other) => natural.compare(one.name, other.name);
let byName = new Map();
let shown = true;

/** The time of the latest change in the loaded list, by the server's clock. Older events are history. */
let newest = 0;

/** The events that have arrived since the latest request for the members began. */
let meanwhile = [];
let outdated = true;
let urgent = true;
let listedAt = 0;

/** When the latest event about the members or their keys arrived. */
let changedAt = 0;

/** Round-trip times, the quorum and the queues change without an event, so a quiet cluster is polled too. */
export const clusterFeed = new Feed({wanted: () => can('cluster'), isDue: (waited) => isListDue() || waited >= paced(SLOW_MILLIS, PACE.summary),
  load: loadCluster, keep: keepCluster});

export const overviewFeed = new Feed({wanted: () => can('cluster'), load: overview,
  isDue: (waited) => waited >= paced(FAST_MILLIS, overviewFeed.value?.agreement ? PACE.list : PACE.summary),
  keep: ({agreement}) => store.consoles = new Map(agreement?.views.map((view) => [view.name, view.console]))});

export const diagnosisFeed = survey('clusterdiagnosis');

/** Creates the feed of an endpoint that contacts other members. It is polled rarely, and sooner after a change in the cluster. */
export function survey(endpoint, {wanted = () => true, hurried = () => false} = {}) {
  let begunAt = 0;
  return new Feed({wanted: () => can(endpoint) && wanted(), patience: SURVEY_MILLIS,
    isDue: (waited) => waited >= paced(hurried() ? FAST_MILLIS : changedAt > begunAt ? SLOW_MILLIS : SURVEY_MILLIS),
    load: () => {
      begunAt = Date.now();
      return get(endpoint, '', {}, SURVEY_MILLIS / 2);
    }});
}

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

/** Returns whether a member is running, as far as this one knows. */
export function isPresent(member) {
  return ['alive', 'suspect', 'leaving'].includes(member.status);
}

function sortMembers() {
  store.members = [...byName.values()].sort(byNaturalName);
}

/** Reloads the members immediately, after a user operation. */
export function refreshSoon() {
  urgent = true;
  clusterFeed.refresh();
}

/** Coalesces a burst of events into one drawing. */
function showSoon() {
  if (shown) {
    shown = false;
    setTimeout(() => requestAnimationFrame(() => {
      shown = true;
      sortMembers();
      changed();
    }), paced(SOON_MILLIS, PACE.drawing));
  }
}

function isListDue() {
  const millis = !isLive() ? pollingMillis() : outdated ? paced(SOON_MILLIS) : paced(SLOW_MILLIS, PACE.unchanged);
  return urgent || Math.abs(Date.now() - listedAt) >= millis;
}

async function loadCluster() {
  if (!isListDue() && !clusterFeed.problem) {
    // The endpoint always lists members, so a summary asks for the rarest status.
    return {...await get('cluster', '', {status: 'leaving'}), members: null};
  }
  meanwhile = [];
  urgent = false;
  outdated = false;
  listedAt = 0;
  return get('cluster');
}

function keepCluster({members, counts, ...summary}) {
  if (store.cluster && summary.broadcastQueue.dropped > store.cluster.broadcastQueue.dropped) {
    store.lossAt = Date.now();
  }
  store.cluster = summary;
  if (members) {
    byName = new Map(members.sort(byNaturalName).map((member) => [member.name, {...member, isSelf: member.name === summary.self.name}]));
    newest = members.reduce((latest, {since}) => Math.max(latest, Date.parse(since)), 0);
    meanwhile.forEach(apply);
    listedAt = Date.now();
    sortMembers();
  }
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

onEvent((event) => {
  if (STATUS_AFTER[event.kind]) {
    store.unchanged[event.kind === 'discovered' ? 'add' : 'delete'](event.member);
  }
  if (!isMessage(event)) {
    outdated = true;
    changedAt = Date.now();
    if (clusterFeed.loading) {
      meanwhile.push(event);
    }
    apply(event);
  }
  showSoon();
});
// After an outage, a summary would make the old list look current, although events may be missing.
onChange(() => urgent ||= contact.problem !== null);
onRestart(() => {
  Object.assign(store, {cluster: null, members: [], consoles: new Map(), lossAt: 0, unchanged: new Set()});
  byName = new Map();
  urgent = true;
});
