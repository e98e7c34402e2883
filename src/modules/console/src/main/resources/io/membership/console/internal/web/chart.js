import {el, svg} from './dom.js';

const HEIGHT = 170;
const [LEFT, RIGHT, TOP, BOTTOM] = [46, 6, 10, 24];
const MINUTES = [2, 5, 10, 20, 30, 60];

/** Draws the numbers of alive and failed members as stacked steps. Each sample holds until the next one. */
export function chart(samples, now, width) {
  const minutes = MINUTES.find((it) => it * 60 >= now - samples[0].second) ?? MINUTES.at(-1);
  const most = Math.max(1, ...samples.map(({alive, failed}) => alive + failed));
  const magnitude = 10 ** Math.floor(Math.log10(most / 2));
  const step = Math.max(1, [1, 2, 5, 10].map((it) => it * magnitude).find((it) => it * 4 >= most));
  const top = Math.ceil(most / step) * step;
  const x = (second) => (LEFT + (width - LEFT - RIGHT) * Math.max(0, 1 - (now - second) / (minutes * 60))).toFixed(1);
  const y = (value) => (HEIGHT - BOTTOM - (HEIGHT - BOTTOM - TOP) * value / top).toFixed(1);
  const steps = (value) => samples.flatMap((sample, index) => [sample.second, samples[index + 1]?.second ?? now].map((second) => `${x(second)},${y(value(sample))}`));
  const alive = steps((sample) => sample.alive);
  const area = (kind, upper, lower) => svg('polygon', {class: kind, points: [...upper, ...[...lower].reverse()].join(' ')});
  const ago = (value, anchor) => svg('text', {x: x(now - value * 60), y: HEIGHT - 4, 'text-anchor': anchor}, value ? `${value} min ago` : 'now');
  const least = Math.min(...samples.map((sample) => sample.alive));
  return el('div', {class: 'trend'}, svg('svg', {viewBox: `0 0 ${width} ${HEIGHT}`, role: 'img',
    'aria-label': `In the last ${minutes} minutes, between ${least} and ${Math.max(...samples.map((sample) => sample.alive))} members were alive`},
    Array.from({length: top / step + 1}, (_, index) => svg('g', {}, svg('line', {x1: LEFT, x2: width - RIGHT, y1: y(index * step), y2: y(index * step)}),
      svg('text', {x: LEFT - 8, y: y(index * step), dy: 4, 'text-anchor': 'end'}, index * step))),
    area('alive', alive, steps(() => 0)), area('failed', steps((sample) => sample.alive + sample.failed), alive),
    svg('polyline', {points: alive.join(' ')}), ago(minutes, 'start'), minutes % 2 === 0 && ago(minutes / 2, 'middle'), ago(0, 'end')));
}
