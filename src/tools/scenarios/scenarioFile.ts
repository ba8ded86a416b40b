import { isCollection, isMap, isScalar, visit, YAMLSeq, type Pair, type Scalar } from 'yaml';
import { isRecord } from '../../shared/basics/isRecord';
import { keepAsTyped } from '../../shared/files/yamlText';
import { wholeCluster } from '../../shared/files/clusterFields';
import { withFieldsRead } from '../../shared/files/fieldForms';
import { parseFile, type FileForm } from '../../shared/files/parseFile';
import { SCENARIO_SETTINGS, scenarioSchema, type Scenario } from '../../shared/scenario/scenario';

/** Fields of text: 1.10 and `true` are values like any other. */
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

/** @throws LabError `bad-file`: one line for each thing wrong, with its line and column and what is allowed */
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

/** A single action need not be in a list. */
function listAction(pair: Pair): void {
  const { key, value } = pair;
  if (!isScalar(key) || key.value !== 'do' || !isMap(value)) return;
  const list = new YAMLSeq();
  list.items = [value];
  list.range = value.range ?? null;
  pair.value = list;
}

/** Null stays: a key without a value. */
function keepText(scalar: Scalar): void {
  if (scalar.value !== null) keepAsTyped(scalar);
}
