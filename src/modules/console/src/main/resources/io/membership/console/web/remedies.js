import {can, get, post} from './api.js';
import {badge, clock, confirmed, el, list, memberLink, notice} from './dom.js';

export const title = 'Remedies';
export const needs = ['clusterremedies'];
export const optional = true;

const ASK_MILLIS = 4000;

/** Each kind of event: its mark, and its words after the name of the member. */
const KINDS = {
  planned: ['info', 'would be remediated, but this is a dry run'],
  'held-back': ['suspect', 'is not remediated for now'],
  started: ['info', 'is being remediated'],
  done: ['alive', 'was remediated'],
  failed: ['failed', 'could not be remediated'],
  'given-up': ['failed', 'was given up'],
  undone: ['alive', 'is back'],
  paused: ['suspect', 'Remedies were paused'],
  resumed: ['alive', 'Remedies may act again'],
};
const PHASES = {acting: 'info', waiting: 'suspect', 'given-up': 'failed'};

let parts = null;
let asked = 0;

export function show(root) {
  parts = {state: el('p', {class: 'quiet', role: 'status'}), button: el('div'), active: el('div'),
    events: el('ol', {class: 'events'}), empty: el('p', {class: 'empty', hidden: true}, 'Nothing has happened yet.')};
  root.append(el('div', {class: 'toolbar'}, parts.state, parts.button),
    el('div', {class: 'stack'}, parts.active, el('div', {class: 'card'}, parts.events, parts.empty)));
  asked = 0;
  update();
}

export async function update() {
  if (Date.now() - asked < ASK_MILLIS) {
    return;
  }
  asked = Date.now();
  try {
    draw(await get('clusterremedies'));
  } catch (error) {
    parts.state.textContent = error.message;
  }
}

function draw({dryRun, paused, actor, members, unhealthy, allowed, remediations, history}) {
  parts.state.textContent = [`${unhealthy} of ${members} members are unhealthy, and at most ${allowed} may be.`, actor && `${actor} acts.`,
    dryRun && 'This is a dry run: steps are only planned.', paused && 'An operator has paused all steps.'].filter(Boolean).join(' ');
  list(parts.button, can('clusterremedies', 'POST') ? [{key: 'change', version: String(paused),
    render: () => el('button', {type: 'button', click: paused ? resume : pause}, paused ? 'Resume\u2026' : 'Pause\u2026')}] : []);
  parts.active.hidden = remediations.length === 0;
  list(parts.active, remediations.length ? [{key: 'remediated', version: JSON.stringify(remediations), render: () => table(remediations)}] : []);
  list(parts.events, history.map((event) => ({key: JSON.stringify(event), version: '', render: () => item(event)})));
  parts.empty.hidden = history.length > 0;
}

function table(remediations) {
  return el('section', {class: 'card table', 'aria-label': 'Members being remediated'},
    el('table', {class: 'rows'}, el('caption', {class: 'hidden'}, 'Members being remediated'),
      el('thead', {}, el('tr', {}, ['Member', 'Phase', 'Problem', 'Attempts', 'To undo'].map((label) => el('th', {scope: 'col'}, label)))),
      el('tbody', {}, remediations.map(({member, phase, problem, attempts, remedies}) => el('tr', {}, el('th', {scope: 'row'}, memberLink(member)),
        el('td', {}, badge(PHASES[phase] ?? 'info', phase)), el('td', {}, problem || 'healthy again'),
        el('td', {'data-label': 'Attempts'}, String(attempts)), el('td', {'data-label': 'To undo'}, remedies.join(', ')))))));
}

function item({at, kind, member, step, remedy, reason}) {
  const [mark, words] = KINDS[kind] ?? ['info', kind];
  const details = [step && remedy && `${step} by ${remedy}`, reason].filter(Boolean).join(': ');
  return el('li', {}, el('time', {datetime: at}, clock(at)), el('span', {class: `mark ${mark}`, 'aria-hidden': 'true'}),
    el('span', {class: 'what'}, member && memberLink(member), member && ' ', words, details && el('span', {class: 'text'}, details)));
}

function pause() {
  return change('pause', {title: 'Pause the remedies?', text: 'No member of the cluster begins a step until you resume them.', action: 'Pause'});
}

function resume() {
  return change('resume', {title: 'Resume the remedies?', text: 'The remedies of the whole cluster may act again.', action: 'Resume'});
}

async function change(operation, question) {
  const reason = await confirmed({...question, field: 'Reason, which all members see'});
  if (!reason) {
    return;
  }
  try {
    await post('clusterremedies', `/${operation}`, {reason});
    notice(operation === 'pause' ? 'The remedies are paused.' : 'The remedies may act again.');
  } catch (error) {
    notice(error.message, true);
  }
  asked = 0;
  update();
}
