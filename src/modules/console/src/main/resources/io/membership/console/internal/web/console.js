import {balancing, pinned} from './affinity.js';
import {can, permissions, speaksSerf} from './api.js';
import * as diagnosis from './diagnosis.js';
import {duration, el, list, readable, setText} from './dom.js';
import {focusOn, keepingFocus} from './focus.js';
import {contact, onChange, staleness, watch} from './freshness.js';
import {health} from './health.js';
import {isLive} from './history.js';
import * as keys from './keys.js';
import * as map from './map.js';
import * as members from './members.js';
import * as messages from './messages.js';
import {showSending} from './operations.js';
import * as overview from './overview.js';
import {onNavigation, route} from './route.js';
import {keepingSelection} from './selection.js';
import * as services from './services.js';
import {clusterFeed, pollingMillis, store} from './store.js';
import * as timeline from './timeline.js';

const VIEWS = new Map(Object.entries({overview, members, map, timeline, services, messages, keys, diagnosis}));
const AGE_MILLIS = 1000;
const LONGEST_CLICK_MILLIS = 2000;
const RELEASE_MILLIS = 50;

const main = document.getElementById('main');

/** The ID of the view on the page, the permissions that it was built for, and its module unless it is unavailable. */
let current = null;

/** Since when a click has delayed the update of the view, or zero, and the timer that tries again. */
let delayedSince = 0;
let retry = 0;

function draw() {
  keepingSelection(() => keepingFocus(() => {
    if (contact.startedAt && (current?.id !== route().view || current.permissions !== permissions())) {
      open(route().view);
    }
    showHeader();
    showAffinity();
    showFreshness();
    updateView();
    showSending(main);
  }));
}

/** Waits for the end of a click, which the browser drops if the pressed element is replaced. */
function updateView() {
  clearTimeout(retry);
  delayedSince = main.querySelector(':active') ? delayedSince || Date.now() : 0;
  if (delayedSince && Math.abs(Date.now() - delayedSince) < LONGEST_CLICK_MILLIS) {
    retry = setTimeout(draw, RELEASE_MILLIS);
  } else {
    current?.view?.update();
  }
}

function open(id) {
  const moved = current !== null && current.id !== id;
  const view = VIEWS.get(id);
  const explanation = explainUnavailable(view);
  current = {id, permissions: permissions(), view: explanation ? null : view};
  showViews();
  main.replaceChildren(el('h2', {class: 'hidden'}, view?.title ?? 'Unknown view'));
  if (explanation) {
    main.append(el('div', {class: 'card locked'}, explanation));
  } else {
    view.show(main);
  }
  if (moved) {
    focusOn(main);
    scrollTo(0, 0);
  }
}

function showViews() {
  const views = [...VIEWS].filter(([, view]) => (speaksSerf() || !view.serf) && (!view.module || view.needs.every((endpoint) => can(endpoint))));
  list(document.getElementById('views'), views.map(([id, view]) => ({key: id, version: String(id === current.id),
    render: () => el('li', {}, el('a', {href: `#${id}`, 'aria-current': id === current.id && 'page'}, view.title))})));
  document.querySelector('.views [aria-current]')?.scrollIntoView({block: 'nearest', inline: 'nearest'});
}

/** Returns the paragraphs that explain why a view cannot be shown, or null if it can. */
function explainUnavailable(view) {
  if (!view) {
    return el('p', {}, 'The console has no such view. ', el('a', {href: '#overview'}, 'Go to the overview'), '.');
  }
  if (view.serf && !speaksSerf()) {
    return el('p', {}, 'This view needs membership.protocol=serf, and this member uses the memberlist protocol.');
  }
  const missing = view.needs.filter((endpoint) => !can(endpoint));
  return missing.length === 0 ? null : [
    el('p', {}, `This view needs ${view.module ? `${view.module} and ` : ''}the endpoint ${missing.join(' and ')}. `,
      `Add ${missing.join(',')} to management.endpoints.web.exposure.include, and allow access:`),
    el('pre', {tabindex: '0'}, missing.map((endpoint) => `management.endpoint.${endpoint}.access=read-only`).join('\n'))];
}

function showHeader() {
  const {level, title, reasons} = health();
  const pill = document.getElementById('health');
  setText(pill, title);
  Object.assign(pill, {className: `badge ${level}`, title: readable(reasons.join(' ')), hidden: !can('cluster')});
  const name = store.cluster?.self.name ?? (can('cluster') ? null : pinned?.name);
  setText(document.getElementById('self'), name ?? 'Cluster');
  document.title = name ? `${readable(name)} \u2013 cluster console` : 'Cluster console';
}

function showAffinity() {
  const {several, movedFrom} = balancing;
  const text = [movedFrom && `${movedFrom} stopped answering at this address, so this page has moved to ${pinned.name}.`,
    several && `Several members answer at this address. This page shows the view of ${pinned.name}, and only that member gets its operations.`].filter(Boolean).join(' ');
  const banner = document.getElementById('affinity');
  banner.hidden = !text;
  setText(banner, text);
}

function showFreshness() {
  const feeds = [...current?.view?.feeds ?? [], ...(can('cluster') ? [clusterFeed] : [])];
  const stale = staleness(feeds);
  const outdated = feeds.some((feed) => feed.outdated);
  const [state, text] = stale ? ['lost', contact.problem ? 'Disconnected' : 'Out of date'] : outdated ? ['polling', 'Updating']
    : isLive() ? ['live', 'Live'] : ['polling', `Updated every ${duration(pollingMillis())}`];
  const connection = document.getElementById('connection');
  setText(connection, text);
  connection.className = `connection ${state}`;
  document.body.classList.toggle('stale', Boolean(stale) || outdated);
  const banner = document.getElementById('freshness');
  banner.hidden = !stale;
  setText(banner, stale ? describe(stale) : '');
}

function describe({problem, millis}) {
  return millis === null ? problem : `${problem} This page shows what ${store.cluster?.self.name ?? 'it'} reported ${duration(millis)} ago.`;
}

document.getElementById('skip').addEventListener('click', () => main.focus());
// A click anywhere in a row follows its link to a member, unless it selects text or hits another control.
main.addEventListener('click', ({target}) => {
  if (!target.closest('a, button, input, select') && getSelection().isCollapsed) {
    target.closest('tbody tr')?.querySelector('a.name')?.click();
  }
});
onChange(draw);
onNavigation(draw);
setInterval(showFreshness, AGE_MILLIS);
watch();
