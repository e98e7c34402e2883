// Client for the actuator endpoints. All URLs are relative to this page, so that it works behind a reverse proxy.

const LIMIT_MILLIS = 30000;

const here = location.pathname.replace(/\/+$/, '');
let settings = {path: '', serf: true, endpoints: {}};
let base = '';

export class Refused extends Error {
}

/** Loads the list of accessible endpoints from the console endpoint. */
export async function connect() {
  settings = await request(here, {});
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

/** Returns whether the application records an event history. */
export function hasHistory() {
  return speaksSerf() && can('cluster');
}

function address(endpoint, path = '', parameters = {}) {
  const query = new URLSearchParams(parameters);
  return `${base}${settings.endpoints[endpoint].path}${path}${query.size ? `?${query}` : ''}`;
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
  return write(address(endpoint, path), {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)}, limit);
}

export function remove(endpoint, path, parameters) {
  return write(address(endpoint, path, parameters), {method: 'DELETE'});
}

/** Sends a request with each form of the CSRF token until one is accepted. A rejected request never reaches the endpoint. */
async function write(url, options, limit) {
  let response;
  for (const token of await csrfHeaders()) {
    // With HTTP Basic, a rejected token ends in a 401. X-Requested-With keeps it from opening the browser's login dialog.
    response = await send(url, {...options, headers: {...options.headers, ...token, 'X-Requested-With': 'XMLHttpRequest'}}, limit);
    if (![401, 403].includes(response.status) && !response.redirected) {
      break;
    }
  }
  return read(response);
}

/**
 * Returns the CSRF headers to try. By default, Spring Security accepts only the masked token of a page, and with csrf.spa() only the
 * raw one of its cookie. The page is requested again because each login or new session replaces the token.
 */
async function csrfHeaders() {
  const page = await (await send(`${here}/`, {headers: {Accept: 'text/html'}})).text();
  const meta = (name) => page.match(`<meta name="${name}" content="([^"]*)"`)?.[1];
  const cookie = document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/)?.[1];
  const tokens = [...new Set([meta('_csrf'), cookie && decodeURIComponent(cookie)])].filter(Boolean);
  return tokens.length ? tokens.map((token) => ({[meta('_csrf_header') ?? 'X-XSRF-TOKEN']: token})) : [{}];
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
