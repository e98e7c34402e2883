import {address, asOf, badge, button, count, dateTime, el, list, milliseconds, setText} from './dom.js';
import {changed} from './freshness.js';
import {describeArrival} from './health.js';
import {diagnosisFeed} from './store.js';

export const title = 'Diagnosis';
export const needs = ['clusterdiagnosis'];
export const feeds = [diagnosisFeed];

let parts = null;

export function show(root) {
  parts = {summary: el('p', {class: 'quiet', role: 'status'}), asOf: el('p', {class: 'quiet as-of'}), result: el('div'), again: button('Try again', () => {
    diagnosisFeed.refresh();
    changed();
  })};
  root.append(el('div', {class: 'toolbar'}, parts.summary, parts.asOf, parts.again), parts.result);
  diagnosisFeed.refresh();
}

export function update() {
  const answer = diagnosisFeed.value;
  setText(parts.summary, answer ? diagnosisFeed.problem ?? summary(answer) : diagnosisFeed.placeholder('Trying the seeds, which takes up to five seconds\u2026'));
  setText(parts.asOf, asOf(diagnosisFeed));
  parts.again.ariaDisabled = diagnosisFeed.loading;
  list(parts.result, answer ? [{key: 'result', version: JSON.stringify(answer), render: () => el('div', {class: 'stack'}, sections(answer))}] : []);
}

function summary(answer) {
  return answer.findings.length ? count(answer.findings.length, 'finding') : 'No problem found';
}

function sections({findings, self, seeds, providers, refusals, condition, fingerprints}) {
  return [
    ...findings.map((it) => el('section', {class: 'card finding'}, finding(it))),
    seeds.length > 0 && table('Seeds', ['Seed', 'Address', 'UDP', 'TCP'], seeds.flatMap((seed) => seed.targets.length
      ? seed.targets.map((target) => [seed.seed, el('span', {}, address(target.address), target.isSelf && ' (this member)'), reached(target.udp), reached(target.tcp)])
      : [[seed.seed, seed.error ?? '', '', '']])),
    providers.length > 0 && table('Seed providers', ['Provider', 'Seeds', 'Last answer'], providers.map((it) => [it.name, it.seeds, it.last.error ?? dateTime(it.last.at)])),
    refusals.length > 0 && table('Refused traffic', ['Reason', 'Count', 'From'], refusals.map((it) => [it.reason, it.count, it.peers.join(', ')])),
    table('This member', [], [['Name', self.name], ['Bound to', address(self.bound)], ['Advertises', el('span', {}, address(self.advertised), `, ${self.reason}`)], ['Members that it sees', self.members],
      ['Arrival', describeArrival(self.arrival)], ['Clock', dateTime(condition.clock)], ['Health score', condition.healthScore], ['Stalls', condition.stalls],
      ['Key fingerprints', fingerprints.keys.join(', ') || 'none: the cluster is not encrypted'], ['Cluster name fingerprint', fingerprints.clusterName ?? 'none']], true),
  ];
}

/** Creates the paragraphs of a finding. */
export function finding({problem, action, at}) {
  return [el('p', {class: 'name'}, problem), el('p', {}, action), at && el('p', {class: 'note'}, `Last observed ${dateTime(at)}`)];
}

function reached(answer) {
  if (!answer) {
    return '';
  }
  return answer.error ? el('span', {}, badge('critical', 'no answer'), el('span', {class: 'note'}, answer.error)) : badge('passing', duration(answer.roundTrip));
}

/** Durations are seconds or ISO 8601, depending on the application's JSON settings. */
function duration(value) {
  const seconds = typeof value === 'number' ? value : Number(/^PT([\d.]+)S$/.exec(value ?? '')?.[1]);
  return Number.isFinite(seconds) ? milliseconds(seconds * 1000) : 'answers';
}

function table(name, columns, rows, plain = false) {
  return el('section', {class: 'card table', 'aria-label': name}, el('header', {class: 'head'}, el('h3', {}, name)),
    el('table', {class: 'rows'}, el('caption', {class: 'hidden'}, name),
      !plain && el('thead', {}, el('tr', {}, columns.map((label) => el('th', {scope: 'col'}, label)))),
      el('tbody', {}, rows.map(([first, ...rest]) => el('tr', {}, el('th', {scope: 'row', class: plain ? 'quiet label' : 'name'}, first), rest.map((cell, index) => el('td', {'data-label': columns[index + 1]}, cell)))))));
}
