// The URL fragment holds the state of the page, as in #members/node-1?q=zone%3Deu-1&sort=-name. Any fragment is valid.

const listeners = new Set();

/** Returns the view, the open member or null, and the parameters. */
export function route() {
  const [, view, member, query] = /^#?([^/?]*)\/?([^?]*)\??(.*)$/.exec(location.hash);
  return {view: view || 'overview', member: decoded(member) || null, parameters: new URLSearchParams(query)};
}

/** A name that was typed into the address bar may not be encoded. */
function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function href({view, member, parameters}) {
  return `#${view}${member ? `/${encodeURIComponent(member.toWellFormed())}` : ''}${parameters.size ? `?${parameters}` : ''}`;
}

export function parameter(name) {
  return route().parameters.get(name) ?? '';
}

/** Returns a parameter if it has one of the allowed values, and otherwise the first of them. */
export function choice(name, allowed) {
  return allowed.includes(parameter(name)) ? parameter(name) : allowed[0];
}

/** Returns the URL of a member's details, or with null that of the list. It keeps the search, filter and order of an open list. */
export function memberHref(member) {
  const {view, parameters} = route();
  return href({view: 'members', member, parameters: view === 'members' ? parameters : new URLSearchParams()});
}

/** Sets a parameter, or removes it if the value is empty. Any change but that of the page returns to the first page. */
export function setParameter(name, value, {replace = false} = {}) {
  const next = route();
  next.parameters.delete('page');
  if (value) {
    next.parameters.set(name, value);
  } else {
    next.parameters.delete(name);
  }
  if (href(next) !== location.hash) {
    history[replace ? 'replaceState' : 'pushState'](null, '', href(next));
    listeners.forEach((listener) => listener());
  }
}

/** Calls a listener after each change of the URL. */
export function onNavigation(listener) {
  listeners.add(listener);
  addEventListener('hashchange', listener);
}
