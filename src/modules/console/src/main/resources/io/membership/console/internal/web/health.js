// Derives the state of the cluster from everything that the page knows. The worst problem decides.

import {can} from './api.js';
import {clock, count} from './dom.js';
import {contact} from './freshness.js';
import {clusterFeed, diagnosisFeed, isPresent, overviewFeed, store} from './store.js';

const RECENT_MILLIS = 5 * 60 * 1000;
const NAMED = 3;

/** Each state of a member's arrival: its description, and its level and title if it is a problem. */
const ARRIVALS = {
  searching: {text: 'is still searching for its cluster', level: 'warning', title: 'Joining'},
  fetching: {text: 'is still fetching the state of its cluster', level: 'warning', title: 'Joining'},
  found: {text: 'found its cluster'},
  first: {text: 'started a new cluster'},
  refused: {text: 'was refused by a seed', level: 'critical', title: 'Not in the cluster'},
  failed: {text: 'could not look up its seeds or fetch their state', level: 'critical', title: 'Not in the cluster'},
};

/** Describes whether a member has found its cluster, as a predicate. */
export function describeArrival(arrival) {
  return ARRIVALS[arrival]?.text ?? arrival;
}

/** Returns since when the member has observed the cluster. */
export function watchingSince() {
  return clock(contact.startedAt);
}

/** Returns the members for which the latest comparison of the member lists had a result, except those that have departed since. */
export function viewsThat(state) {
  const present = new Set(store.members.filter(isPresent).map(({name}) => name));
  return overviewFeed.value?.agreement?.views.filter((view) => view.state === state && present.has(view.name)) ?? [];
}

/** Returns the URL of another member's console, if it has reported one and is still present. */
export function consoleOf(member) {
  const url = store.consoles.get(member.name);
  return !member.isSelf && isPresent(member) && /^https?:\/\//.test(url ?? '') ? url : null;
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
  const findings = diagnosisFeed.value?.findings?.length;
  const ownerless = quorum?.state === 'present' ? jobs.filter((job) => !job.owner).length : 0;
  return [
    named(store.members.filter(({status}) => status === 'failed'), 'has failed', 'have failed'),
    named(store.members.filter(({status}) => status === 'suspect'), 'is suspected', 'are suspected'),
    named(viewsThat('differs'), 'has a different member list', 'have a different member list'),
    named(viewsThat('silent'), 'does not answer queries', 'do not answer queries'),
    ownerless && `${count(ownerless, 'job has', 'jobs have')} no owner.`,
    losesMessages() && 'Messages were lost in the last five minutes.',
    diagnosisFeed.problem && `The diagnosis is unavailable. ${diagnosisFeed.problem}`,
    overviewFeed.problem && `The comparison of the member lists is unavailable. ${overviewFeed.problem}`,
    findings && `The diagnosis has ${count(findings, 'finding')}.`,
  ].filter(Boolean);
}

/** Returns {level, title, reasons}. The level is passing only if nothing is known to be wrong. */
export function health() {
  const problem = contact.problem ?? clusterFeed.problem;
  if (problem) {
    return {level: 'critical', title: contact.problem ? 'No connection' : 'Out of date', reasons: [problem, store.cluster && 'This page shows the last known state.'].filter(Boolean)};
  }
  if (!store.cluster || clusterFeed.outdated) {
    return {level: 'info', title: 'Checking', reasons: []};
  }
  const {quorum, self} = store.cluster;
  const reasons = warnings();
  const reachable = quorum && `This member reaches ${count(quorum.answering, 'member')} and needs ${quorum.required}.`;
  if (self.status !== 'alive') {
    return {level: 'critical', title: 'Not in the cluster', reasons: ['This member is leaving, has left or has stopped. Its view may be out of date.']};
  }
  const arrival = ARRIVALS[self.arrival];
  if (arrival?.level) {
    return {level: arrival.level, title: arrival.title, reasons: [`This member ${arrival.text}.`, ...reasons]};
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
  if (overviewFeed.outdated) {
    return {level: 'info', title: 'Checking', reasons: []};
  }
  if (can('clusterdiagnosis') && (!diagnosisFeed.value || diagnosisFeed.outdated)) {
    return {level: 'info', title: 'Checking', reasons: ['Waiting for the diagnosis.']};
  }
  return {level: 'passing', title: 'Members healthy', reasons: [`No member is known to have failed${quorum ? ', and the quorum is present' : ''}.`,
    `This member has been watching since ${watchingSince()}, and may not know of earlier failures.`]};
}
