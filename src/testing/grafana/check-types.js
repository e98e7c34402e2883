// Checks the dashboards against the types of @grafana/schema: node check-types.js FOLDER
import {join} from 'node:path';

import ts from 'typescript';

import {readDashboards, report} from './dashboards.js';

const parts = readDashboards(process.argv[2]).flatMap(({file, settings, panels}) => [
  {where: file, type: 'Settings', value: settings},
  ...panels.map((panel) => ({where: `${file}, panel '${panel.title}'`, type: `Panels['${panel.type}']`, value: panel}))]);

// TypeScript reports unknown fields only in literals. Each part gets one line, so that a line number identifies it.
const source = [...parts.map(({type, value}) => `(${JSON.stringify(value)}) satisfies ${type};`),
  "import type {Panels, Settings} from './schema';"].join('\n');
const name = join(import.meta.dirname, 'parts.ts');

const options = {strict: true, noEmit: true, skipLibCheck: true, types: [], lib: ['lib.es2022.d.ts'],
  module: ts.ModuleKind.ESNext, moduleResolution: ts.ModuleResolutionKind.Bundler};
const host = ts.createCompilerHost(options);
host.readFile = (file) => file === name ? source : ts.sys.readFile(file);

report(ts.getPreEmitDiagnostics(ts.createProgram([name], options, host)).map(({file, start, messageText}) => {
  const part = file?.fileName === name ? parts[file.getLineAndCharacterOfPosition(start).line] : null;
  return `${part?.where ?? file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}`;
}));
