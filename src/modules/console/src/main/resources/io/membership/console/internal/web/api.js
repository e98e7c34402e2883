// Client for the actuator endpoints. All URLs are relative to this page, so that it works behind a reverse proxy.

import {answering, heard, isRestarted, isSame, missed, pin, pinned, required, seek, senderOf, targets, timedOut} from './affinity.js';

const LIMIT_MILLIS = 30000;
const SETTINGS_MILLIS = 10000;

/** How long a read waits for one of several members, which may be a frozen one that the page does not even show. */
const ATTEMPT_MILLIS = 1500;
const MISDIRECTED = 421;
const REPEATED = 412;

/** Concurrent requests use separate connections, which a balancer may have given to different members. */
const PROBES = 4;
const ACCEPTED_TOKEN = 'membership-console.csrf-source';

const here = location.pathname.replace(/\/+$/, '');
let settings = {path: '', serf: true, endpoints: {}};
let base = '';

export class Refused extends Error {
}

/** An operation may or may not have reached its member. */
export class Unanswered extends Error {
  /** Pass the member if it did not respond. The page cannot rule out a balancer, because a frozen member never identifies itself. */
  constructor(reason, member) {
    const advice = member ? ` If this address is a load balancer, open the console at ${member.name}'s own address.` : '';
    super(`${reason} The operation may have been carried out, or may still be. Check before you repeat it.${advice}`);
  }
}

/**
 * Loads the list of accessible endpoints from the console endpoint, and pins the member that gave it. The request names no member,
 * because a browser can repeat a refused one unseen, and the page would never notice that others answer.
 */
export async function connect() {
  const response = await fetchFrom(required(), here, {limit: SETTINGS_MILLIS, anyRun: true});
  settings = await read(response);
  const probes = pinned ? 0 : PROBES;
  pin(senderOf(response));
  for (let probe = 0; probe < probes; probe++) {
    skipTurns(1);
  }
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

/** The patience is how long the endpoint normally takes at most, if it contacts other members. */
export function get(endpoint, path, parameters, patience) {
  return request(address(endpoint, path, parameters), patience);
}

/** Loads the parts of the overview that the console's own endpoint provides. */
export function overview() {
  return request(`${here}/overview`);
}

export function eventsAfter(id) {
  return request(`${here}/events?after=${id}`);
}

/** Opens the stream of the events after an ID, and returns its body. */
export async function openStream(id, signal) {
  const response = await fetchFrom(pinned, `${here}/events`, {signal, headers: {Accept: 'text/event-stream', 'Last-Event-ID': id}});
  if (!response.ok || !senderOf(response)) {
    throw new Refused(explain(response));
  }
  return response.body;
}

export function post(endpoint, path, body, limit) {
  return change(endpoint, address(endpoint, path), {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)}, limit);
}

export function remove(endpoint, path, parameters) {
  return change(endpoint, address(endpoint, path, parameters), {method: 'DELETE'});
}

/**
 * An operation that is no longer permitted ends in a 405, or in a 404 if nothing else is mapped to its path.
 * A browser or a proxy can resend a request unseen if its connection closes, so the member gets an ID to recognize it by.
 */
async function change(endpoint, url, options, limit) {
  const member = pinned;
  const response = await deliver(member, `${naming(member, url)}&requestId=${crypto.getRandomValues(new BigUint64Array(1))}`, {...options, limit});
  if ([404, 405].includes(response.status) && member === pinned) {
    settings = await request(here);
    if (!can(endpoint, options.method)) {
      throw new Refused(notPermitted(endpoint));
    }
  }
  if (isRejected(response) || (isClientError(response) && response.status !== REPEATED)) {
    return read(response);
  }
  if (senderOf(response)?.name !== member.name) {
    throw new Unanswered(`The response, with status ${response.status}, did not come from ${member.name}.`, member);
  }
  return read(response).catch((error) => {
    throw new Unanswered(response.ok ? 'The response was incomplete.' : error.message);
  });
}

/** Sends an operation until it reaches its member. It is only repeated after a response that proves that nothing was done. */
async function deliver(member, url, options) {
  let rejection = null;
  const response = await seek(async (round) => {
    // Fetching a token and sending the operation could take turns with a strict rotation forever.
    await skipTurns(round > 0 ? randomBelow(2) : 0);
    let tokens = await csrfTokens();
    // Without a cookie, the token belongs to a session, which only one member knows and any other replaces.
    const inSession = tokens.length === 1 && tokens[0].source === 'page';
    const several = answering() > 1;
    if (inSession && several) {
      tokens = await csrfTokens(member);
      await skipTurns(round % 2 === 0 ? answering() - 1 : randomBelow(answering()));
    }
    const result = await write(member, url, options, tokens, inSession && several);
    if (tokens.length > 0 && isRejected(result)) {
      // Another member may have rejected or replaced the token, even one that the page has not met yet.
      await skipTurns(several ? 0 : 2);
      rejection = result;
      return answering() === 1 && result;
    }
    const sender = senderOf(result);
    return !(result.status === MISDIRECTED || (sender && sender.name !== member.name && isClientError(result))) && result;
  }, LIMIT_MILLIS) ?? rejection;
  if (!response) {
    // The member may have died after it got the request, which the browser then resent to another.
    throw new Unanswered(`${member.name} has not answered, and other members have done nothing.`, member);
  }
  return response;
}

