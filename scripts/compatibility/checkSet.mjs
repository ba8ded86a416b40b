import { readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { say } from '../lib/project.mjs';
import { checkOutput, checkValues, withFourthDecimals } from './compare.mjs';
import { Findings, readCorrections } from './findings.mjs';
import { withLab } from './lab.mjs';
import { observe } from './observe.mjs';
import { expectedOf, experimentsIn, settingsOf } from './sets.mjs';
import { flagsOf, wordsOf } from './shapes.mjs';
import { asWindow } from './window.mjs';

/**
 * @typedef {import('./sets.mjs').Expected} Expected
 * @typedef {import('./sets.mjs').ReleasedSet} ReleasedSet
 * @typedef {{ lab: import('./lab.mjs').Lab, set: ReleasedSet, expected: Expected, findings: Findings }} Context
 */

/** The runs of one set have the same columns, so importing a few suffices. */
const MOST_IMPORTS = 6;
const NO_PROGRAM = 'no-such-program';

/** Checks the build in `out` against sets, on copies of them. @param {readonly ReleasedSet[]} sets */
export function checkSets(sets) {
  const findings = new Findings(readCorrections());
  const recorded = sets.map((set) => ({ set, expected: expectedOf(set) }));
  return withLab(async (lab) => {
    for (const { set, expected } of recorded) {
      say(`Checking ${set.name} (${set.version})…`);
      findings.prefix = `${set.name}: `;
      for (const [name, check] of Object.entries(CHECKS))
        await findings.attempt(name, () => check({ lab, set, expected, findings }));
    }
    return findings;
  });
}

const CHECKS = {
  results: checkResults,
  help: checkHelp,
  imports: checkImports,
  experiments: checkExperiments,
  settings: checkSettings,
};

/** @param {Context} context */
async function checkResults({ lab, set, expected, findings }) {
  const now = await observe(lab, set, findings);
  checkValues(findings, 'runs', expected.runs, now.runs);
  checkValues(findings, 'sweeps', expected.sweeps, now.sweeps);
  for (const name of expected.schema) findings.check(now.schema.includes(name), `schema.${name}`, 'gone');
  for (const [name, before] of Object.entries(expected.calls)) {
    const [call, output] = [set.calls[name], now.calls[name]];
    if (call === undefined) throw new Error(`calls.json lacks the recorded call ${name}`);
    const wanted = call.table === undefined ? before : withFourthDecimals(before);
    // `observe` has reported the calls that gave no output.
    if (output !== undefined) checkOutput(findings, `calls.${name}`, wanted, output, call.byChance ?? false);
  }
}

/** @param {Context} context */
async function checkHelp({ lab, set, expected, findings }) {
  const commands = new Set([...Object.keys(expected.flags), ...Object.keys(set.words)]);
  await findings.attemptEach(commands, async (command) => {
    const help = await lab.help(command);
    const check = (/** @type {string[]} */ now, /** @type {string[]} */ before = []) => {
      for (const word of before)
        findings.check(now.includes(word), `raft-lab ${command} ${word}`, 'no longer in its help');
    };
    check(set.flagsAnywhere ? wordsOf(help) : flagsOf(help), expected.flags[command]);
    check(wordsOf(help), set.words[command]);
  });
}

/** @param {Context} context */
async function checkImports({ lab, set, expected, findings }) {
  const cwd = await lab.copyOf(set);
  await findings.attemptEach(Object.keys(expected.runs).slice(0, MOST_IMPORTS), async (runId) => {
    const args = ['import', join('runs', runId, 'trials.csv')];
    const { code, ending } = await lab.run(args, { cwd, runs: `imported-${runId}` });
    findings.check(code === 0, `import of ${runId}`, ending);
  });
}

/**
 * Runs the experiment files in virtual time. A file for another system must be accepted up to the search for its program.
 *
 * @param {Context} context
 */
async function checkExperiments({ lab, set, findings }) {
  const cwd = await lab.copyOf(set);
  const names = experimentsIn(cwd).map((path) => basename(path));
  await findings.attemptEach(names, async (name) => {
    const path = join(cwd, 'experiments', name);
    const text = await readFile(path, 'utf8');
    if (/^system: /m.test(text)) {
      const { code, err, ending } = await lab.run(['run', path, '--binary', NO_PROGRAM], { cwd });
      findings.check(code === 1 && err.includes(NO_PROGRAM), `run ${name}`, ending);
    } else {
      await writeFile(
        path,
        `${text.replace(/^(trials|engine): .*$/gm, '')}\ntrials: 5\nengine: simulation\n`,
      );
      const { code, ending } = await lab.run(['run', path, '--json'], { cwd });
      findings.check(code === 0, `run ${name}`, ending);
    }
  });
}

/** @param {Context} context */
async function checkSettings({ lab, set, findings }) {
  const stored = settingsOf(set);
  if (stored === null) return;
  const folder = await lab.copyOf(set);
  checkValues(findings, 'settings', stored, await asWindow(lab, folder, (ask) => ask('preferences')));
  const isSetAside = (await readdir(join(folder, 'runs'))).some((name) => name.includes('damaged'));
  findings.check(!isSetAside, 'settings.json', 'set aside as damaged');
}
