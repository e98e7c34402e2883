import {get} from './api.js';
import {badge, el, milliseconds, pager, svg} from './dom.js';
import {Feed} from './freshness.js';
import {worstFirst} from './members.js';
import {memberHref} from './route.js';
import {PACE, paced, store} from './store.js';

export const title = 'Map';
export const needs = ['cluster'];
export const serf = true;

const LARGEST_RADIUS = 270;
const SMALLEST_RADIUS = 90;
const MARGIN = 40;
const LABELS = 110;
const LABELLED = 40;
const STEPS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000];
const ASK_MILLIS = 10000;

let parts = null;

/** Coordinates change slowly, and most requests do not need them. */
const coordinatesFeed = new Feed({wanted: () => parts?.picture.isConnected, isDue: (waited) => waited >= paced(ASK_MILLIS, PACE.unchanged),
  load: async () => new Map((await get('cluster', '', {coordinates: true})).members.map((member) => [member.name, member.coordinate]))});
export const feeds = [coordinatesFeed];

export function show(root) {
  parts = {picture: el('div', {class: 'map'}), legend: el('p', {class: 'quiet'}), pages: pager()};
  root.append(el('div', {class: 'card chart'}, parts.pages.node, parts.picture, parts.legend));
  coordinatesFeed.refresh();
}

export function update() {
  const self = store.members.find((member) => member.isSelf);
  const page = parts.pages.page(store.members.filter((member) => !member.isSelf && member.status !== 'left').sort(worstFirst));
  const others = directions(page, coordinatesFeed.value?.get(self?.name));
  const known = others.filter((member) => typeof member.rttMillis === 'number');
  const longest = Math.max(STEPS[0], ...known.map((member) => member.rttMillis));
  const edge = STEPS.find((step) => step >= longest) ?? longest;
  const width = parts.picture.clientWidth;
  const edgeRadius = Math.max(SMALLEST_RADIUS, Math.min(LARGEST_RADIUS, (width - LABELS) / 2));
  const distance = (millis) => edgeRadius * Math.sqrt(Math.min(1, millis / edge));
  const rings = STEPS.filter((step) => step <= edge).slice(-3);
  const labelled = others.length <= LABELLED;
  const dots = others.map((member, index) => {
    const angle = 2 * Math.PI * (index + 0.5) / others.length - Math.PI / 2;
    const radius = typeof member.rttMillis === 'number' ? Math.max(18, distance(member.rttMillis)) : edgeRadius + 18;
    const [x, y] = [radius * Math.cos(angle), radius * Math.sin(angle)];
    return svg('g', {class: `dot ${member.status}`, transform: `translate(${x.toFixed(1)} ${y.toFixed(1)})`,
      click: () => { location.hash = memberHref(member.name); }},
      svg('title', {}, `${member.name}: ${member.status}, ${milliseconds(member.rttMillis) || 'round trip unknown'}`),
      member.status === 'failed' ? svg('rect', {x: -5, y: -5, width: 10, height: 10, transform: 'rotate(45)'}) : svg('circle', {r: labelled ? 6 : 4.5}),
      labelled && svg('text', {x: x < -1 ? -11 : 11, y: 4, 'text-anchor': x < -1 ? 'end' : 'start'}, shortened(member.name)));
  });
  parts.picture.replaceChildren(svg('svg', {viewBox: `${-width / 2} ${-edgeRadius - MARGIN} ${width} ${2 * (edgeRadius + MARGIN)}`, role: 'img',
    'aria-label': `Round trips from ${self?.name ?? 'here'} to ${others.length} members, at most ${milliseconds(longest)}`},
    rings.map((step) => svg('g', {class: 'ring'}, svg('circle', {r: distance(step)}), svg('text', {y: -distance(step) - 5, 'text-anchor': 'middle'}, milliseconds(step)))),
    dots, svg('g', {class: 'dot self'}, svg('circle', {r: 8}), svg('text', {y: 24, 'text-anchor': 'middle'}, shortened(self?.name ?? '')))));
  parts.legend.replaceChildren('The distance from the center is the estimated round trip from this member. Members beside each other are near each other in the network. ',
    ...['alive', 'suspect', 'failed'].filter((state) => others.some((member) => member.status === state)).flatMap((state) => [badge(state), ' ']));
}

/** Sorts members by their direction as seen from this one, in the two dimensions in which they differ most. */
function directions(members, origin) {
  const vectors = members.map((member) => {
    const vector = coordinatesFeed.value?.get(member.name);
    return vector && origin ? vector.map((value, index) => value - origin[index]) : null;
  });
  const dimensions = (origin ?? []).map((_, index) => [index, vectors.reduce((sum, vector) => sum + (vector ? vector[index] ** 2 : 0), 0)])
    .sort((one, other) => other[1] - one[1]).map(([index]) => index);
  const angle = (vector) => vector ? Math.atan2(vector[dimensions[1]] ?? 0, vector[dimensions[0]] ?? 0) : Math.PI;
  return members.map((member, index) => ({member, angle: angle(vectors[index])}))
    .sort((one, other) => one.angle - other.angle || (one.member.name < other.member.name ? -1 : 1)).map(({member}) => member);
}

/** Keeps the end, because the names of replicas differ only there: in the suffix of the pod or host, or in the port. */
function shortened(name) {
  return name.length > 18 ? `${name.slice(0, 7)}\u2026${name.slice(-10)}` : name;
}
