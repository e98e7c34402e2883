// Checks the dashboards against the types of @grafana/schema: node check-types.js FOLDER
import {spawnSync} from 'node:child_process';
import {rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {readDashboards, report} from './dashboards.js';

const parts = readDashboards(process.argv[2]).flatMap(({file, settings, panels}) => [
  {where: file, type: 'Settings', value: settings},
  ...panels.map((panel) => ({where: `${file}, panel '${panel.title}'`, type: `Panels['${panel.type}']`, value: panel}))]);

// TypeScript reports unknown fields only in literals. Each part gets one line, so that a line number identifies it.
const source = join(import.meta.dirname, 'parts.ts');
writeFileSync(source, [...parts.map(({type, value}) => `(${JSON.stringify(value)}) satisfies ${type};`),
  "import type {Panels, Settings} from './schema';"].join('\n'));

const compiler = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '--strict', '--noEmit', '--skipLibCheck',
  '--lib', 'es2022', '--module', 'esnext', '--moduleResolution', 'bundler', '--pretty', 'false', 'parts.ts'],
{cwd: import.meta.dirname, encoding: 'utf8'});
rmSync(source);

const output = `${compiler.error ?? compiler.stdout + compiler.stderr}`;
report(compiler.status === 0 ? []
  : [output.replace(/^parts\.ts\((\d+),\d+\)/gm, (position, line) => parts[line - 1]?.where ?? position)]);
