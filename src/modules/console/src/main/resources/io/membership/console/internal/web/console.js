import {can, connect, speaksSerf} from './api.js';
import * as diagnosis from './diagnosis.js';
import {duration, el, list} from './dom.js';
import {health} from './health.js';
import * as keys from './keys.js';
import * as map from './map.js';
import * as members from './members.js';
import * as messages from './messages.js';
import * as overview from './overview.js';
import * as services from './services.js';
import {onChange, pollingMillis, start, store} from './store.js';
import * as timeline from './timeline.js';

const VIEWS = {overview, members, map, timeline, services, messages, keys, diagnosis};

const main = document.getElementById('main');
let settings = null;
let current = null;

/** Shows the view named by the URL fragment, such as #members/node-1. */
function route() {
  const [id, name] = location.hash.slice(1).split('/', 2);
  const chosen = VIEWS[id] ? id : 'overview';
  const moved = current !== null && current !== chosen;
  current = chosen;
  showViews();
  const view = VIEWS[chosen];
  const missing = view.needs.filter((endpoint) => !can(endpoint));
  main.replaceChildren(el('h2', {class: 'hidden'}, view.title));
  if (missing.length) {
    main.append(explain(missing));
  } else {
    view.show(main, name === undefined ? undefined : decodeURIComponent(name));
  }
  if (moved) {
    main.focus({preventScroll: true});
    scrollTo(0, 0);
  }
}

function showViews() {
  const views = Object.entries(VIEWS).filter(([, view]) => (speaksSerf() || !view.serf) && (!view.optional || view.needs.every((endpoint) => can(endpoint))));
  list(document.getElementById('views'), views.map(([id, view]) => ({key: id, version: String(id === current),
    render: () => el('li', {}, el('a', {href: `#${id}`, 'aria-current': id === current && 'page'}, view.title))})));
  document.querySelector('.views [aria-current]').scrollIntoView({block: 'nearest', inline: 'nearest'});
}

/** Lists the properties that expose the endpoints a view requires. */
function explain(missing) {
  const lines = missing.map((endpoint) => `management.endpoint.${endpoint}.access=read-only`);
  return el('div', {class: 'card locked'},
    el('p', {}, `This view needs the endpoint ${missing.join(' and ')}. Add ${missing.join(',')} to management.endpoints.web.exposure.include, and allow access:`),
    el('pre', {tabindex: '0'}, lines.join('\n')));
}

function update() {
  const connection = document.getElementById('connection');
  const state = store.problem ? 'lost' : store.live ? 'live' : 'polling';
  const text = store.problem ? 'Disconnected' : store.live ? 'Live' : `Updated every ${duration(pollingMillis())}`;
  if (connection.textContent !== text) {
    connection.textContent = text;
  }
  connection.className = `connection ${state}`;
  document.body.classList.toggle('stale', Boolean(store.problem));
  const {level, title, reasons} = health();
  const pill = document.getElementById('health');
  if (pill.textContent !== title) {
    pill.textContent = title;
  }
  Object.assign(pill, {className: `badge ${level}`, title: reasons.join(' '), hidden: !can('cluster')});
  if (store.cluster) {
    document.getElementById('self').textContent = store.cluster.self.name;
    document.title = `${store.cluster.self.name} \u2013 cluster console`;
  }
  if (current && VIEWS[current].needs.every((endpoint) => can(endpoint))) {
    VIEWS[current].update();
  }
}

document.getElementById('skip').addEventListener('click', () => main.focus());
// A click anywhere in a row follows its link to a member, unless it selects text or hits another control.
main.addEventListener('click', ({target}) => {
  if (!target.closest('a, button, input, select') && getSelection().isCollapsed) {
    target.closest('tbody tr')?.querySelector('a.name')?.click();
  }
});
try {
  settings = await connect();
  onChange(update);
  addEventListener('hashchange', route);
  route();
  start();
} catch (error) {
  main.replaceChildren(el('p', {class: 'card locked', role: 'alert'}, error.message));
}
