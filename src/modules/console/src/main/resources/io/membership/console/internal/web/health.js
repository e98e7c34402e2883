// Derives the state of the cluster from everything that the page knows. The worst problem decides.

import {count} from './dom.js';
import {store} from './store.js';

const RECENT_MILLIS = 5 * 60 * 1000;
const NAMED = 3;

/** Returns the members for which the latest comparison of the member lists had a result. */
export function viewsThat(state) {
  return store.overview?.agreement?.views.filter((view) => view.state === state) ?? [];
}

/** Returns the URL of another member's console, if it has reported one and is still present. */
export function consoleOf(member) {
  const url = store.consoles.get(member.name);
  return !member.isSelf && ['alive', 'suspect', 'leaving'].includes(member.status) && /^https?:\/\//.test(url ?? '') ? url : null;
}

/** Returns whether messages were lost in the last minutes. The counters are totals, which never recover. */
export function losesMessages() {
  return Date.now() - store.lossAt < RECENT_MILLIS;
}

function named(members, one, many) {
  const names = members.map(({name}) => name);
  return names.length > 0 && (names.length > NAMED ? `${names.length} members ${many}.` : `${names.join(', ')} ${names.length === 1 ? one : many}.`);
}

function warnings() {
  const {quorum, jobs} = store.cluster;
  const findings = store.diagnosis?.findings?.length;
  const ownerless = quorum?.state === 'present' ? jobs.filter((job) => !job.owner).length : 0;
  return [
    named(store.members.filter(({status}) => status === 'failed'), 'has failed', 'have failed'),
    named(store.members.filter(({status}) => status === 'suspect'), 'is suspected', 'are suspected'),
    named(viewsThat('differs'), 'has a different member list', 'have a different member list'),
    named(viewsThat('silent'), 'does not answer queries', 'do not answer queries'),
    ownerless && `${count(ownerless, 'job has', 'jobs have')} no owner.`,
    losesMessages() && 'Messages were lost in the last five minutes.',
    store.diagnosis?.error && `The diagnosis is unavailable. ${store.diagnosis.error}`,
    store.overview?.error && `The comparison of the member lists is unavailable. ${store.overview.error}`,
    findings && `The diagnosis has ${count(findings, 'finding')}.`,
  ].filter(Boolean);
}

/** Returns {level, title, reasons}. The level is passing only if nothing is known to be wrong. */
export function health() {
  if (store.problem) {
    return {level: 'critical', title: 'No connection', reasons: [store.problem, store.cluster && 'This page shows the last known state.'].filter(Boolean)};
  }
  if (!store.cluster) {
    return {level: 'info', title: 'Checking', reasons: []};
  }
  const {quorum, self} = store.cluster;
  const reasons = warnings();
  const reachable = quorum && `This member reaches ${count(quorum.answering, 'member')} and needs ${quorum.required}.`;
  if (self.status !== 'alive') {
    return {level: 'critical', title: 'Not in the cluster', reasons: ['This member is leaving, has left or has stopped. Its view may be out of date.']};
  }
  if (quorum?.state === 'lost') {
    return {level: 'critical', title: 'Quorum lost', reasons: [quorum.answering < quorum.required ? reachable
      : 'This member has contact with the cluster again and is waiting for the grace period to end.', ...reasons]};
  }
  if (quorum && quorum.state !== 'present') {
    return {level: 'warning', title: 'No quorum yet', reasons: [quorum.answering < quorum.required ? reachable : 'The cluster is still forming.', ...reasons]};
  }
  if (reasons.length) {
    return {level: 'warning', title: 'Degraded', reasons};
  }
  return store.diagnosis === undefined ? {level: 'info', title: 'Checking', reasons: ['Waiting for the diagnosis.']}
    : {level: 'passing', title: 'Members healthy', reasons: [quorum ? 'No member has failed, and the quorum is present.' : 'No member has failed.']};
}
