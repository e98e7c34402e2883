// Combines Grafana's types into those of a dashboard file. To use another kind of panel, add it to Panels.
import type * as grafana from '@grafana/schema';
import type * as stat from '@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen';
import type * as table from '@grafana/schema/dist/esm/raw/composable/table/panelcfg/x/TablePanelCfg_types.gen';
import type * as timeseries from '@grafana/schema/dist/esm/raw/composable/timeseries/panelcfg/x/TimeSeriesPanelCfg_types.gen';

/** A type as it is stored: an enum is its value, and a field may be omitted because Grafana supplies the default. */
type Stored<T> = unknown extends T ? unknown : T extends string ? `${T}` : T extends object ? {[K in keyof T]?: Stored<T[K]>} : T;

/** Queries belong to the data source plugin, whose types these packages do not contain. */
type Query = Record<string, unknown>;

type Standard = Omit<grafana.FieldConfig, 'custom'>;

type Property<Config, Prefix extends string> = {[K in keyof Config & string]-?: {id: `${Prefix}${K}`; value: Config[K]}}[keyof Config & string];

type Panel<Options, Custom> = Stored<Omit<grafana.Panel, 'options' | 'fieldConfig' | 'targets'> & {
  options: Options;
  targets: Query[];
  fieldConfig: {
    defaults: Standard & {custom: Custom};
    overrides: {matcher: grafana.MatcherConfig; properties: (Property<Standard, ''> | Property<Custom, 'custom.'>)[]}[];
  };
}>;

export interface Panels {
  row: Stored<grafana.RowPanel>;
  stat: Panel<stat.Options, Record<string, never>>;
  table: Panel<table.Options, table.FieldConfig>;
  timeseries: Panel<timeseries.Options, timeseries.FieldConfig>;
}

export type Settings = Stored<grafana.Dashboard>;
