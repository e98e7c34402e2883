// Client for the actuator endpoints. All URLs are relative to this page, so that it works behind a reverse proxy.

const LIMIT_MILLIS = 30000;
const SETTINGS_MILLIS = 10000;
const ACCEPTED_TOKEN = 'membership-console.csrf-source';

const here = location.pathname.replace(/\/+$/, '');
let settings = {path: '', serf: true, endpoints: {}};
let base = '';

export class Refused extends Error {
}

/** Loads the list of accessible endpoints from the console endpoint. */
export async function connect() {
  settings = await read(await send(here, {}, SETTINGS_MILLIS));
  base = here.slice(0, here.length - settings.path.length);
  return settings;
}

export function speaksSerf() {
  return settings.serf;
}

/** Returns whether the page may call an endpoint. */
export function can(endpoint, method = 'GET') {
  return settings.endpoints[endpoint]?.methods.includes(method) ?? false;
}

/** Returns a text that changes whenever the page may do something else than before. */
export function permissions() {
  return JSON.stringify([settings.serf, settings.endpoints]);
}

/** Explains how to permit the operations of an endpoint. */
export function notPermitted(endpoint) {
  return `The endpoint ${endpoint} does not permit changes. management.endpoint.${endpoint}.access=unrestricted allows them.`;
}

/** Returns whether the application records an event history. */
export function hasHistory() {
  return speaksSerf() && can('cluster');
}

function address(endpoint, path = '', parameters = {}) {
  const query = new URLSearchParams(parameters);
  return `${base}${settings.endpoints[endpoint]?.path ?? endpoint}${path}${query.size ? `?${query}` : ''}`;
}

export function get(endpoint, path, parameters, options) {
  return request(address(endpoint, path, parameters), options ?? {});
}

/** Loads the parts of the overview that the console's own endpoint provides. */
export function overview() {
  return request(`${here}/overview`, {});
}

/** Opens the stream of the event history. */
export function history() {
  return new EventSource(`${here}/events`);
}

export function post(endpoint, path, body, limit) {
  return change(endpoint, address(endpoint, path), {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)}, limit);
}

export function remove(endpoint, path, parameters) {
  return change(endpoint, address(endpoint, path, parameters), {method: 'DELETE'});
}

/** An operation that is no longer permitted ends in a 405, or in a 404 if nothing else is mapped to its path. */
async function change(endpoint, url, options, limit) {
  const response = await write(url, options, limit);
  if ([404, 405].includes(response.status)) {
    await connect();
    if (!can(endpoint, options.method)) {
      throw new Refused(notPermitted(endpoint));
    }
  }
  return read(response);
}

/**
 * Sends a request with each form of the CSRF token until one is accepted. A rejected request never reaches the endpoint. With HTTP
 * Basic, it can end in a 401, which makes the browser forget the password, so the accepted form is tried first from then on.
 */
async function write(url, options, limit) {
  const [first, second] = await csrfTokens();
  const attempt = (headers) => send(url, {...options, headers: {...options.headers, ...headers}}, limit);
  const rejected = (response) => [401, 403].includes(response.status) || response.redirected;
  // X-Requested-With suppresses the login dialog, because no password helps with the wrong token.
  let response = await attempt({...first?.header, ...(second && {'X-Requested-With': 'XMLHttpRequest'})});
  if (second && rejected(response)) {
    // A stateless application replaces the token with each authenticated request.
    response = await attempt((await csrfTokens()).find(({source}) => source === second.source)?.header);
    if (!rejected(response)) {
      localStorage.setItem(ACCEPTED_TOKEN, second.source);
    }
  }
  return response;
}

/**
 * Returns the CSRF tokens to try. By default, Spring Security accepts only the masked token of a page, and with csrf.spa() only the
 * raw one of its cookie. The page is requested again because each login or new session replaces the token.
 */
async function csrfTokens() {
  const page = await (await send(`${here}/`, {headers: {Accept: 'text/html'}})).text();
  const meta = (name) => page.match(`<meta name="${name}" content="([^"]*)"`)?.[1];
  const cookie = decodeURIComponent(document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/)?.[1] ?? '');
  const tokens = Object.entries({cookie, page: meta('_csrf')}).filter(([, token]) => token)
    .map(([source, token]) => ({source, header: {[meta('_csrf_header') ?? 'X-XSRF-TOKEN']: token}}));
  return cookie && localStorage.getItem(ACCEPTED_TOKEN) === 'page' ? tokens.reverse() : tokens;
}

async function request(url, options) {
  return read(await send(url, options));
}

async function send(url, options, limit = LIMIT_MILLIS) {
  const headers = {Accept: 'application/json', ...options.headers};
  try {
    return await fetch(url, {cache: 'no-store', credentials: 'same-origin', signal: AbortSignal.timeout(limit), ...options, headers});
  } catch (error) {
    throw new Refused(error.name === 'TimeoutError' ? 'The application did not answer in time.' : 'The application does not answer.');
  }
}

async function read(response) {
  if (response.status === 204) {
    return null;
  }
  const isJson = (response.headers.get('Content-Type') || '').includes('json');
  const answer = isJson ? await response.json().catch(() => null) : null;
  if (response.ok && answer) {
    return answer;
  }
  throw new Refused(explain(response, answer));
}

function explain(response, answer) {
  if (answer?.error && answer.status === undefined) {
    return answer.error;
  }
  if (response.ok || response.status === 401) {
    return 'The application wants you to log in. Reload this page.';
  }
  if (response.status === 403) {
    return 'The application refused this request (403). You may lack a permission, or your session has ended: reload this page.';
  }
  return response.status === 404 ? 'This no longer exists.' : `The application answered with status ${response.status}.`;
}
