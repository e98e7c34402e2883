import {pinned} from './affinity.js';
import {can, get, post} from './api.js';
import {address, badge, el, list, memberLink, pager, setText} from './dom.js';
import {Feed} from './freshness.js';
import {operate} from './operations.js';
import {route} from './route.js';
import {paced, store} from './store.js';

export const title = 'Services';
export const needs = ['clusterservices'];
export const module = 'membership-discovery';

const ASK_MILLIS = 4000;

/** Metadata that explains why an instance is out of rotation, such as maintenance. */
const REASON = '_reason';
const MAINTENANCE = 'maintenance';

let parts = null;

/** The details of a member list its services too. */
export const servicesFeed = new Feed({wanted: () => can('clusterservices') && (route().view === 'services' || route().member !== null),
  isDue: (waited) => waited >= paced(ASK_MILLIS), load: () => get('clusterservices'), keep: ({catalog}) => sortFailingFirst(catalog?.services ?? [])});
export const feeds = [servicesFeed];

export function show(root) {
  parts = {stale: el('p', {class: 'hint', hidden: true}, 'This member cannot reach some others, so it may show an old state.'),
    services: el('div', {class: 'stack'}), empty: el('p', {class: 'card empty', hidden: true}), pages: pager()};
  root.append(parts.stale, parts.pages.node, parts.services, parts.empty);
  servicesFeed.reset();
}

export function update() {
  const {services = [], stale = false} = servicesFeed.value?.catalog ?? {};
  parts.stale.hidden = !stale;
  parts.empty.hidden = services.length > 0;
  setText(parts.empty, servicesFeed.value ? 'No member runs a service.' : servicesFeed.placeholder('Loading the services\u2026'));
  draw(services);
}

function sortFailingFirst(services) {
  services.sort((one, other) => passingShare(one) - passingShare(other));
  services.forEach(({instances}) => instances.sort(failingFirst));
}

function isPassing({status}) {
  return status === 'passing';
}

function passingShare({instances}) {
  return instances.filter(isPassing).length / (instances.length || 1);
}

function failingFirst(one, other) {
  return isPassing(one) - isPassing(other);
}

/** The local instances are on the first page, because only they can be changed here. Failing instances come next. */
function draw(services) {
  const self = pinned.name;
  const page = new Set(parts.pages.page(services.flatMap(({instances}) => instances)
    .sort((one, other) => (other.member === self) - (one.member === self) || failingFirst(one, other))));
  list(parts.services, services.flatMap((service) => {
    const shown = service.instances.filter((instance) => page.has(instance));
    const summary = `${service.instances.filter(isPassing).length} of ${service.instances.length} passing`;
    return shown.length ? {key: service.name, version: JSON.stringify([shown, shown.map(scopeOf), shown.map(reasonOf), summary, self]), render: () => card(service, shown, summary)} : [];
  }));
}

function card(service, shown, summary) {
  return el('section', {class: 'card table', 'aria-label': service.name},
    el('header', {class: 'head'}, el('h3', {class: 'name'}, service.name), el('span', {class: 'quiet'}, summary)),
    el('table', {class: 'rows'}, el('caption', {class: 'hidden'}, `Instances of ${service.name}`),
      el('thead', {}, el('tr', {}, ['Member', 'Status', 'Address', 'Tags'].map((label) => el('th', {scope: 'col'}, label)),
        el('th', {scope: 'col'}, el('span', {class: 'hidden'}, 'Actions')))),
      el('tbody', {}, shown.map((instance) => row(instance)))));
}

function isMaintained(instance) {
  return Boolean(instance.metadata?.[REASON]?.startsWith(MAINTENANCE));
}

/** The status of an instance, as a badge. */
export function condition(instance) {
  return badge(isMaintained(instance) ? MAINTENANCE : instance.status);
}

/** Returns whether a local instance is held back by a maintenance of the 'member' or of the 'service'. Its reason does not tell. */
function scopeOf({member, id}) {
  const checks = member === pinned.name ? servicesFeed.value.local?.services.find((service) => service.id === id)?.checks : null;
  const has = (name) => checks?.some((check) => check.id === name);
  return has('_node_maintenance') ? 'member' : has(`_service_maintenance:${id}`) ? 'service' : null;
}

/** A failed member cannot announce a reason, so its instances would be critical without one. */
function reasonOf(instance) {
  const failed = !isPassing(instance) && store.members.some(({name, status}) => name === instance.member && status === 'failed');
  return instance.metadata?.[REASON]?.replace(/^maintenance:? /, '') ?? (failed && 'its member has failed');
}

function row(instance) {
  const own = instance.member === pinned.name;
  const scope = scopeOf(instance);
  const reason = reasonOf(instance);
  const control = {type: 'button', 'data-focus': instance.id, 'data-operation': MAINTENANCE};
  return el('tr', {}, el('th', {scope: 'row', class: 'name'}, memberLink(instance.member), own && el('span', {class: 'tag'}, 'this member')),
    el('td', {}, condition(instance), instance.stale && el('span', {class: 'tag'}, 'last known'),
      reason && el('span', {class: 'note'}, reason)),
    el('td', {class: 'address'}, address(`${instance.address}:${instance.port}`)),
    el('td', {}, instance.tags.join(', ')),
    el('td', {class: 'actions'}, own && can('clusterservices', 'POST') && (scope
      ? el('button', {...control, click: () => end(scope === 'service' ? instance.id : undefined)}, scope === 'service' ? 'End maintenance' : 'End member maintenance')
      : el('button', {...control, click: () => begin(instance)}, 'Maintenance\u2026'))));
}

/** Each member takes only its own services out of rotation. */
function begin({id}) {
  const {name} = pinned;
  const text = `Other members will stop calling ${id} on ${name} until you end the maintenance.`;
  operate({id: MAINTENANCE, activity: `Beginning the maintenance of ${id} on ${name}`,
    question: {title: 'Begin a maintenance?', text, action: 'Begin', field: 'Reason, which all members see'},
    send: (reason) => change({maintenance: true, id, reason}, `${id} on ${name} is in maintenance.`)});
}

/** Ends the maintenance of a service, or without an ID that of the whole member. */
function end(id) {
  const subject = id ? `${id} on ${pinned.name}` : pinned.name;
  const text = id ? `Other members may call ${subject} again.` : `Other members may call the services of ${subject} again, except those with a separate maintenance.`;
  operate({id: MAINTENANCE, activity: `Ending the maintenance of ${subject}`, question: {title: 'End the maintenance?', text, action: 'End maintenance'},
    send: () => change({maintenance: false, id}, `The maintenance of ${subject} has ended.`)});
}

function change(request, success) {
  return post('clusterservices', '', request).then(() => success).finally(() => servicesFeed.refresh());
}
