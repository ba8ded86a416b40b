import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { withMockEtcd } from './mockEtcd.mjs';
import { inputsOf } from './sets.mjs';
import { keysOf, leavesOf, namesIn, rowsOf, shapesOfFiles } from './shapes.mjs';

/**
 * @typedef {import('./lab.mjs').Lab} Lab
 * @typedef {import('./sets.mjs').Call} Call
 * @typedef {import('./sets.mjs').Output} Output
 * @typedef {import('./sets.mjs').ReleasedSet} ReleasedSet
 */

/**
 * What this build says about a set, in the form of `expected.json`. Checks the exit code of each call on the way.
 *
 * @param {Lab} lab
 * @param {ReleasedSet} set
 * @param {import('./findings.mjs').Findings} findings
 * @returns {Promise<Omit<import('./sets.mjs').Expected, 'flags'>>}
 */
export async function observe(lab, set, findings) {
  const folder = await lab.copyOf(set);
  const runs = await listed(lab, folder, 'runs');
  const sweeps = await listed(lab, folder, 'sweeps');
  const schemaText = await lab.once('schema', () => lab.output(['schema'], folder));
  const schema = [...new Set(namesIn(JSON.parse(schemaText)))].sort();
  /** @type {Record<string, Output>} */
  const calls = {};
  await withMockEtcd((etcd) =>
    findings.attemptEach(Object.keys(set.calls), async (name) => {
      const call = /** @type {Call} */ (set.calls[name]);
      // `values` and `files` choose what is compared, and do not change the run.
      const key = [{ ...call, values: undefined, files: undefined }, inputsOf(set, call)];
      const { hasEnded, cwd, out, ending } = await lab.once(key, () => runCall(lab, set, call, etcd));
      findings.check(hasEnded, `calls.${name}`, ending);
      if (hasEnded && hasOutput(call)) calls[name] = await outputOf(call, cwd, out);
    }),
  );
  return { runs, sweeps, schema, calls };
}

/** The stored runs or sweeps, by id. @param {Lab} lab @param {string} folder @param {'runs' | 'sweeps'} command */
export async function listed(lab, folder, command) {
  const out = await lab.output([command, '--json'], folder);
  const results = z.array(z.record(z.string(), z.unknown())).parse(JSON.parse(out));
  const id = command === 'runs' ? 'runId' : 'sweepId';
  return Object.fromEntries(results.map((result) => [String(result[id]), result]));
}

/** @param {Call} call */
function hasOutput({ args, table }) {
  return table !== undefined || args.includes('--json');
}

/** @param {Lab} lab @param {ReleasedSet} set @param {Call} call @param {string} etcd the mock's address */
async function runCall(lab, set, call, etcd) {
  const cwd = await lab.copyOf(set);
  const { exit = 0, says = '', againWithout = '' } = call;
  if (call.without !== undefined) await rm(join(cwd, call.without));
  await mkdir(join(cwd, 'new'));
  const filled = (/** @type {string} */ word) => (word === 'MOCK_ETCD' ? etcd : word);
  const env = Object.fromEntries(Object.entries(call.env ?? {}).map(([name, word]) => [name, filled(word)]));
  const run = () => lab.run(call.args.map(filled), { cwd, runs: 'new/runs', env });
  const codes = [exit].flat();
  const first = await run();
  // A call that depends on real time gets a second try, because the machine may have stalled.
  const isRepeated = call.byChance && !(codes.includes(first.code) && first.out.includes(againWithout));
  const { code, out, err, ending } = isRepeated ? await run() : first;
  return { hasEnded: codes.includes(code) && err.includes(says), cwd, out, ending };
}

/** @param {Call} call @param {string} cwd @param {string} out standard output @returns {Promise<Output>} */
async function outputOf({ table, values, files }, cwd, out) {
  const printed = table === undefined ? JSON.parse(out) : rowsOf(await readFile(join(cwd, table), 'utf8'));
  const kept =
    values === undefined ? [] : leavesOf(printed).filter(([path]) => new RegExp(values).test(path));
  return {
    keys: keysOf(printed),
    values: Object.fromEntries(kept),
    files: files ? shapesOfFiles(join(cwd, 'new')) : {},
  };
}
