import { isCollection, isMap, isScalar, visit, YAMLSeq, type Pair, type Scalar } from 'yaml';
import { isRecord } from '../../shared/basics/isRecord';
import { keepAsTyped } from '../../shared/files/yamlText';
import { wholeCluster } from '../../shared/files/clusterFields';
import { withFieldsRead } from '../../shared/files/fieldForms';
import { parseFile, type FileForm } from '../../shared/files/parseFile';
import { SCENARIO_SETTINGS, scenarioSchema, type Scenario } from '../../shared/scenario/scenario';

/** YAML keys whose values are kept as written, so that 1.10 and `true` stay strings. */
const TEXTS = ['name', 'about', 'say', 'question', 'choices', 'key', 'value'];

const SCENARIO: FileForm<Scenario> = {
  schema: scenarioSchema,
  empty: 'write its name, about and steps.',
  prepare: (document) => {
    visit(document, {
      Pair: (_, pair) => {
        keepTexts(pair);
        listAction(pair);
      },
    });
  },
  complete: (given) =>
    isRecord(given) ? { ...given, cluster: completeCluster(given['cluster'] ?? {}) } : given,
};

/** @throws LabError `bad-file` with one line per error, giving its line, column and the allowed values */
export function parseScenario(text: string, name: string): Scenario {
  return parseFile(text, name, SCENARIO);
}

function completeCluster(given: unknown): unknown {
  if (!isRecord(given)) return given;
  const { term, logs, ...settings } = given;
  const read = withFieldsRead(settings);
  return {
    ...(isRecord(read) ? wholeCluster(read, SCENARIO_SETTINGS) : {}),
    ...(term !== undefined && { term }),
    ...(logs !== undefined && { logs }),
  };
}

function keepTexts({ key, value }: Pair): void {
  if (!isScalar(key) || !TEXTS.includes(String(key.value))) return;
  if (isScalar(value)) keepText(value);
  else if (isCollection(value))
    visit(value, {
      Scalar: (place, scalar) => {
        if (place !== 'key') keepText(scalar);
      },
    });
}

/** Wraps a single `do` action in a list, so that scenario files can omit the list syntax. */
function listAction(pair: Pair): void {
  const { key, value } = pair;
  if (!isScalar(key) || key.value !== 'do' || !isMap(value)) return;
  const list = new YAMLSeq();
  list.items = [value];
  list.range = value.range ?? null;
  pair.value = list;
}

/** Keeps a YAML scalar as its source text, except for null (a key without a value). */
function keepText(scalar: Scalar): void {
  if (scalar.value !== null) keepAsTyped(scalar);
}
