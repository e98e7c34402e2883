import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';

/** Reads every dashboard of a folder. The panels include the rows and the panels inside collapsed rows. */
export function readDashboards(folder) {
  const files = readdirSync(folder, {recursive: true}).filter((file) => file.endsWith('.json')).sort();
  if (files.length === 0) {
    throw new Error(`There is no dashboard in ${folder}`);
  }
  return files.map((file) => {
    const {panels = [], ...settings} = JSON.parse(readFileSync(join(folder, file), 'utf8'));
    return {file, settings, panels: panels.flatMap(({panels: inner = [], ...panel}) => [panel, ...inner])};
  });
}

/** Prints the problems, and fails the process if there are any. */
export function report(problems) {
  problems.forEach((problem) => console.error(problem));
  process.exitCode = problems.length > 0 ? 1 : 0;
}
