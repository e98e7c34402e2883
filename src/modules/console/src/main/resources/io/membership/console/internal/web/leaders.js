import {can, get, post} from './api.js';
import {badge, confirmed, el, list, memberLink, notice} from './dom.js';
import {store} from './store.js';

export const title = 'Leaders';
export const needs = ['clusterleadership'];
export const optional = true;
export const serf = true;

const ASK_MILLIS = 4000;

let parts = null;
let asked = 0;
let answer = null;

export function show(root) {
  parts = {state: el('p', {class: 'quiet', role: 'status'}), voters: el('div'), roles: el('div'),
    empty: el('p', {class: 'empty', hidden: true}, 'No member has a role.')};
  root.append(el('div', {class: 'toolbar'}, parts.state), el('div', {class: 'stack'}, parts.voters, el('div', {class: 'card table'}, parts.roles, parts.empty)));
  asked = 0;
  answer = null;
  update();
}

export async function update() {
  if (Date.now() - asked >= ASK_MILLIS) {
    asked = Date.now();
    try {
      answer = await get('clusterleadership');
    } catch (error) {
      answer = null;
      parts.state.textContent = error.message;
    }
  }
  // the status of the voters comes with the members
  if (answer && store.cluster) {
    draw(answer);
  }
}

function draw({voter, sessions, roles}) {
  parts.state.textContent = describe(voter, sessions.length);
  const voters = voter?.voters ?? [];
  const statuses = voters.map((id) => store.members.find(({name}) => name === memberOf(id))?.status ?? 'unknown');
  parts.voters.hidden = voters.length === 0;
  list(parts.voters, voters.length ? [{key: 'voters', version: JSON.stringify([voter.leading, voter.leadingVoter, voters, statuses]),
    render: () => el('section', {class: 'card table', 'aria-label': 'Voters'}, rows('Voters', ['Voter', 'Status'], voters.map((id, i) => voterRow(id, statuses[i], voter))))}] : []);
  list(parts.roles, roles.length ? [{key: 'roles', version: JSON.stringify(roles),
    render: () => rows('Roles', ['Name', 'Member', 'Token'], roles.map(roleRow))}] : []);
  parts.empty.hidden = roles.length > 0;
}

function describe(voter, sessions) {
  const members = `${sessions} ${sessions === 1 ? 'member has' : 'members have'} a session.`;
  if (!voter) {
    return `${members} This member does not vote; the console of a voter shows the voters.`;
  }
  if (voter.problem) {
    return `The voter of this member does not run: ${voter.problem}`;
  }
  if (!voter.leadingVoter) {
    return `There is no leading voter. ${members}`;
  }
  const where = can('clusterleadership', 'POST') && !voter.leading && ' Its console can transfer the lead.';
  return `${memberOf(voter.leadingVoter)} leads the voters (election ${voter.term}).${where || ''} ${members}`;
}

/** A voter ID has the form <member name>/<storage ID>. */
function memberOf(id) {
  return id.slice(0, id.lastIndexOf('/'));
}

function rows(label, columns, body) {
  return el('table', {class: 'rows'}, el('caption', {class: 'hidden'}, label),
    el('thead', {}, el('tr', {}, columns.map((column) => el('th', {scope: 'col'}, column)),
      el('th', {scope: 'col'}, el('span', {class: 'hidden'}, 'Actions')))), el('tbody', {}, body));
}

function voterRow(id, status, {leading, leadingVoter}) {
  const operable = leading && id !== leadingVoter && can('clusterleadership', 'POST');
  const present = status === 'alive' || status === 'suspect';
  return el('tr', {}, el('th', {scope: 'row'}, memberLink(memberOf(id)), id === leadingVoter && el('span', {class: 'tag'}, 'leads')), el('td', {}, badge(status)),
    el('td', {class: 'actions'}, operable && present && button('Let it lead\u2026', 'transfer', id,
      {title: `Let ${memberOf(id)} lead the voters?`, text: 'Roles stay with their members.', action: 'Transfer'})));
}

function roleRow({name, member, token}) {
  return el('tr', {}, el('th', {scope: 'row', class: 'name'}, name),
    el('td', {'data-label': 'Member'}, member ? memberLink(member) : 'free soon'), el('td', {'data-label': 'Token'}, String(token)),
    el('td', {class: 'actions'}, member === store.cluster.self.name && can('clusterleadership', 'POST') && button('Give up\u2026', 'yield', name,
      {title: `Give up the role ${name}?`, text: 'This member stops its work, and another one may lead.', action: 'Give up'})));
}

function button(label, operation, name, question) {
  return el('button', {type: 'button', click: async () => {
    if (!await confirmed(question)) {
      return;
    }
    try {
      await post('clusterleadership', `/${operation}`, {name});
      notice('The voters have confirmed it.');
    } catch (error) {
      notice(error.message, true);
    }
    asked = 0;
    update();
  }}, label);
}
