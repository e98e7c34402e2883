// Runs the transformations of the dashboards with @grafana/data, and prints the resulting tables as JSON, by file and title:
// node check-transformations.js FOLDER PROMETHEUS_URL [UNIX_TIME]
import {createRequire} from 'node:module';

import {readDashboards, report} from './dashboards.js';

// The package's ES module build works only with a bundler.
const grafana = createRequire(import.meta.url)('@grafana/data');
// transformDataFrame reads a property of the browser's window.
globalThis.window = {};
grafana.standardTransformersRegistry.setInit(() => [...new Set(Object.values(grafana.standardTransformers))]
  .map((transformer) => ({id: transformer.id, name: transformer.name, transformation: async () => transformer})));

const [folder, prometheus, time = Date.now() / 1000] = process.argv.slice(2);

/** Runs a query with all variables set to "All", and shapes its result as the "Table" format of the Prometheus data source does. */
async function query({expr, refId, format, instant}, alone) {
  if (format !== 'table' || !instant) {
    throw new Error(`only instant queries in the table format can be checked, and query ${refId} is not one`);
  }
  const filled = expr.replace(/\$__(rate_interval|interval|range)\b/g, '4m').replace(/\$[a-z]\w*/g, '.*');
  const answer = await (await fetch(`${prometheus}/api/v1/query?${new URLSearchParams({query: filled, time})}`)).json();
  const series = answer.data?.result ?? [];
  if (series.length === 0) {
    throw new Error(`query ${refId} has no result: ${answer.error ?? filled}`);
  }
  const labels = [...new Set(series.flatMap(({metric}) => Object.keys(metric)))].sort();
  return grafana.createDataFrame({refId, fields: [
    {name: 'Time', type: 'time', values: series.map(({value}) => value[0] * 1000)},
    ...labels.map((name) => ({name, type: 'string', values: series.map(({metric}) => metric[name] ?? '')})),
    {name: alone ? 'Value' : `Value #${refId}`, type: 'number', values: series.map(({value}) => Number(value[1]))}]});
}

function columns(frames) {
  return frames.flatMap((frame) => frame.fields.map((field) => grafana.getFieldDisplayName(field, frame, frames)));
}

/** Grafana silently ignores a column name that does not exist. */
function requireColumns(names, frames, user) {
  const missing = names.find((name) => !columns(frames).includes(name));
  if (missing !== undefined) {
    throw new Error(`${user} refers to the column '${missing}', but there are only ${columns(frames).join(', ')}`);
  }
}

async function table({targets, transformations, fieldConfig}) {
  let frames = await Promise.all(targets.map((target) => query(target, targets.length === 1)));
  for (const transformation of transformations) {
    const {id, options} = transformation;
    if (!grafana.standardTransformersRegistry.getIfExists(id)) {
      throw new Error(`@grafana/data has no transformation '${id}'`);
    }
    requireColumns(Object.keys({...options.excludeByName, ...options.indexByName, ...options.renameByName}), frames, `'${id}'`);
    await grafana.transformDataFrame([transformation], frames).forEach((result) => frames = result);
  }
  if (frames.length !== 1) {
    throw new Error(`the result is ${frames.length} tables instead of one`);
  }
  const matchers = (fieldConfig?.overrides ?? []).map(({matcher}) => matcher);
  requireColumns(matchers.filter(({id}) => id === 'byName').map(({options}) => options), frames, 'an override');
  return Object.fromEntries(columns(frames).map((name, index) => [name, frames[0].fields[index].values]));
}

const tables = {};
const problems = [];
for (const {file, panels} of readDashboards(folder)) {
  tables[file] = {};
  for (const panel of panels.filter(({transformations}) => transformations?.length)) {
    try {
      tables[file][panel.title] = await table(panel);
    } catch (error) {
      problems.push(`${file}, panel '${panel.title}': ${error.message}`);
    }
  }
}
console.log(JSON.stringify(tables));
report(problems);