/**
 * Sends a request with each form of the CSRF token until one is accepted. A rejected request never reaches the endpoint. With HTTP
 * Basic, it can end in a 401, which makes the browser forget the password, so the accepted form is tried first from then on.
 */
async function write(member, url, options, [first, second], expectRejection) {
  const attempt = (headers) => send(url, {...options, headers: {...options.headers, ...headers}}).catch((error) => {
    throw new Unanswered(error.message, member);
  });
  // X-Requested-With suppresses the login dialog, because no password helps with the wrong token.
  let response = await attempt({...first?.header, ...((second || expectRejection) && {'X-Requested-With': 'XMLHttpRequest'})});
  if (second && isRejected(response)) {
    // A stateless application replaces the token with each authenticated request.
    response = await attempt((await csrfTokens()).find(({source}) => source === second.source)?.header);
    if (!isRejected(response)) {
      localStorage.setItem(ACCEPTED_TOKEN, second.source);
    }
  }
  return response;
}

/** Returns whether a request was stopped before it reached a member's endpoint. */
function isRejected(response) {
  return !senderOf(response) && ([401, 403].includes(response.status) || response.redirected);
}

function isClientError({status}) {
  return status >= 400 && status < 500;
}

/**
 * Returns the CSRF tokens to try. By default, Spring Security accepts only the masked token of a page, and with csrf.spa() only the
 * raw one of its cookie. The page is requested again because each login or new session replaces the token.
 * It comes from the given member, or otherwise from any.
 */
async function csrfTokens(member = null) {
  const page = await (await fetchFrom(member, `${here}/`, {headers: {Accept: 'text/html'}})).text();
  const meta = (name) => page.match(`<meta name="${name}" content="([^"]*)"`)?.[1];
  const cookie = decodeURIComponent(document.cookie.match(/(?:^|; )XSRF-TOKEN=([^;]+)/)?.[1] ?? '');
  const tokens = Object.entries({cookie, page: meta('_csrf')}).filter(([, token]) => token)
    .map(([source, token]) => ({source, header: {[meta('_csrf_header') ?? 'X-XSRF-TOKEN']: token}}));
  return cookie && localStorage.getItem(ACCEPTED_TOKEN) === 'page' ? tokens.reverse() : tokens;
}

async function request(url, patience) {
  return read(await fetchFrom(pinned, naming(pinned, url), {patience}));
}

function naming(member, url) {
  return `${url}${url.includes('?') ? '&' : '?'}member=${encodeURIComponent(member.name)}`;
}

/**
 * Repeats a read until a run of a member answers it, or with null any member. A response that concerns all members,
 * such as a demand to log in, is returned too. A failure is repeated, because a balancer can still list a member that is gone.
 */
async function fetchFrom(member, url, {anyRun = false, patience = ATTEMPT_MILLIS, limit = LIMIT_MILLIS, ...options}) {
  const begunAt = Date.now();
  let problem = null;
  let failures = 0;
  const response = await seek(async () => {
    const wait = targets() > 1 ? patience * (1 + failures / 4) : limit;
    const result = await send(url, {...options, limit}, wait).catch((error) => error);
    if (result instanceof Refused) {
      options.signal?.throwIfAborted();
      problem = result.message;
      failures++;
      return null;
    }
    const sender = senderOf(result);
    if (sender ? !member || isSame(sender, member) || (anyRun && isRestarted(sender)) : isRejected(result) || isClientError(result)) {
      return result;
    }
    result.body?.cancel();
    if (!sender) {
      problem = result.ok ? 'The response lacks the header Membership-Member.' : explain(result);
    } else if (isRestarted(sender)) {
      throw new Refused(`${sender.name} has restarted.`);
    } else if (result.status !== MISDIRECTED) {
      // Only a refusal closes the connection, which a balancer of connections would keep using.
      await skipTurns(randomBelow(2), naming(member, here));
    }
    return null;
  }, limit);
  if (response) {
    return response;
  }
  throw new Refused(member && member === pinned && missed(begunAt) ? `Other members answer, but ${member.name} does not.` : problem ?? 'The application does not answer.');
}

/** Sends requests without an effect, so that a load balancer turns to other members. */
async function skipTurns(turns, url = here) {
  for (let turn = 0; turn < turns; turn++) {
    await send(url, {limit: ATTEMPT_MILLIS}).then((response) => response.text()).catch(() => {});
  }
}

function randomBelow(bound) {
  return Math.floor(Math.random() * bound);
}

/** The limit applies to the whole response unless there is a signal, and the patience to its beginning. */
async function send(url, {limit = LIMIT_MILLIS, signal = AbortSignal.timeout(limit), headers, ...options}, patience = limit) {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(new DOMException('No response', 'TimeoutError')), patience);
  try {
    const response = await fetch(url, {cache: 'no-store', credentials: 'same-origin', ...options,
      signal: AbortSignal.any([signal, silence.signal]), headers: {Accept: 'application/json', ...headers}});
    heard(senderOf(response));
    return response;
  } catch (error) {
    if (error.name === 'TimeoutError') {
      timedOut();
      throw new Refused('The application did not answer in time.');
    }
    throw new Refused('The application does not answer.');
  } finally {
    clearTimeout(timer);
  }
}

async function read(response) {
  if (response.status === 204) {
    return null;
  }
  const isJson = (response.headers.get('Content-Type') || '').includes('json');
  const answer = isJson ? await response.json().catch(() => null) : null;
  if (response.ok && answer && senderOf(response)) {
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
